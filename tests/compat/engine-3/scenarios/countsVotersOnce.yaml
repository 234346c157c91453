title: A vote that counts twice
about: |
  The network may repeat any message. A candidate therefore counts *voters*, not votes: a majority of the
  servers has to be for it, not a majority of messages (§5.2).
tags: [bug, election]
profile: paper
nodes: 5
rules: { countsVotersOnce: false }
sections:
  - title: One voter, two votes
    prose: |
      N-1 and N-2 stand in term 1. N-3 votes for N-1, and the network delivers its vote twice. With its own,
      N-1 has counted three of five, and leads.
    uses: [leader election]
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: { from: N-1, to: N-3, type: RequestVote }
      - duplicate: { from: N-3, to: N-1, type: RequestVoteReply }
      - deliver: { from: N-3, to: N-1, type: RequestVoteReply }
      - deliver: { from: N-3, to: N-1, type: RequestVoteReply }
      - expect: { violations: none }
  - title: A real majority
    prose: |
      N-4 and N-5 have not voted yet. They elect N-2, which is right, and now term 1 has two leaders.
    tests: [a majority of the servers]
    steps:
      - deliver: { from: N-2, to: N-4, type: RequestVote }
      - deliver: { from: N-2, to: N-5, type: RequestVote }
      - deliver: { from: N-4, to: N-2, type: RequestVoteReply }
      - deliver: { from: N-5, to: N-2, type: RequestVoteReply }
      - expect: { violations: [Election Safety] }
