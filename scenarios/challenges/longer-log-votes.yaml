# yaml-language-server: $schema=../schema.json
title: Win a vote from a node with a longer log
summary: Win although your log is shorter.
description: |
  A node with a longer log will not vote for the candidate. That is the usual rule of thumb, and it almost always
  holds. Find the exception, with all of Raft's rules on.
tags: [challenge, election, replication]
sections:
  - title: N-1 has three entries
    text: |
      N-1 is the leader of term 1. It has appended two client commands, but the messages carrying them were lost.
      N-1 has three entries, and the other nodes have one. Now it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - request: {node: N-1, command: set y 2}
      - drop: {from: N-1, all: true}
      - expect:
          leaders: N-1
          log: {N-1: [1, 1, 1], N-2: [1], N-3: [1]}
          pending: 0
challenge:
  difficulty: 4
  goal: Elect N-2 with N-1's vote, while N-1 still has its three entries.
  conditions:
    - description: N-1 has voted for N-2
      expect: {vote: {N-1: N-2}}
    - description: N-2 is the leader
      expect: {roles: {N-2: leader}}
    - description: N-1 still has its three entries
      expect: {log: {N-1: [1, 1, 1]}}
  allowed: {timeout: any, deliver: any}
  stars: [7, 8, 11]
  hints:
    - A voter compares the terms of the last entries before it compares log lengths.
    - N-2 needs an entry from a term higher than 1. Only a leader can create such an entry.
    - N-2 could win once, step down and run again. But it does not have to create the entry itself.
    - Elect N-3 first. Its first AppendEntries gives N-2 the entry that it needs.
  successMessage: |
    N-1 voted for N-2 because N-2's last entry had a higher term than N-1's, so N-2's log was more up to date (§5.4.1).
    Length matters only when the terms are equal. This is safe because the newer entry came from a leader that had
    every previously committed entry. N-1's extra entries were never committed.
  solution:
    - timeout: N-3
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - timeout: N-2
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
  wrongSolution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
