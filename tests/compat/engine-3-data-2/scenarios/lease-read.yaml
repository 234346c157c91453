# yaml-language-server: $schema=../schema.json
title: A lease that is worth nothing
about: |
  A leader with a lease answers reads without asking anybody: for so long nobody else can be elected. Nobody?
tags: [challenge, reads, transfer]
rules: {leaseEndsWithTransfer: false, readsWithoutLog: true, leaseReads: true, leaderStickiness: true, maxEntries: 10}
sections:
  - title: N-1 has a lease
    prose: |
      N-1 leads, and x is 1 everywhere. All have just heard from N-1, and for 150 ms they vote for nobody else. So for
      almost as long N-1 answers reads by itself. Time stands still here: the lease does not end while you think. A
      leader can also hand its office over, and then it keeps its lease: the rule `leaseEndsWithTransfer` is off. From
      here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          stateMachine: {all: {x: 1}}
          waiting: 0
challenge:
  grade: 4
  goal: A client is told a value, though another one was confirmed before it asked.
  parts:
    - words: a client has read an old value
      expect: {violations: Linearizable}
  may: {timeout: any, deliver: any, heartbeat: any, ask: any, transfer: any}
  stars: [9, 10, 14]
  hints:
    - Let the timer of N-2 run out, and nobody votes for it. When does a server vote although it knows a leader?
    - If the leader itself wants it so. That is how it hands its office over.
    - N-1 does not know how the election went until somebody tells it.
    - Let the new leader confirm a new value for x. One heartbeat carries everything that is needed. Then ask N-1.
  solved: |
    A lease is a promise of the others: we elect nobody for a while. But a leader who hands its office over asks them
    to do just that. So with the first word of it the lease has to end (dissertation, §6.4.1). The rule
    `leaseEndsWithTransfer` does that, and N-1 would have asked a majority first.
  solution:
    - transfer: {node: N-1, to: N-2}
    - deliver: {from: N-1, to: N-2}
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
    - ask: {node: N-2, command: set x 2}
    - ask: {node: N-1, command: get x}
