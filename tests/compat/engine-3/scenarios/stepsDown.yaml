title: The leader that would not go
about: |
  A server that sees a higher term adopts it and becomes a follower (§5.1). This leader adopts the term but
  keeps its office: now it leads a term in which nobody elected it.
tags: [bug, election]
profile: paper
rules: { stepsDown: false }
sections:
  - title: A leader of term 1
    prose: |
      N-1 is elected in term 1 by everybody.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - expect: { violations: none }
  - title: An election in term 2
    prose: |
      N-2 campaigns in term 2, and N-1 itself gives it the vote that decides. N-2 rightly leads term 2; N-1
      claims the same.
    tests: [stepping down]
    steps:
      - timeout: N-2
      - deliver: { from: N-2, to: N-1, type: RequestVote }
      - expect: { violations: none }
      - deliver: { from: N-1, to: N-2, type: RequestVoteReply }
      - expect: { violations: [Election Safety] }
