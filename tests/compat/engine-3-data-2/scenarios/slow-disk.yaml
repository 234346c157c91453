# yaml-language-server: $schema=schema.json
title: On disk, or not at all
about: |
  Raft survives crashes because a server keeps three things on its disk: its term, its vote and its log
  (Figure 2). They have to be there *before* it tells anybody. A disk takes its time, so here each write waits
  until a step says that it is done: until the *flush*.
tags: [beyond, disks, crash]
disk: steps
sections:
  - title: A vote for itself
    prose: |
      N-1 stands for election, and votes for itself. Nobody hears of it yet: first the vote has to be on disk.
      A candidate that crashed and forgot it could vote for another one in the same term.
    tests: [a vote is on disk before it leaves]
    steps:
      - timeout: N-1
      - expect:
          writes: {N-1: 1}
          waiting: 0
      - flush: N-1
      - drain
      - expect: {leaders: N-1}
  - title: Two disks for one command
    prose: |
      The entry is on the disk of N-1, and N-2 and N-3 have got it. They are silent: their disks are still
      writing. As soon as that of N-2 is done, two of three have it, and the client gets its answer.
    uses: [log replication]
    tests: [entries are acknowledged after the flush]
    steps:
      - ask: {node: N-1, command: set x 1}
      - flush: N-1
      - handle: N-2
      - handle: N-3
      - expect:
          writes: {N-1: 0, N-2: 1, N-3: 1}
          answers: none
      - flush: N-2
      - drain: {nodes: [N-1]}
      - expect:
          answers: result x = 1
          writes: {N-3: 1}
  - title: What a crash takes
    prose: |
      N-3 crashes while its disk is still writing, and the entry is gone. That hurts nobody: N-3 had not
      promised it, so nobody had counted on it. The leader sends it once more.
    tests: [a crash loses what is not flushed]
    steps:
      - crash: N-3
      - restart: N-3
      - expect: {log: {N-3: [1]}}
      - heartbeat: N-1
      - drain
      - expect: {log: [1 no-op, 1 set x 1]}
  - title: A disk that lies
    prose: |
      The disk of N-2 says *done*, and has it all in a cache that needs power. So N-2 replies too early, and
      does not know it. `set x 2` counts as committed, and the client is told. Then the power fails, for N-1
      too. N-2 is the first to come back, without the entry, and votes for N-3, which never had it. What was
      promised is lost.

      Raft cannot help it. It is built on the disk's word.
    tests: [acknowledged before the flush]
    steps:
      - set: {node: N-2, rules: {acksAfterFlush: false}}
      - isolate: N-3
      - ask: {node: N-1, command: set x 2}
      - flush: N-1
      - handle: N-2
      - drain: {nodes: [N-1]}
      - expect:
          departs: {N-2: acksAfterFlush}
          during: section
          answers: result x = 2
      - crash: N-1
      - crash: N-2
      - restart: N-2
      - rejoin: N-3
      - timeout: N-3
      - drain: {until: elected}
      - expect:
          leaders: N-3
          violations: [Leader Completeness]
