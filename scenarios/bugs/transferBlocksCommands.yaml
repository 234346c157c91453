# yaml-language-server: $schema=../schema.json
title: Accepting commands during a leadership transfer
summary: The target keeps falling behind.
description: |
  A leader must stop accepting commands during a leadership transfer. Otherwise, each new command puts the target
  behind again, and the transfer may never finish (dissertation §3.10).
tags: [bug, transfer]
profile: paper
rules: {transferBlocksCommands: false}
sections:
  - title: The target never catches up
    text: |
      N-2 is missing an entry. Each time it receives one, N-1 has already appended another. After an election
      timeout, N-1 aborts the transfer and remains the leader.
    uses: [leader election]
    tests: [no commands during a transfer]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drop: {from: N-1, to: N-2}
      - drain
      - transfer: {node: N-1, to: N-2}
      - request: {node: N-1, command: set x 2}
      - drain: {nodes: [N-2]}
      - drain: {nodes: [N-1]}
      - request: {node: N-1, command: set x 3}
      - drain: {nodes: [N-2]}
      - drain: {nodes: [N-1]}
      - request: {node: N-1, command: set x 4}
      - drain: {nodes: [N-2]}
      - drain: {nodes: [N-1]}
      - timeout: N-1
      - drain
      - expect: {leaders: N-1, term: 1}
