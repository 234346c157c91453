# yaml-language-server: $schema=../schema.json
title: Committed at last
about: |
  All logs have the entry, and the leader knows it. Still it does not commit it. What is missing?
tags: [challenge, log, commitment]
rules: {termStartEntry: false}
sections:
  - title: Everybody has it
    prose: |
      In term 1 a client asked N-1 to set x to 1. Then N-1 crashed. N-2 leads term 2, has the entry, and has brought
      it to N-3. It has read the reply, too, but entry 1 is not committed. In this cluster a new leader does not begin
      its term with a no-op: the rule `termStartEntry` is off. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - deliver: {from: N-1, to: N-2}
      - crash: N-1
      - drop: {to: N-3, all: true}
      - timeout: N-2
      - drain
      - heartbeat: N-2
      - drain
      - expect:
          leaders: N-2
          log: {N-2: [1 set x 1], N-3: [1 set x 1]}
          match: {N-2: {N-3: 1}}
          commit: 0
          waiting: 0
challenge:
  grade: 3
  goal: N-2 has committed entry 1.
  parts:
    - words: entry 1 is committed at N-2
      expect: {commit: {N-2: at least 1}}
  may: {timeout: any, deliver: any, heartbeat: any, ask: any}
  stars: [3, 5, 8]
  hints:
    - N-2 knows that a majority stores the entry. More heartbeats tell it nothing new.
    - It counts copies only of entries of its own term. There are none yet.
    - A leader writes a client's command down in its own term.
  solved: |
    A leader commits only entries of its own term by counting copies. All that stand before such an entry are
    committed with it (§5.4.2). It sounds like a formality, but an old entry can be on a majority and still be
    overwritten: Figure 8 of the paper shows how. To wait for no client, a leader usually begins its term with a
    no-op.
  solution:
    - ask: {node: N-2, command: set y 2}
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
  wrong:
    - heartbeat: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
