# yaml-language-server: $schema=../schema.json
title: Obeying a stale TimeoutNow
summary: A late message starts an election.
description: |
  During a leadership transfer, TimeoutNow tells a node to start an election immediately. Like every message, it
  belongs to a term and must be ignored once that term is over (§5.1, dissertation §3.10).
tags: [bug, transfer]
profile: paper
rules: {ignoresOldTimeoutNow: false}
sections:
  - title: TimeoutNow is delayed
    text: |
      N-1 starts a transfer to N-2, but the TimeoutNow message is delayed, so N-1 aborts the transfer. Later, N-3 is
      elected.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - transfer: {node: N-1, to: N-2}
      - delay: {type: TimeoutNow, from: N-1, to: N-2}
      - timeout: N-1
      - timeout: N-3
      - drain
      - expect: {leaders: N-3, term: 2}
  - title: The stale message deposes the leader
    text: |
      N-2 obeys the message from the former leader and starts an election, which deposes a healthy leader.
    tests: [stale TimeoutNow is ignored]
    steps:
      - release: {type: TimeoutNow, from: N-1, to: N-2}
      - drain
      - expect: {leaders: N-2, term: 3}
