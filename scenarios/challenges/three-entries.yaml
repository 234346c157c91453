# yaml-language-server: $schema=../schema.json
title: Store three different entries at the same index
summary: Give each node a different entry 2.
description: |
  Logs can diverge until a leader repairs them. How far can that go? Put three different entries at the same index.
tags: [challenge, replication, election]
nodes: 5
sections:
  - title: An unreplicated entry
    text: |
      N-1 is the leader of term 1. It has appended a client's command as entry 2, but every message carrying that
      entry was lost. Now it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drop: {from: N-1, all: true}
      - expect:
          leaders: N-1
          log: {N-1: [1, 1], N-2: [1], N-3: [1], N-4: [1], N-5: [1]}
          pending: 0
challenge:
  difficulty: 3
  goal: At index 2, give N-1 an entry from term 1, N-2 an entry from term 2 and N-3 an entry from term 3.
  conditions:
    - description: N-1's entry 2 is from term 1
      expect: {log: {N-1: [1, 1]}}
    - description: N-2's entry 2 is from term 2
      expect: {log: {N-2: [1, 2]}}
    - description: N-3's entry 2 is from term 3
      expect: {log: {N-3: [1, 3]}}
  allowed: {timeout: any, deliver: any}
  stars: [10, 11, 15]
  hints:
    - Only the leader of a term creates entries in that term, starting with its no-op.
    - N-2 has to win term 2, and N-3 has to win term 3. Each needs three of the five votes.
    - A node with two entries will not vote for a candidate with one. Once N-2 is elected, it cannot help N-3.
    - A node that voted for N-2 is in term 2, so one timeout takes it to term 3.
  successMessage: |
    Three successive leaders each created a different entry 2. At most one of these entries can ever be committed.
    When a leader replicates its log, it overwrites every entry that conflicts with its own (§5.3).
  solution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-4}
    - deliver: {from: N-4, to: N-2}
    - timeout: N-3
    - deliver: {from: N-3, to: N-4}
    - deliver: {from: N-4, to: N-3}
    - deliver: {from: N-3, to: N-5}
    - deliver: {from: N-5, to: N-3}
  wrongSolution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-4}
    - deliver: {from: N-4, to: N-2}
    - deliver: {from: N-2, to: N-5}
    - deliver: {from: N-5, to: N-2}
    - timeout: N-3
    - deliver: {from: N-3, to: N-4}
    - deliver: {from: N-4, to: N-3}
