title: Leftovers that stay
about: |
  When an entry conflicts with a new one, the follower deletes it and all that follow (§5.3). Here the old
  entry stays where it is, and later ones are put behind it.
tags: [bug, replication]
profile: paper
rules: { truncatesConflicts: false, maxEntries: 10 }
sections:
  - title: A leftover
    prose: |
      N-1 leads term 1. Cut off from the others, it appends a client's command that nobody else will ever see.
    uses: [leader election, network partition]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - ask: { node: N-1, command: set x 1 }
      - expect: { violations: none }
  - title: Other entries for the same place
    prose: |
      N-2 is elected in term 2 and has two new entries, at 2 and 3. N-1 comes back and gets both in one
      message. Its own entry 2 should go. It stays, and 3 is added behind it: the same last entry as N-2, over another past.
    tests: [conflicting entries]
    steps:
      - timeout: N-2
      - drain: { until: elected }
      - ask: { node: N-2, command: set x 2 }
      - rejoin: N-1
      - heartbeat: N-2
      - expect: { violations: none }
      - deliver: { from: N-2, to: N-1, type: AppendEntries }
      - expect: { violations: [Log Matching] }
