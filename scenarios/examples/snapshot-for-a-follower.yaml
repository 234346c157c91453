# yaml-language-server: $schema=../schema.json
title: Catching up with InstallSnapshot
summary: The leader sends its snapshot.
description: |
  A leader normally catches a follower up by sending the missing entries. If log compaction has already discarded
  them, it sends its snapshot instead. It uses *InstallSnapshot*, the paper's third RPC after RequestVote and
  AppendEntries (§7, Figure 13).
tags: [beyond, snapshots]
rules: {chunkedSnapshots: true, chunkSize: 2}
sections:
  - title: N-3 falls behind
    text: |
      N-3 is cut off and misses four commands. N-1 does not wait for it: it takes a snapshot and discards those
      entries.
    uses: [leader election, log replication, snapshots]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - request: {node: N-1, command: set a 1}
      - request: {node: N-1, command: set b 2}
      - request: {node: N-1, command: set c 3}
      - request: {node: N-1, command: set d 4}
      - drain
      - compact: N-1
      - expect: {log: {N-1: [snapshot 5/t1], N-3: [1]}}
  - title: The snapshot is sent in chunks
    text: |
      N-3 reconnects and needs entry 2, which N-1 no longer has, so N-1 sends the snapshot. Real snapshots can be
      many gigabytes, so they are sent in chunks, here of two keys each. N-3 buffers the first chunk but cannot use
      it until the snapshot is complete.
    tests: [InstallSnapshot in chunks]
    steps:
      - rejoin: N-3
      - heartbeat: N-1
      - drain: {nodes: [N-3]}
      - expect:
          notes: {N-3: chunk-stored}
          log: {N-3: [1]}
          stateMachine: {N-3: {}}
  - title: A crash between chunks
    text: |
      N-3 crashes and loses the first chunk. N-1, unaware of this, sends the second. N-3 replies that it has nothing
      so far, and N-1 starts over. Once complete, the snapshot replaces N-3's log and state machine.
    tests: [lost chunks are sent again]
    steps:
      - crash: N-3
      - restart: N-3
      - drain
      - expect:
          notes: {N-3: chunk-out-of-order}
          log: {N-3: [snapshot 5/t1]}
          stateMachine: {N-3: {a: 1, b: 2, c: 3, d: 4}}
  - title: Normal replication resumes
    text: |
      The next command is replicated with AppendEntries as usual. The consistency check succeeds because the
      snapshot records the index and term of the last entry that it covers.
    steps:
      - request: {node: N-1, command: add a 9}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          log: {N-1: [snapshot 5, 1 add a 9], N-2: [1, 1, 1, 1, 1, 1], N-3: [snapshot 5, 1 add a 9]}
          stateMachine: {all: {a: 10, b: 2, c: 3, d: 4}}
          violations: none
