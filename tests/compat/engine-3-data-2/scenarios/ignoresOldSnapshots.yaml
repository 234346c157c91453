# yaml-language-server: $schema=../schema.json
title: A state machine that goes back
about: |
  Networks repeat messages, snapshots too. Whoever has applied more than a snapshot covers gains nothing from
  it, and must not go back to it. etcd#1763 and openraft#531 are about that.
tags: [bug, snapshots]
profile: paper
rules: {ignoresOldSnapshots: false}
sections:
  - title: A snapshot, twice
    prose: |
      N-3 has missed two entries that N-1 no longer has. N-1 sends the snapshot with every heartbeat until N-3
      replies, so two of them are under way. The first one is enough.
    uses: [log replication, snapshots]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: {node: N-1, command: set x 1}
      - drain
      - ask: {node: N-1, command: add x 1}
      - drain
      - compact: N-1
      - rejoin: N-3
      - heartbeat: {node: N-1, to: N-3}
      - heartbeat: {node: N-1, to: N-3}
      - deliver: {from: N-1, to: N-3}
      - delay: {from: N-1, to: N-3, type: InstallSnapshot}
      - expect:
          stateMachine: {N-3: {x: 2}}
          applied: {N-3: 3}
  - title: N-3 goes on
    prose: |
      Two more commands, and N-3 applies them like the others.
    steps:
      - drain
      - ask: {node: N-1, command: add x 1}
      - drain
      - ask: {node: N-1, command: add x 1}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          stateMachine: {all: {x: 4}}
          violations: none
  - title: The second snapshot
    prose: |
      It is old, and N-3 takes it all the same: x is 2 again, while lastApplied says that entry 5 is applied.
      Nobody will ever apply the two commands in between again.
    tests: [old snapshots are ignored]
    steps:
      - release: {from: N-1, to: N-3, type: InstallSnapshot}
      - deliver: {from: N-1, to: N-3, type: InstallSnapshot}
      - expect:
          stateMachine: {N-3: {x: 2}}
          applied: {N-3: 5}
          violations: [State Never Goes Back]
