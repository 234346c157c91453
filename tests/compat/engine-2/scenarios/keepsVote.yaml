title: A vote forgotten with the office
about: |
  votedFor belongs to a *term*, not to a role. A leader that steps down without a new term has still
  voted for itself in this one (Figure 2).
tags: [bug, election]
profile: paper
rules: { keepsVote: false, checkQuorum: true, termStartEntry: false }
sections:
  - title: A leader that gives up
    prose: |
      N-1 and N-3 stand in term 1, and N-2 elects N-1. Nobody answers N-1's first message in time, and with
      check-quorum it steps down, in the same term.
    uses: [leader election, check-quorum]
    steps:
      - timeout: N-1
      - timeout: N-3
      - deliver: { from: N-1, to: N-2, type: RequestVote }
      - deliver: { from: N-2, to: N-1, type: RequestVoteReply }
      - expect: { leaders: N-1 }
      - timeout: N-1
      - expect: { leaders: none, term: { N-1: 1 }, violations: none }
  - title: Its vote, once more
    prose: |
      N-3's request is still on its way. It reaches N-1, which has thrown its vote away with its office, and
      votes again in term 1.
    tests: [one vote for each term]
    steps:
      - deliver: { from: N-3, to: N-1, type: RequestVote }
      - deliver: { from: N-1, to: N-3, type: RequestVoteReply }
      - expect: { violations: [Election Safety] }
