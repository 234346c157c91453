# yaml-language-server: $schema=../schema.json
title: A lease on an office that was handed over
about: |
  A lease rests on a promise: who has heard from a leader elects nobody else for a while. The target of a
  leadership transfer is elected all the same, at once. So a leader that has begun to hand its office over must no
  longer trust its lease (diss. §6.4.1).
tags: [bug, reads, transfer]
profile: paper
rules: {leaseEndsWithTransfer: false, readsWithoutLog: true, leaseReads: true, leaderStickiness: true}
sections:
  - title: N-1 hands over
    prose: |
      N-1 has a lease, and hands its office over to N-2. N-3 votes for N-2, although it has just heard from N-1:
      the request says that it is meant to.
    uses: [leadership transfer, leases]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - transfer: {node: N-1, to: N-2}
      - deliver: {type: TimeoutNow, from: N-1, to: N-2}
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-3, to: N-2}
      - expect: {leaders: [N-1, N-2]}
  - title: Two answers
    prose: |
      N-2 sets x to 2. N-1 has heard nothing yet, and its lease has not run out. It answers that x is 1.
    tests: [a lease ends with a transfer]
    steps:
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-3, to: N-2}
      - ask: {node: N-2, command: set x 2}
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-3, to: N-2}
      - ask: {node: N-1, command: get x}
      - expect:
          answers: [result x = 2, result x = 1]
          violations: [Linearizable]
