# yaml-language-server: $schema=../schema.json
title: Lose an entry to a late snapshot
summary: Make a snapshot erase too much.
description: |
  A follower that receives a snapshot must keep any matching entries that follow it. In this cluster, it discards its whole log instead. Use that to lose
  a committed command.
tags: [challenge, snapshots, safety]
rules: {snapshotKeepsSuffix: false, maxEntries: 10}
show: [commitIndex, snapshot, quorums]
sections:
  - title: A snapshot is in flight
    text: |
      N-1 sent N-3 a snapshot of entries 1 to 3, but an earlier AppendEntries with the same entries arrived first. Now `set x 3` is on its way to N-3 alone.
      The `snapshotKeepsSuffix` rule is off, so installing a snapshot discards the whole log. A node still ignores a snapshot that its commit index already
      covers. Now it is your turn.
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
      - request: {node: N-1, command: set x 3}
      - drop: {from: N-1, to: N-2}
      - expect:
          log: {N-1: [snapshot 3/t1, 1 set x 3], N-2: [1, 1, 1], N-3: [1, 1, 1]}
          pending: 2
challenge:
  difficulty: 4
  goal: Make N-1 commit `set x 3`, then elect a leader that does not have it.
  conditions:
    - description: N-1 has committed entry 4
      expect: {commit: {N-1: at least 4}}
      when: once
    - description: a later leader lacks a committed entry
      expect: {violations: Leader Completeness}
  allowed: {timeout: any, deliver: any, crash: 1, restart: 1}
  stars: [8, 10, 14]
  hints:
    - N-3 must acknowledge entry 4 before the snapshot arrives.
    - That AppendEntries also raises N-3's commit index to 3, so N-3 would ignore the snapshot. How can a node forget its commit index?
    - Crash and restart N-3, and then deliver the snapshot. After that, only N-1 has entry 4.
  successMessage: |
    N-3 acknowledged entry 4, and then a snapshot of entries 1 to 3 made it discard that entry. The majority that N-1 counted was gone. A snapshot
    says nothing about later entries, so a follower whose log has the snapshot's last entry must keep everything after it (§7, Figure 13).
  solution:
    - deliver: {from: N-1, to: N-3, type: AppendEntries}
    - deliver: {from: N-3, to: N-1}
    - crash: N-3
    - restart: N-3
    - deliver: {from: N-1, to: N-3, type: InstallSnapshot}
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
  wrongSolution:
    - deliver: {from: N-1, to: N-3, type: AppendEntries}
    - deliver: {from: N-3, to: N-1}
    - deliver: {from: N-1, to: N-3, type: InstallSnapshot}
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
