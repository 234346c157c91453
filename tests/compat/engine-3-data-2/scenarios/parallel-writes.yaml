# yaml-language-server: $schema=schema.json
title: A leader that does not wait for itself
about: |
  A command needs two disks: the leader's, and that of a follower. If the leader writes first and sends then,
  the client waits for both, one after the other. There is a way to write on both at the same time, and it is
  safe (dissertation §10.2.1).
tags: [beyond, disks]
disk: steps
sections:
  - title: One after the other
    prose: |
      N-1 has taken `set x 1` into its log, and its disk is at work. Until that is done it sends nothing. Then
      the followers' disks begin, and the client waits a second time.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - expect:
          writes: {N-1: 1, N-2: 0, N-3: 0}
          waiting: 0
      - flush: N-1
      - drain
      - expect: {answers: result x = 1}
  - title: At the same time
    prose: |
      With the rule `writesInParallel` N-1 sends the entry at once. All three disks write. A leader may do
      that because it makes no promise by sending: it only must not *count* itself before its own write is
      done.
    tests: [the leader writes in parallel]
    steps:
      - set: {node: N-1, rules: {writesInParallel: true}}
      - ask: {node: N-1, command: set x 2}
      - handle: N-2
      - handle: N-3
      - expect:
          writes: 1
          answers: none
  - title: Overtaken
    prose: |
      The disks of N-2 and N-3 are faster. Two of three have the entry: that is a majority, even if the leader
      is not one of them. It is committed, and the client has its answer, while N-1 still writes.
    tests: [committed without the leader's disk]
    steps:
      - flush: N-2
      - flush: N-3
      - handle: N-1
      - handle: N-1
      - expect:
          commit: {N-1: 3}
          writes: {N-1: 1}
          answers: result x = 2
  - title: And if it crashes now?
    prose: |
      Then N-1 has lost an entry that it had committed itself. It is not lost to the cluster: N-2 and N-3 have
      it, and nobody can be elected without one of them. N-1 gets it back.
    tests: [a leader loses its own write]
    steps:
      - crash: N-1
      - restart: N-1
      - expect: {log: {N-1: [1, 1 set x 1]}}
      - timeout: N-2
      - drain
      - heartbeat: N-2
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 1 set x 2, 2 no-op]
          stateMachine: {all: {x: 2}}
          violations: none
