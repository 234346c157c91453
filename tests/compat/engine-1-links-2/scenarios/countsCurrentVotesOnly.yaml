title: A vote from an earlier term
about: |
  A vote is given for one term. A candidate that has gone on to the next term must throw away the votes
  that arrive late from the one before (§5.2).
tags: [bug, election]
profile: paper
rules: { countsCurrentVotesOnly: false }
sections:
  - title: A vote under way
    prose: |
      N-3 campaigns in term 1 and N-1 votes for it. The vote is slow; before it arrives N-3 gives up and
      campaigns again, in term 2.
    uses: [leader election]
    steps:
      - timeout: N-3
      - deliver: { from: N-3, to: N-1, type: RequestVote }
      - timeout: N-3
      - expect: { violations: none }
  - title: The seat is taken
    prose: |
      N-1 campaigns in term 2 as well, and N-2 elects it. Now the old vote reaches N-3, which counts
      it for term 2: a second majority, made of a vote that was never given.
    tests: [votes count in their own term]
    steps:
      - timeout: N-1
      - deliver: { from: N-1, to: N-2, type: RequestVote }
      - deliver: { from: N-2, to: N-1, type: RequestVoteReply }
      - expect: { violations: none, leaders: N-1 }
      - deliver: { from: N-1, to: N-3, type: RequestVoteReply }
      - expect: { violations: [Election Safety] }
