# yaml-language-server: $schema=../schema.json
title: Two leaders with delayed messages
summary: An old leader's messages arrive late.
description: |
  A leader is partitioned, and the other nodes elect a new one. For a while, two nodes believe that they are the
  leader: the old one in term 1 and the new one in term 2.

  In this run, no message is lost. Messages to and from the old leader are held and all arrive when it reconnects,
  including RequestVote messages for a finished election and the entries that it missed. The nodes use terms to recognize
  stale messages, and the old leader ends up with the new leader's log.

  `test_command_2_leaders_1` is the same run with the held messages dropped. Both end in the same state.

  The nodes use the `raftengine` profile, and a warning triangle marks a step at which it deviates from the paper.
tags: [reference, partition, election]
nodes: 3
profile: raftengine
timers: {mode: manual}
sendMode: manual
sections:
  - title: Normal election
    text: |
      N-1 wins the pre-vote and the election, and commits its no-op.
    uses: [leader election, uncontested election, pre-vote]
    steps:
      - campaign: N-1
      - drain
      - expect:
          leaders: N-1
          term: 1
          log: [1 no-op]
          commit: {N-1: 1, N-2: 0, N-3: 0}
  - title: Running command normally
    text: |
      One command is replicated and committed on every node. The followers' replies to the last heartbeat are still
      in their outboxes when the section ends, and will not be sent until later.
    uses: [client commands, commit with all nodes in sync]
    steps:
      - request: {node: N-1, command: add x 1, hold: response}
      - drain
      - heartbeat: N-1
      - send: {node: N-1, recorded: false}
      - handle: N-2
      - handle: N-3
      - deliverResponse
      - expect:
          responses: result x = 1
          commit: 2
          stateMachine: {all: {x: 1}}
          pending: {N-2: 1, N-3: 1}
  - title: Simulating network/speed problems for leader and starting election at node 2
    text: |
      N-1 becomes unreachable. It does not notice and remains the leader of term 1. N-2 starts an election and wins
      with N-3's vote. A client sends a command to the new leader, which commits it on two of the three nodes.

      Messages to and from N-1 are held.
    uses: [network partition, isolated leader, leader election, election during a partition]
    steps:
      - isolate: {node: N-1, mode: hold, recorded: false}
      - campaign: N-2
      - drain
      - expect:
          leaders: [N-1, N-2]
          term: {N-1: 1, N-2: 2, N-3: 2}
      - request: {node: N-2, command: add x 1, hold: response}
      - drain
      - heartbeat: N-2
      - send: {node: N-2, recorded: false}
      - handle: N-3
      - deliverResponse
      - expect:
          responses: result x = 2
          log: {N-1: [1, 1], N-2: [1, 1, 2, 2], N-3: [1, 1, 2, 2]}
          commit: {N-1: 2, N-2: 4, N-3: 4}
  - title: Letting old leader rejoin network and delivering all lost messages
    text: |
      The partition heals, and the held messages arrive in the order in which they were sent. N-1 grants the PreVote
      and still leads, because a pre-vote changes no term. The RequestVote for term 2 then makes it step down. Stale
      replies are ignored, and entries that arrive twice are stored only once.
    tests: [network partition, messages delayed by a partition]
    steps:
      - rejoin: {node: N-1, mode: deliver, recorded: false}
      - roundRobin
      - expect:
          leaders: N-2
          term: 2
          log: [1, 1, 2, 2]
          commit: 4
  - title: New leader sending heartbeats
    text: |
      Both followers accept the next heartbeat. Their logs are up to date, so there is nothing left to send.
    uses: [log replication, heartbeats]
    steps:
      - heartbeat: N-2
      - roundRobin
      - expect:
          leaderId: N-2
          log: [1 no-op, 1 add x 1, 2 no-op, 2 add x 1]
          commit: 4
          stateMachine: {all: {x: 2}}
          pending: 0
          violations: none
