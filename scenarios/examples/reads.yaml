# yaml-language-server: $schema=../schema.json
title: To read is to ask who leads
about: |
  A command that only reads changes nothing, so why write it into the log? The leader could look into its
  state machine and answer. The trouble is that it may no longer lead, and not know it. So it asks the others
  first: not what x is, but whether they still follow (§8, dissertation §6.4).
tags: [beyond, reads, clients]
rules: {readsWithoutLog: true}
clients: 2
sections:
  - title: A question is no command
    prose: |
      One client sets x, another one wants to know it. N-1 knows the answer, and keeps it to itself until a
      majority has replied to a heartbeat that was sent *after* the question. The log does not grow.
    uses: [leader election, log replication]
    tests: [reads without the log]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drain
      - ask: {node: N-1, client: C-2, command: get x}
      - expect: {answers: {C-2: none}}
      - drain
      - expect:
          answers: {C-2: result x = 1}
          log: [1 no-op, 1 set x 1]
  - title: Many questions, one round
    prose: |
      Three more questions come while the heartbeats for another one are under way. They all share the next
      round. So reads cost little, however many there are.
    steps:
      - ask: {node: N-1, client: C-2, command: get x}
      - ask: {node: N-1, client: C-2, command: get x}
      - ask: {node: N-1, client: C-2, command: get x}
      - ask: {node: N-1, client: C-2, command: get x}
      - expect: {waiting: {N-2: 1, N-3: 1}}
      - drain
      - expect:
          answers: {C-2: [result x = 1, result x = 1, result x = 1, result x = 1]}
  - title: Nobody nods
    prose: |
      N-1 is cut off. The others elect N-2, and x becomes 2. N-1 has heard of nothing, and x is 1 for it. But
      now nobody replies to its heartbeats, and so it says nothing. `confirmsReads` shows what it would say
      without this rule.
    tests: [a deposed leader does not answer]
    steps:
      - isolate: N-1
      - timeout: N-2
      - drain
      - ask: {node: N-2, command: set x 2}
      - drain
      - ask: {node: N-1, client: C-2, command: get x}
      - drain
      - expect:
          leaders: [N-1, N-2]
          stateMachine: {N-1: {x: 1}, N-2: {x: 2}}
          answers: {C-2: none}
  - title: Ask N-2
    prose: |
      N-1 is back, and learns that it has been deposed. It sends the client to N-2.
    steps:
      - rejoin: N-1
      - heartbeat: N-2
      - drain
      - retry: {node: N-2, client: C-2}
      - drain
      - expect: {answers: {C-2: [redirect N-2, result x = 2]}}
  - title: New in office
    prose: |
      N-3 is elected, and is asked at once. It does lead, and it has every committed entry. But *which* ones
      are committed a new leader learns only when one of its own term is. Until then questions wait.
    tests: [reads wait for an entry of the leader's own term]
    steps:
      - timeout: N-3
      - drain: {until: elected}
      - ask: {node: N-3, client: C-2, command: get x}
      - expect:
          notes: {N-3: read-waits}
          answers: {C-2: none}
      - drain
      - expect:
          answers: {C-2: result x = 2}
          violations: none
