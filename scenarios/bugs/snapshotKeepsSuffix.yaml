# yaml-language-server: $schema=../schema.json
title: Discarding entries that follow a snapshot
summary: A late snapshot erases newer entries.
description: |
  A snapshot covers a prefix of the log. If InstallSnapshot arrives late, the follower may already have stored and
  acknowledged later entries, and it must keep them (§7, Figure 13, rule 6).
tags: [bug, snapshots]
profile: paper
rules: {snapshotKeepsSuffix: false, maxEntries: 10}
sections:
  - title: A snapshot is in flight
    text: |
      N-3 is slow. N-1 commits three entries with N-2, compacts them into a snapshot and sends the snapshot to N-3.
      Before it arrives, N-3 receives the same entries in an AppendEntries that N-1 sent earlier.
    uses: [log replication, snapshots]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - deliver: {from: N-1, to: N-2}
      - deliver: {from: N-2, to: N-1}
      - drop: {from: N-1, to: N-3}
      - request: {node: N-1, command: set x 2}
      - heartbeat: {node: N-1, to: N-3}
      - deliver: {from: N-1, to: N-2}
      - deliver: {from: N-2, to: N-1}
      - compact: N-1
      - heartbeat: {node: N-1, to: N-3}
      - deliver: {from: N-1, to: N-3, type: AppendEntries}
      - deliver: {from: N-3, to: N-1}
      - expect:
          log: {N-1: [snapshot 3/t1], N-3: [1, 1, 1]}
          pending: {N-3: 1}
  - title: One more entry is committed
    text: |
      N-3 also stores the next entry, `set x 3`, so it is committed and the client gets its response. N-3 then
      crashes and restarts without losing anything, because its log is on disk.
    steps:
      - request: {node: N-1, command: set x 3}
      - deliver: {from: N-1, to: N-3, type: AppendEntries}
      - deliver: {from: N-3, to: N-1}
      - expect:
          commit: {N-1: 4}
          responses: result x = 3
      - crash: N-3
      - restart: N-3
  - title: The snapshot erases the entry
    text: |
      The snapshot covers entries 1 to 3 and matches N-3's log, but N-3 discards its whole log, including entry 4.
      Now N-2, which never had that entry, can be elected.
    tests: [entries after a snapshot are kept]
    steps:
      - deliver: {type: InstallSnapshot, from: N-1, to: N-3}
      - isolate: N-1
      - timeout: N-2
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
