# yaml-language-server: $schema=../schema.json
title: Acknowledged, and not on disk
about: |
  Figure 2 wants persistent state on stable storage *before* a server replies. Disks are slow, and it is tempting
  to reply first. Then a crash loses what was counted.
tags: [bug, disks, crash]
profile: paper
rules: {acksAfterFlush: false}
disk: steps
sections:
  - title: x is 1
    prose: |
      The leader writes the entry to its disk, and sends it. N-2 replies at once, while its own write still waits.
      Two of three, thinks N-1: committed.
    uses: [log replication, slow disks]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - flush: N-1
      - drop: {from: N-1, to: N-3}
      - deliver: {from: N-1, to: N-2}
      - drain: {nodes: [N-1]}
      - expect:
          answers: result x = 1
          writes: {N-2: 1}
  - title: N-2 crashes
    prose: |
      What waited for its disk is gone. N-1 is cut off, and nobody else has ever seen the entry. N-3 is elected
      without it.
    tests: [replies after the flush]
    steps:
      - crash: N-2
      - restart: N-2
      - isolate: N-1
      - timeout: N-3
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
