# yaml-language-server: $schema=../schema.json
title: Durability and fsync
summary: Replies wait for the disk.
description: |
  Raft survives crashes because each node persists its term, its vote and its log (Figure 2). This state must be
  durable *before* the node sends any message that depends on it. In this scenario, each disk write stays pending
  until a *flush* step, which represents fsync, completes it.
tags: [beyond, durability, crash]
disk: buffered
sections:
  - title: A candidate persists its vote
    text: |
      N-1 starts an election and votes for itself. It sends no RequestVote until that vote is on disk. Otherwise, it
      could crash, forget the vote and vote for another candidate in the same term.
    tests: [votes are durable before they are sent]
    steps:
      - timeout: N-1
      - expect:
          pendingWrites: {N-1: 1}
          pending: 0
      - flush: N-1
      - drain
      - expect: {leaders: N-1}
  - title: Followers acknowledge after fsync
    text: |
      The entry is on N-1's disk, and N-2 and N-3 have received it. They do not reply yet, because their writes are
      still pending. Once N-2's write completes, the entry is durable on two of the three nodes, and the client gets
      its response.
    uses: [log replication]
    tests: [entries are acknowledged after fsync]
    steps:
      - request: {node: N-1, command: set x 1}
      - flush: N-1
      - handle: N-2
      - handle: N-3
      - expect:
          pendingWrites: {N-1: 0, N-2: 1, N-3: 1}
          responses: none
      - flush: N-2
      - drain: {nodes: [N-1]}
      - expect:
          responses: result x = 1
          pendingWrites: {N-3: 1}
  - title: A crash loses an unsynced write
    text: |
      N-3 crashes before its write completes and loses the entry. That is safe, because N-3 had not acknowledged the
      entry and the leader had not counted it. The leader sends it again.
    tests: [a crash loses unsynced writes]
    steps:
      - crash: N-3
      - restart: N-3
      - expect: {log: {N-3: [1]}}
      - heartbeat: N-1
      - drain
      - expect: {log: [1 no-op, 1 set x 1]}
  - title: A disk that ignores fsync
    text: |
      N-2's disk now reports a write as complete while it is still in a volatile cache, so N-2 acknowledges too
      early. `set x 2` is committed, and the client gets its response. Then N-1 and N-2 lose power. N-2 restarts
      first, without the entry, and votes for N-3, which never had it. A committed write is lost.

      Raft cannot prevent this, because it assumes that synced data survives a crash.
    tests: [acknowledgment before fsync]
    steps:
      - override: {node: N-2, rules: {acksAfterFlush: false}}
      - isolate: N-3
      - request: {node: N-1, command: set x 2}
      - flush: N-1
      - handle: N-2
      - drain: {nodes: [N-1]}
      - expect:
          deviations: {N-2: acksAfterFlush}
          during: section
          responses: result x = 2
      - crash: N-1
      - crash: N-2
      - restart: N-2
      - rejoin: N-3
      - timeout: N-3
      - drain: {until: elected}
      - expect:
          leaders: N-3
          violations: [Leader Completeness]
