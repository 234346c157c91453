# yaml-language-server: $schema=../schema.json
title: Never quite up to date
about: |
  Who hands an office over must stop working for a moment. If the leader goes on taking commands, the target of the
  transfer is behind again with each of them (diss. §3.10).
tags: [bug, transfer]
profile: paper
rules: {stopsForTransfer: false}
sections:
  - title: N-1 wants to hand over
    prose: |
      N-2 lacks an entry, and gets it. Meanwhile there is a next one, and then another. After an election timeout
      N-1 gives up, and leads on.
    uses: [leader election]
    tests: [no commands during a transfer]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drop: {from: N-1, to: N-2}
      - drain
      - transfer: {node: N-1, to: N-2}
      - ask: {node: N-1, command: set x 2}
      - drain: {nodes: [N-2]}
      - drain: {nodes: [N-1]}
      - ask: {node: N-1, command: set x 3}
      - drain: {nodes: [N-2]}
      - drain: {nodes: [N-1]}
      - ask: {node: N-1, command: set x 4}
      - drain: {nodes: [N-2]}
      - drain: {nodes: [N-1]}
      - timeout: N-1
      - drain
      - expect: {leaders: N-1, term: 1}
