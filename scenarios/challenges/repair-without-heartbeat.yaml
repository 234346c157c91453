# yaml-language-server: $schema=../schema.json
title: Repair a log without heartbeats
summary: Get a missing entry to a follower.
description: |
  An AppendEntries message was lost, and the leader does not know it. The next heartbeat would fix that, but you
  cannot send one.
tags: [challenge, replication]
sections:
  - title: N-3 has missed an entry
    text: |
      N-3 was cut off while a client set x to 1. It has reconnected, but the message with the entry was lost. N-1 is
      still waiting for the reply and will send N-3 nothing else until the next heartbeat. Now it is your turn.
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - request: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - rejoin: N-3
      - expect:
          leaders: N-1
          log: {N-1: [1 no-op, 1 set x 1], N-2: [1 no-op, 1 set x 1], N-3: [1 no-op]}
          commit: {N-1: 2, N-2: 2}
          pending: 0
challenge:
  difficulty: 3
  goal: Make N-3 apply the missing entry.
  conditions:
    - description: x is 1 on N-3
      expect: {stateMachine: {N-3: {x: 1}}}
  allowed: {timeout: any, deliver: any, request: any}
  stars: [6, 8, 12]
  hints:
    - N-1 is waiting for a reply that will never come, and a new command does not change that. A new leader would not be waiting.
    - N-3 cannot win an election. Which node can, and whose vote does it need?
    - A new leader assumes that every log matches its own. When N-3 rejects its AppendEntries, it backs up one entry.
  successMessage: |
    A new leader knows nothing about earlier messages. It sends its newest entry, learns that the preceding one is
    missing and backs up until the logs match (§5.3). A heartbeat would have done the same without an election,
    which is why leaders keep retrying.
  solution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-3, type: AppendEntries}
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3, type: AppendEntries}
  wrongSolution:
    - request: {node: N-1, command: set y 2}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
