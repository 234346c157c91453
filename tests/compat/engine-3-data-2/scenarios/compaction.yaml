# yaml-language-server: $schema=schema.json
title: A log that does not grow for ever
about: |
  A log takes in every command and forgets none. One day the disk is full, and a server that restarts has
  years to repeat. So now and then each server takes a *snapshot*: what its state machine holds takes the
  place of the entries that led there (§7).
tags: [beyond, snapshots]
sections:
  - title: Three commands, one value
    prose: |
      `x` becomes 1, then 2, then 3. The log tells the whole story. The state machine only knows how it ended,
      and that is all a client can ever ask for.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - ask: {node: N-1, command: set x 2}
      - ask: {node: N-1, command: set x 3}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 1 set x 2, 1 set x 3]
          stateMachine: {all: {x: 3}}
  - title: One line instead of four
    prose: |
      N-2 takes a snapshot. Four entries go, and `x = 3` stays, with the index and the term of the last entry
      that it covers: the next AppendEntries will ask for them. N-2 asks nobody for this, and tells nobody.
    tests: [snapshot]
    steps:
      - compact: N-2
      - expect:
          log: {N-1: [1, 1, 1, 1], N-2: [snapshot 4/t1], N-3: [1, 1, 1, 1]}
          waiting: 0
  - title: Only what is committed
    prose: |
      The others have stored `set y 1`, but their replies are still under way. As far as N-1 knows, another
      entry could yet take its place. A snapshot is never taken back, so that of N-1 ends before it.
    tests: [a snapshot covers committed entries only]
    steps:
      - ask: {node: N-1, command: set y 1}
      - drain: {nodes: [N-2, N-3]}
      - compact: N-1
      - expect:
          log: {N-1: [snapshot 4, 1 set y 1]}
      - drain
      - expect:
          answers: result y = 1
          commit: {N-1: 5}
  - title: A shorter way back
    prose: |
      N-2 and N-3 restart. N-3 has its whole log, but which entries are committed it has to learn anew: its
      state machine is empty until the leader tells it. N-2 has a snapshot, and what that covers is certain.
      It begins with `x = 3`.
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
  - title: When is it time?
    prose: |
      Too often is a waste of time, too seldom a waste of room. The paper proposes a fixed size. N-3 has five
      entries, and from now on four are enough for it: with the next message it takes a snapshot, and nobody
      has to tell it.
    tests: [a snapshot at a fixed size]
    steps:
      - set: {node: N-3, rules: {snapshotAfter: 4}}
      - ask: {node: N-1, command: add x 1}
      - drain
      - expect:
          notes: {N-3: compacted}
          log: {N-2: [snapshot 4, 1, 1], N-3: [snapshot 5, 1 add x 1]}
          violations: none
