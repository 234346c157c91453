# yaml-language-server: $schema=../schema.json
title: Linearizable reads (ReadIndex)
summary: Serve a read without a log entry.
description: |
  A read changes nothing, so it does not need a log entry. But a leader that simply read its state machine might
  have been replaced without knowing it, and a stale read would violate linearizability. With ReadIndex, the leader
  first confirms with a quorum that it is still the leader (§8, dissertation §6.4).
tags: [beyond, reads, clients]
rules: {readIndex: true}
clients: 2
sections:
  - title: A read bypasses the log
    text: |
      One client sets x, and another reads it. N-1 has the value but does not respond until a majority has
      acknowledged a heartbeat sent *after* the read arrived. The log does not grow.
    uses: [leader election, log replication]
    tests: [ReadIndex]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drain
      - request: {node: N-1, client: C-2, command: get x}
      - expect: {responses: {C-2: none}}
      - drain
      - expect:
          responses: {C-2: result x = 1}
          log: [1 no-op, 1 set x 1]
  - title: Reads are batched
    text: |
      Three more reads arrive while the heartbeats for an earlier read are in flight. All three share the next round
      of heartbeats, so each extra read costs very little.
    steps:
      - request: {node: N-1, client: C-2, command: get x}
      - request: {node: N-1, client: C-2, command: get x}
      - request: {node: N-1, client: C-2, command: get x}
      - request: {node: N-1, client: C-2, command: get x}
      - expect: {pending: {N-2: 1, N-3: 1}}
      - drain
      - expect:
          responses: {C-2: [result x = 1, result x = 1, result x = 1, result x = 1]}
  - title: A stale leader cannot confirm a read
    text: |
      N-1 is cut off. The other nodes elect N-2, and x becomes 2. N-1 still has x = 1, but its heartbeats go
      unanswered, so it does not respond. The `confirmsReads` scenario shows what happens without this check.
    tests: [a stale leader serves no reads]
    steps:
      - isolate: N-1
      - timeout: N-2
      - drain
      - request: {node: N-2, command: set x 2}
      - drain
      - request: {node: N-1, client: C-2, command: get x}
      - drain: {allowNoEffect: true}
      - expect:
          leaders: [N-1, N-2]
          stateMachine: {N-1: {x: 1}, N-2: {x: 2}}
          responses: {C-2: none}
  - title: The client is redirected
    text: |
      N-1 reconnects, learns that it has been replaced and redirects the client to N-2.
    steps:
      - rejoin: N-1
      - heartbeat: N-2
      - drain
      - retry: {node: N-2, client: C-2}
      - drain
      - expect: {responses: {C-2: [redirect N-2, result x = 2]}}
  - title: A new leader waits for its no-op
    text: |
      N-3 is elected and immediately receives a read. It has every committed entry, but it cannot be sure *which*
      entries are committed until it commits one from its own term. The read waits until then.
    tests: [reads wait for the leader's no-op]
    steps:
      - timeout: N-3
      - drain: {until: elected}
      - request: {node: N-3, client: C-2, command: get x}
      - expect:
          notes: {N-3: read-deferred}
          responses: {C-2: none}
      - drain
      - expect:
          responses: {C-2: result x = 2}
          violations: none
