title: Entries behind a gap
about: |
  AppendEntries names the entry before the new ones, and a follower that does not have it rejects
  (§5.3). That little check is an induction: it keeps whole logs equal. Here the follower takes whatever comes.
tags: [bug, replication]
profile: paper
rules: { checksPrevLog: false, pipelining: true }
sections:
  - title: N-3 misses an entry
    prose: |
      N-1 is elected, but N-3 is cut off before the first entry reaches it.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain: { until: elected }
      - isolate: N-3
      - drain
      - expect: { violations: none }
  - title: A new leader sends what comes after
    prose: |
      N-2 leads term 2 and sends entry 2, then entry 3. Both say what must stand before them. N-3 has nothing
      at all, does not look, and puts them at 1 and 2. Now N-2 and N-3 both have an entry 2 of term 2, with different
      logs before it.
    tests: [consistency check]
    steps:
      - crash: N-1
      - rejoin: N-3
      - timeout: N-2
      - deliver: { from: N-2, to: N-3, type: RequestVote }
      - deliver: { from: N-3, to: N-2, type: RequestVoteReply }
      - ask: { node: N-2, command: set x 1 }
      - deliver: { from: N-2, to: N-3, type: AppendEntries }
      - expect: { violations: none }
      - deliver: { from: N-2, to: N-3, type: AppendEntries }
      - expect: { violations: [Log Matching] }
