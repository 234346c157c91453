# yaml-language-server: $schema=../schema.json
title: A disk that writes in another order
about: |
  A disk, or a file system, may finish a later write before an earlier one. After a crash the later one is then
  worth nothing: a log with a gap ends at the gap. So what it says is told to others once everything before it is
  on disk, too.
tags: [bug, disks, crash]
profile: paper
rules: {acksInOrder: false, pipelining: true}
disk: steps
sections:
  - title: Two writes, and the second is faster
    prose: |
      N-2 has two entries to write. The disk finishes with the second one first. N-2 acknowledges the log up to
      there, and with N-1 that is a majority.
    uses: [log replication, slow disks]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - flush: N-1
      - ask: {node: N-1, command: set x 2}
      - flush: N-1
      - drop: {from: N-1, to: N-3, all: true}
      - deliver: {from: N-1, to: N-2, all: true}
      - flush: {node: N-2, write: 2}
      - drain: {nodes: [N-1]}
      - expect:
          answers: [result x = 1, result x = 2]
          writes: {N-2: 2}
  - title: The first write is lost
    prose: |
      N-2 crashes. Its disk has the second entry, but not the one before it: of both, nothing is left. N-3 is
      elected without them.
    tests: [writes count in their order]
    steps:
      - crash: N-2
      - restart: N-2
      - isolate: N-1
      - timeout: N-3
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
