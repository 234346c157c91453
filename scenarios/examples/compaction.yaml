# yaml-language-server: $schema=../schema.json
title: Log compaction with snapshots
summary: A snapshot replaces old entries.
description: |
  The log grows with every command. Eventually it fills the disk, and a restarting node takes too long to replay it.
  Each node therefore takes a *snapshot* from time to time: it saves the contents of its state machine and discards
  the entries that produced them (§7).
tags: [beyond, snapshots]
sections:
  - title: Three commands overwrite the same key
    text: |
      `x` is set to 1, then 2, then 3. The log records every change. The state machine holds only the final value,
      which is all that a client can read.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - request: {node: N-1, command: set x 2}
      - request: {node: N-1, command: set x 3}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 1 set x 2, 1 set x 3]
          stateMachine: {all: {x: 3}}
  - title: A snapshot replaces four entries
    text: |
      N-2 takes a snapshot and discards four entries. The snapshot holds `x = 3` and the index and term of the last
      entry it covers, which the next AppendEntries consistency check needs. Each node takes snapshots
      independently, without sending any messages.
    tests: [snapshot]
    steps:
      - compact: N-2
      - expect:
          log: {N-1: [1, 1, 1, 1], N-2: [snapshot 4/t1], N-3: [1, 1, 1, 1]}
          pending: 0
  - title: Snapshots cover only committed entries
    text: |
      The followers have stored `set y 1`, but their acknowledgments are still in flight. As far as N-1 knows, the
      entry could still be overwritten. A snapshot cannot be undone, so N-1's snapshot stops before that entry.
    tests: [a snapshot covers committed entries only]
    steps:
      - request: {node: N-1, command: set y 1}
      - drain: {nodes: [N-2, N-3]}
      - compact: N-1
      - expect:
          log: {N-1: [snapshot 4, 1 set y 1]}
      - drain
      - expect:
          responses: result y = 1
          commit: {N-1: 5}
  - title: Restarting from a snapshot
    text: |
      N-2 and N-3 restart. N-3 has its whole log but does not know which entries are committed, so its state machine
      stays empty until it hears from the leader. N-2 knows that everything in its snapshot is committed, so it
      starts with `x = 3`.
    tests: [restart from a snapshot]
    steps:
      - crash: N-2
      - crash: N-3
      - restart: N-2
      - restart: N-3
      - expect:
          applied: {N-2: 4, N-3: 0}
          stateMachine: {N-2: {x: 3}, N-3: {}}
      - heartbeat: N-1
      - drain
      - expect:
          stateMachine: {all: {x: 3, y: 1}}
  - title: When to take a snapshot
    text: |
      Frequent snapshots waste time, and infrequent ones waste space. The paper suggests taking one when the log
      reaches a fixed size. N-3 has five entries, and its threshold is now set to four, so it takes a snapshot
      automatically when the next message arrives.
    tests: [snapshot threshold]
    steps:
      - override: {node: N-3, rules: {snapshotAfter: 4}}
      - request: {node: N-1, command: add x 1}
      - drain
      - expect:
          notes: {N-3: compacted}
          log: {N-2: [snapshot 4, 1, 1], N-3: [snapshot 5, 1 add x 1]}
          violations: none
