# yaml-language-server: $schema=../schema.json
title: Lose a committed entry
summary: Elect a leader that lacks an entry.
description: |
  A committed entry must never be lost. With one small rule missing, a single delayed message is enough to lose one.
tags: [challenge, replication, safety]
rules: {keepsMatchingEntries: false, maxEntries: 10}
sections:
  - title: Followers delete entries that do not conflict
    text: |
      N-1 is the leader. It has appended a client's command as entry 2 and sent it to N-2 and N-3. In Raft, a
      follower deletes only conflicting entries. Here the `keepsMatchingEntries` rule is off, so a follower deletes
      everything after the last entry of each AppendEntries. Now it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - expect:
          leaders: N-1
          log: {N-1: [1, 1], N-2: [1], N-3: [1]}
          pending: 2
challenge:
  difficulty: 4
  goal: Make N-1 commit entry 3, then elect a leader that does not have it.
  conditions:
    - description: N-1 has committed entry 3
      expect: {commit: {N-1: at least 3}}
    - description: a later leader lacks a committed entry
      expect: {violations: Leader Completeness}
  allowed: {timeout: any, deliver: any, heartbeat: any, request: any}
  stars: [8, 10, 14]
  hints:
    - A follower has to store entry 3, acknowledge it and then lose it.
    - An AppendEntries that ends at entry 2 will delete entry 3. One such message is already in flight.
    - Entry 3 has to arrive before that message. A heartbeat carries every missing entry, and you can deliver it first.
    - The follower that lost the entry can win the next election with the vote of the node that never had it.
  successMessage: |
    The delayed message contained nothing new, yet it deleted an entry that the follower had acknowledged. N-1 was
    right to commit that entry, because it relies on followers keeping what they acknowledge. Messages can be
    delayed, duplicated or reordered, so a follower must delete only entries that conflict with the leader's (§5.3).
  solution:
    - request: {node: N-1, command: set y 2}
    - heartbeat: N-1
    - deliver: {from: N-1, to: N-2, nth: 2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
  wrongSolution:
    - request: {node: N-1, command: set y 2}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - timeout: N-3
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3}
