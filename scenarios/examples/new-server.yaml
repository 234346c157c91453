# yaml-language-server: $schema=../schema.json
title: A new server
about: |
  A cluster of three becomes one of four, and goes on working meanwhile. The new server has an empty log. So
  it first catches up, and only then gets a vote (§6, dissertation §4.2.1).
tags: [beyond, membership]
rules: {jointConsensus: false}
sections:
  - title: Listen first
    prose: |
      N-4 is to join. The leader sends it the log, but does not count it yet: until N-4 has caught up, a
      majority is two of three. With a vote at once it would be three of four, and N-4 could not help to form
      one. The bug `catchesUpFirst` shows how that ends.
    uses: [leader election, log replication]
    tests: [catching up]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drain
      - ask: {node: N-1, command: join N-4}
      - expect:
          notes: {N-1: catches-up}
          servers: {N-1: [N-1, N-2, N-3]}
          log: {N-4: []}
  - title: Then vote
    prose: |
      N-4 has the whole log. Now the leader appends an entry that names four servers. It is like any other
      entry, with one exception: a server goes by it as soon as it is in its log, committed or not.
    tests: [a configuration is an entry]
    steps:
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          answers: result servers N-1 N-2 N-3 N-4
          servers: [N-1, N-2, N-3, N-4]
          log: [1 no-op, 1 set x 1, 1 servers N-1 N-2 N-3 N-4]
  - title: A moving target
    prose: |
      While N-5 copies the log, the log grows. So there are rounds: each one brings what came during the last.
      N-5 stands still for a moment, and the first round takes longer than an election timeout. What came
      meanwhile may take long, too, so there is another round. That one is short, and N-5 gets its vote.
    tests: [rounds of catching up]
    steps:
      - ask: {node: N-1, command: join N-5}
      - pause: N-5
      - ask: {node: N-1, command: set x 2}
      - wait: 200
      - resume: N-5
      - drain
      - expect:
          notes: {N-1: next-round}
          answers: [result x = 2, result servers N-1 N-2 N-3 N-4 N-5]
  - title: One that never comes
    prose: |
      N-6 is cut off as soon as it is started. After ten election timeouts the leader gives up, and says so.
      The cluster is what it was, and only the client has waited.
    tests: [a change that is given up]
    steps:
      - ask: {node: N-1, command: join N-6}
      - isolate: N-6
      - wait: 1600
      - heartbeat: N-1
      - drain
      - expect:
          answers: "rejected could not bring N-6 up to date: the servers stay as they are"
          servers: {N-1: [N-1, N-2, N-3, N-4, N-5]}
          violations: none
