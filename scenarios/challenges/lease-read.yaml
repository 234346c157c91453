# yaml-language-server: $schema=../schema.json
title: Break a leader lease
summary: Get an old value from a leaseholder.
description: |
  A leader with a lease serves reads without contacting its followers, because no other node can be elected while
  the lease lasts. Find an exception, and cause a stale read.
tags: [challenge, reads, transfer]
rules: {leaseEndsWithTransfer: false, readIndex: true, leaseReads: true, leaderStickiness: true, maxEntries: 10}
sections:
  - title: N-1 holds a lease
    text: |
      N-1 is the leader, and x is 1 on every node. The followers have just heard from N-1 and will not vote for
      another node for 150 ms, so N-1 serves reads locally for almost that long. The clock is stopped, so the lease
      will not expire while you think. In a *leadership transfer*, the leader tells a follower to start an election at
      once. The `leaseEndsWithTransfer` rule is off, so the leader keeps its lease meanwhile. Now it is your turn.
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          stateMachine: {all: {x: 1}}
          pending: 0
challenge:
  difficulty: 4
  goal: Make a client read an old value after a newer write has been acknowledged.
  conditions:
    - description: a client has read a stale value
      expect: {violations: Linearizability}
  allowed: {timeout: any, deliver: any, heartbeat: any, request: any, transfer: any}
  stars: [9, 10, 14]
  hints:
    - A follower that has just heard from its leader ignores an ordinary RequestVote. When does it grant its vote anyway?
    - It does so when the leader itself requested the election, in a leadership transfer.
    - N-1 does not learn about the election until it receives a message from the new term.
    - Have the new leader commit a new value for x. One heartbeat carries all the entries needed. Then read x from N-1.
  successMessage: |
    A lease assumes that the followers will not elect another leader for a while. They can elect one anyway if their timers
    expire too early, or if a leadership transfer asks them to. A lease therefore needs clocks that run at similar speeds, and
    a leader must give it up when it starts a transfer, as the `leaseEndsWithTransfer` rule requires (dissertation §6.4.1).
  solution:
    - transfer: {node: N-1, to: N-2}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - request: {node: N-2, command: set x 2}
    - heartbeat: N-2
    - deliver: {from: N-2, to: N-3, nth: 2}
    - deliver: {from: N-3, to: N-2}
    - request: {node: N-1, command: get x}
  wrongSolution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - request: {node: N-2, command: set x 2}
    - request: {node: N-1, command: get x}
