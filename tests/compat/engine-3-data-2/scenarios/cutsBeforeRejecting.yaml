# yaml-language-server: $schema=../schema.json
title: Deleted on suspicion
about: |
  A follower deletes an entry only for another one that takes its place (§5.3). One that clears its log
  because a message *begins* earlier loses what it has acknowledged since. The library of the reference
  documents does this.
tags: [bug, log, dialect]
profile: paper
rules: {cutsBeforeRejecting: true}
sections:
  - title: A message that takes its time
    prose: |
      N-1 leads, and its very first message to N-2 is repeated by the network; the copy is slow. Then N-1 and
      N-2 commit a command, while N-3 is cut off.
    uses: [log replication]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - duplicate: {from: N-1, to: N-2, type: AppendEntries}
      - delay: {from: N-1, to: N-2, type: AppendEntries, nth: 2}
      - drain
      - isolate: N-3
      - ask: {node: N-1, command: set x 1}
      - drain
      - expect: {answers: result x = 1, log: {N-1: [1, 1], N-2: [1, 1], N-3: [1]}}
  - title: The copy arrives
    prose: |
      It says what N-2 had known for long. N-2 empties its log all the same, and puts one entry back. Now N-3's
      log is as good as N-2's, and N-3 is elected without the command.
    tests: [log repair]
    steps:
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - crash: N-1
      - rejoin: N-3
      - timeout: N-3
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
