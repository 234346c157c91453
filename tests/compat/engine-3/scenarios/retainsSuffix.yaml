title: A snapshot that takes too much along
about: |
  A snapshot stands for the beginning of a log. When one arrives late, the server may have gone on long ago:
  what lies behind it has been acknowledged and counted, and must stay (§7, Figure 13, rule 6).
tags: [bug, snapshots]
profile: paper
rules: { retainsSuffix: false, maxEntries: 10 }
sections:
  - title: A snapshot is under way
    prose: |
      N-3 is slow. N-1 has committed three entries with N-2, puts a snapshot in their place, and sends it to
      N-3. On the way it is overtaken by the entries themselves, which N-1 had sent before.
    uses: [log replication, snapshots]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - deliver: { from: N-1, to: N-2 }
      - deliver: { from: N-2, to: N-1 }
      - drop: { from: N-1, to: N-3 }
      - ask: { node: N-1, command: set x 2 }
      - heartbeat: { node: N-1, to: N-3 }
      - deliver: { from: N-1, to: N-2 }
      - deliver: { from: N-2, to: N-1 }
      - compact: N-1
      - heartbeat: { node: N-1, to: N-3 }
      - deliver: { from: N-1, to: N-3, type: AppendEntries }
      - deliver: { from: N-3, to: N-1 }
      - expect:
          log: { N-1: [snapshot 3/t1], N-3: [1, 1, 1] }
          waiting: { N-3: 1 }
  - title: One entry more
    prose: |
      N-3 stores the next entry, too. With N-1 it is a majority: `set x 3` is committed, and the client knows
      it. Then N-3 crashes and restarts. Nothing is lost: all of it is on its disk.
    steps:
      - ask: { node: N-1, command: set x 3 }
      - deliver: { from: N-1, to: N-3, type: AppendEntries }
      - deliver: { from: N-3, to: N-1 }
      - expect:
          commit: { N-1: 4 }
          answers: result x = 3
      - crash: N-3
      - restart: N-3
  - title: The snapshot arrives
    prose: |
      It covers the entries up to 3, and agrees with the log of N-3. But N-3 throws its whole log away, and
      entry 4 with it. Now N-2, which never had it, can be elected.
    tests: [entries behind a snapshot stay]
    steps:
      - deliver: { type: InstallSnapshot, from: N-1, to: N-3 }
      - isolate: N-1
      - timeout: N-2
      - drain: { until: elected }
      - expect: { violations: [Leader Completeness] }
