title: Committing leftovers
about: |
  A leader tells its followers how far it has committed. A follower may go only as far as the last entry that
  this message has confirmed: min(leaderCommit, index of last new entry), §5.3. What lies beyond may be a
  leftover of another leader, as it is here.
tags: [bug, replication]
profile: paper
rules: { clampsCommit: false, pipelining: true }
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
  - title: Another entry 2 is committed
    prose: |
      N-2 and N-3 elect N-2 in term 2 and commit an entry 2 of that term. The message for N-1 is lost.
    uses: [leader election, log replication]
    steps:
      - timeout: N-2
      - drain
      - expect: { commit: { N-2: 2 }, log: { N-1: [1 start, 1 set x 1], N-2: [1 start, 2 start] } }
  - title: One step too far back
    prose: |
      N-1 is back. Entry 3 does not fit behind its entry 2, so it rejects. N-2 steps back further than it needs and
      sends entry 1, and says: committed up to 2. Entry 1 matches. About entry 2 the message says nothing; N-1 takes
      *committed up to 2* for its own entry 2, and applies it.
    tests: [commitIndex of followers]
    steps:
      - rejoin: N-1
      - ask: { node: N-2, command: set x 2 }
      - deliver: { from: N-2, to: N-1, type: AppendEntries }
      - deliver: { from: N-1, to: N-2, type: AppendEntriesReply }
      - expect: { violations: none }
      - deliver: { from: N-2, to: N-1, type: AppendEntries }
      - expect: { violations: [State Machine Safety] }
