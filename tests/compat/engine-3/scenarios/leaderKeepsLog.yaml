title: Spring cleaning
about: |
  A leader never overwrites or deletes entries in its own log; it only appends (§5.3). This one begins its term by
  throwing out what it does not know to be committed. It may be committed all the same.
tags: [bug, replication]
profile: paper
nodes: 5
rules: { leaderKeepsLog: false }
sections:
  - title: An entry that N-2 stores
    prose: |
      N-1 leads term 1, and N-2 stores its first entry. Nobody else does yet.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain: { until: elected }
      - deliver: { from: N-1, to: N-2, type: AppendEntries }
      - expect: { violations: none }
  - title: N-2 takes office
    prose: |
      N-2 is elected in term 2. Its commitIndex is still 0, so it removes entry 1 before it appends its own.
    tests: [a leader only appends]
    steps:
      - timeout: N-2
      - deliver: { from: N-2, to: N-3, type: RequestVote }
      - deliver: { from: N-2, to: N-4, type: RequestVote }
      - deliver: { from: N-3, to: N-2, type: RequestVoteReply }
      - expect: { violations: none }
      - deliver: { from: N-4, to: N-2, type: RequestVoteReply }
      - expect: { violations: [Leader Append-Only] }
