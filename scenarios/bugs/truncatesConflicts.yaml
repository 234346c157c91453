# yaml-language-server: $schema=../schema.json
title: Keeping conflicting entries
summary: A stale entry stays in the log.
description: |
  When an existing entry conflicts with a new one, the follower must delete it and all entries after it (§5.3). This
  follower keeps the old entry and appends the later ones after it.
tags: [bug, replication]
profile: paper
rules: {truncatesConflicts: false, maxEntries: 10}
sections:
  - title: An uncommitted entry remains in a log
    text: |
      N-1, the leader of term 1, is cut off and appends a client's command that it never replicates.
    uses: [leader election, network partition]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - request: {node: N-1, command: set x 1}
      - expect: {violations: none}
  - title: The conflicting entry survives
    text: |
      N-2 is elected in term 2 and appends entries 2 and 3. N-1 reconnects and receives both in one message. It
      should delete its own entry 2, but it keeps that entry and appends entry 3. The two logs now end with the same
      entry but differ before it.
    tests: [conflicting entries]
    steps:
      - timeout: N-2
      - drain: {until: elected}
      - request: {node: N-2, command: set x 2}
      - rejoin: N-1
      - heartbeat: N-2
      - expect: {violations: none}
      - deliver: {from: N-2, to: N-1, type: AppendEntries}
      - expect: {violations: [Log Matching]}
