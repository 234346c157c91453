title: A follower that says too much
about: |
  An accepting follower reports up to where its log is *known to match*: prevLogIndex and the entries of the
  message (§5.3). Here it reports the end of its log, and the leader takes leftovers of another leader for copies of
  its own entries.
tags: [bug, replication]
profile: paper
rules: { reportsMatchedOnly: false, pipelining: true }
sections:
  - title: A leftover
    prose: |
      All three share entry 1. Then N-1, the leader of term 1, is cut off and appends an entry 2 that nobody else will ever see.
    uses: [leader election, network partition]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - ask: { node: N-1, command: set x 1 }
      - expect: { violations: none }
  - title: A report about the wrong entry
    prose: |
      N-2 leads term 2. Its entry 2 has reached nobody yet when N-1 comes back. N-1 rejects entry 3, N-2 steps back
      and sends entry 1, which matches. *I have entries up to 2*, N-1 says, and N-2 commits an entry 2 that only N-2 has.
    uses: [leader election]
    tests: [what an acknowledgement says]
    steps:
      - timeout: N-2
      - drain: { until: elected }
      - rejoin: N-1
      - ask: { node: N-2, command: set x 2 }
      - deliver: { from: N-2, to: N-1, type: AppendEntries }
      - deliver: { from: N-1, to: N-2, type: AppendEntriesReply }
      - deliver: { from: N-2, to: N-1, type: AppendEntries }
      - deliver: { from: N-1, to: N-2, type: AppendEntriesReply }
      - expect: { violations: none }
  - title: Committed by nobody
    prose: |
      N-1 campaigns in term 3. Its log is longer than that of N-3, which votes for it. The leader of term 3 lacks the committed
      entry.
    tests: [commit rule]
    steps:
      - timeout: N-1
      - deliver: { from: N-1, to: N-3, type: RequestVote }
      - deliver: { from: N-3, to: N-1, type: RequestVoteReply }
      - expect: { violations: [Leader Completeness] }
