# yaml-language-server: $schema=../schema.json
title: Repair N-3 without a heartbeat
about: |
  A message was lost, and the leader does not know it. Heartbeats would mend that, but here there are none.
tags: [challenge, log]
sections:
  - title: N-3 has missed an entry
    prose: |
      N-3 was cut off while a client set x to 1. The link works again. But the message with the entry was lost, and
      N-1 still waits for the reply to it. Until the next heartbeat it sends N-3 nothing else. From here on it is your
      turn.
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - rejoin: N-3
      - expect:
          leaders: N-1
          log: {N-1: [1 no-op, 1 set x 1], N-2: [1 no-op, 1 set x 1], N-3: [1 no-op]}
          commit: {N-1: 2, N-2: 2}
          waiting: 0
challenge:
  grade: 3
  goal: N-3 has applied the entry that it lacks.
  parts:
    - words: at N-3 x is 1
      expect: {stateMachine: {N-3: {x: 1}}}
  may: {timeout: any, deliver: any, ask: any}
  stars: [6, 8, 12]
  hints:
    - N-1 waits for a reply that will never come. A new command does not change that. Another leader would wait for
      nothing.
    - N-3 cannot win an election. Who can, and whose vote does it need?
    - A new leader takes every log to be as long as its own. N-3 says no, and the leader goes back by one entry.
  solved: |
    A new leader knows nothing of what was sent before. It offers its newest entry, is told that something is missing
    before it, and steps back until the logs agree (§5.3). A heartbeat would have done the same with less ado. That is
    why leaders repeat themselves.
  solution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-3, type: AppendEntries}
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3, type: AppendEntries}
  wrong:
    - ask: {node: N-1, command: set y 2}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
