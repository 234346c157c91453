# yaml-language-server: $schema=../schema.json
title: The same snapshot, for ever
about: |
  A snapshot has taken the place of entries that a follower needs. If the follower has others there, its log has
  to go (Figure 13, rule 7). A follower that looks only at the index keeps it, and never gets on.
  hashicorp/raft#697 is about that.
tags: [bug, snapshots]
profile: paper
rules: {discardsOnConflict: false}
sections:
  - title: Two logs
    prose: |
      N-3 led term 1, was cut off, and took two commands that nobody else has. N-1 leads term 2 with entries of
      its own, and has put a snapshot in their place.
    uses: [leader election, snapshots]
    steps:
      - timeout: N-3
      - drain
      - isolate: N-3
      - ask: {node: N-3, command: set x 1}
      - ask: {node: N-3, command: set x 2}
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set y 1}
      - drain
      - compact: N-1
      - expect: {log: {N-1: [snapshot 3/t2], N-3: [1, 1, 1]}}
  - title: N-3 is back
    prose: |
      N-3 gets the snapshot up to entry 3. It has an entry 3, is content, and says so. But that entry is of term 1:
      what follows does not join it, is rejected, and N-1 sends the snapshot again. And again.
    tests: [a log that conflicts with a snapshot is discarded]
    steps:
      - rejoin: N-3
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: set y 2}
      - drain: {count: 60}
      - expect:
          log: {N-3: [1, 1, 1]}
          during: step
          notes: {N-3: snapshot-skipped}
