# yaml-language-server: $schema=../schema.json
title: Yesterday's news
about: |
  A client may read what a leader knows. But is it still the leader? Let a client read a value that is no longer true.
tags: [challenge, reads, partition]
rules: {confirmsReads: false, readsWithoutLog: true, maxEntries: 10}
sections:
  - title: N-1 is cut off
    prose: |
      N-1 leads, and x is 1 everywhere. Now N-1 is cut off from the others, and does not notice. Clients still reach
      every node. Who leads answers a read at once, from its own state machine: it does not ask the others whether it
      leads, for the rule `confirmsReads` is off. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - isolate: N-1
      - expect:
          leaders: N-1
          stateMachine: {all: {x: 1}}
          waiting: 0
challenge:
  grade: 3
  goal: A client is told a value, though another one was confirmed before it asked.
  parts:
    - words: a client has read an old value
      expect: {violations: Linearizable}
  may: {timeout: any, deliver: any, heartbeat: any, ask: any}
  stars: [8, 9, 13]
  hints:
    - As long as N-1 is the only leader, what it says is true. The value must change without it.
    - Let N-2 win an election, and give it a new value for x. It is confirmed when the client gets its answer.
    - A leader sends one message, and waits for the reply before it sends the next entry. A heartbeat carries
      everything at once.
    - Then ask N-1 what x is.
  solved: |
    N-1 meant well. It leads term 1, and knows of no later one. So a leader must make sure that it still leads before
    it answers a read, and ask a majority (§8). With the rule `confirmsReads` N-1 would have waited for replies, and
    told the client nothing rather than something old.
  solution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - ask: {node: N-2, command: set x 2}
    - heartbeat: N-2
    - deliver: {from: N-2, to: N-3, nth: 2}
    - deliver: {from: N-3, to: N-2}
    - ask: {node: N-1, command: get x}
  wrong:
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - ask: {node: N-2, command: set x 2}
    - ask: {node: N-1, command: get x}
