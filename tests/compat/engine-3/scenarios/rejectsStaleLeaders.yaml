title: Orders from the past
about: |
  A deposed leader does not know that it is deposed, and its messages may arrive at any time. A follower
  rejects AppendEntries of an earlier term (§5.1). Here it obeys them.
tags: [bug, replication]
profile: paper
rules: { rejectsStaleLeaders: false }
sections:
  - title: A message is late
    prose: |
      N-1 leads term 1. It sends a client's command to the others, and the network is slow.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - expect: { violations: none }
  - title: A new leader commits
    prose: |
      N-2 is elected in term 2 with the vote of N-3. Its first entry takes place 2 of the log, N-3 stores it,
      and it is committed.
    uses: [leader election, log replication]
    steps:
      - timeout: N-2
      - deliver: { from: N-2, to: N-3, type: RequestVote }
      - deliver: { from: N-3, to: N-2, type: RequestVoteReply }
      - deliver: { from: N-2, to: N-3, type: AppendEntries }
      - deliver: { from: N-3, to: N-2, type: AppendEntriesReply }
      - expect: { commit: { N-2: 2 } }
  - title: The late message arrives
    prose: |
      Only now does the message of term 1 reach N-3. It conflicts with the committed entry, and N-3
      replaces it. So the leader of term 1 has got its entry to a majority after all, and the leader of term 2 lacks it. When
      N-3 campaigns, N-1 gladly votes for a log like its own: the leader of term 3 lacks what term 2 committed.
    tests: [rejecting a stale leader]
    steps:
      - deliver: { from: N-1, to: N-3, type: AppendEntries }
      - expect: { violations: [Leader Completeness] }
      - timeout: N-3
      - deliver: { from: N-3, to: N-1, type: RequestVote }
      - deliver: { from: N-1, to: N-3, type: RequestVoteReply }
      - expect: { leaders: [N-2, N-3] }
