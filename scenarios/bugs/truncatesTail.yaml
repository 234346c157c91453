# yaml-language-server: $schema=../schema.json
title: Keeping the entries after a conflict
summary: A log mixes two leaders' entries.
description: |
  A follower must delete a conflicting entry "and all that follow it" (§5.3). It is tempting to overwrite just that
  entry and keep the rest. But the later entries were written after the old entry and are not valid after the new
  one.
tags: [bug, replication]
profile: paper
nodes: 5
rules: {truncatesTail: false}
sections:
  - title: Only a minority stores two entries
    text: |
      N-1, the leader of term 1, is partitioned together with N-2. Two commands reach only these two nodes.
    uses: [log replication]
    steps:
      - timeout: N-1
      - drain
      - partition: [N-1, N-2]
      - request: {node: N-1, command: set x 1}
      - drain
      - request: {node: N-1, command: set x 2}
      - drain
      - expect: {log: {N-1: [1, 1, 1], N-2: [1, 1, 1], N-3: [1]}}
  - title: Only the first entry is replaced
    text: |
      The other nodes elect N-3, which appends its own entry 2. When N-1 reconnects, it overwrites its entry 2 but
      keeps entry 3. N-2 has the same entry 3 after a different entry 2, which violates Log Matching.
    tests: [log repair]
    steps:
      - timeout: N-3
      - drain
      - rejoin: N-1
      - heartbeat: N-3
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - expect: {violations: [Log Matching]}
