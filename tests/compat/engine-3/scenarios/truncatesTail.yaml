title: The tail behind a conflict
about: |
  An entry that conflicts with the leader's goes, "and all that follow it" (§5.3). It is tempting to
  replace the one entry where it stands, and to keep the rest. But the rest was written behind the old
  entry, and means nothing behind the new one.
tags: [bug, logs]
profile: paper
nodes: 5
rules: { truncatesTail: false }
sections:
  - title: Two entries that no majority has
    prose: |
      N-1 leads term 1 and is cut off together with N-2. Two commands reach only these two.
    uses: [log replication]
    steps:
      - timeout: N-1
      - drain
      - partition: [N-1, N-2]
      - ask: { node: N-1, command: set x 1 }
      - drain
      - ask: { node: N-1, command: set x 2 }
      - drain
      - expect: { log: { N-1: [1, 1, 1], N-2: [1, 1, 1], N-3: [1] } }
  - title: Another entry at the first of their places
    prose: |
      N-3 is elected by the others and writes its own entry 2. When N-1 can be reached again, its entry 2 is
      replaced, and its entry 3 stays. N-2 has the same entry 3, of the same term, behind another entry 2:
      that must never be.
    tests: [log repair]
    steps:
      - timeout: N-3
      - drain
      - rejoin: N-1
      - heartbeat: N-3
      - deliver: { from: N-3, to: N-1, type: AppendEntries }
      - expect: { violations: [Log Matching] }
