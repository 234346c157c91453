# yaml-language-server: $schema=../schema.json
title: Acknowledging disk writes out of order
summary: A crash leaves a gap in the log.
description: |
  A disk or file system may complete a later write before an earlier one. After a crash the later write is useless,
  because a log with a gap ends at the gap. A node must therefore acknowledge an entry only when all earlier writes
  are durable too.
tags: [bug, durability, crash]
profile: paper
rules: {acksInOrder: false, pipelining: true}
disk: buffered
sections:
  - title: The second write finishes first
    text: |
      N-2 has two entries to write, and the disk finishes the second one first. N-2 acknowledges both, which gives
      N-1 a majority.
    uses: [log replication, disk latency]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - flush: N-1
      - request: {node: N-1, command: set x 2}
      - flush: N-1
      - drop: {from: N-1, to: N-3, all: true}
      - deliver: {from: N-1, to: N-2, all: true}
      - flush: {node: N-2, write: 2}
      - drain: {nodes: [N-1]}
      - expect:
          responses: [result x = 1, result x = 2]
          pendingWrites: {N-2: 2}
  - title: The first write is lost
    text: |
      N-2 crashes. Its disk has the second entry but not the first, so it recovers neither. N-3 is elected without
      them.
    tests: [writes are acknowledged in order]
    steps:
      - crash: N-2
      - restart: N-2
      - isolate: N-1
      - timeout: N-3
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
