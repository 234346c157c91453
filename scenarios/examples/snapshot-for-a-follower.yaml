# yaml-language-server: $schema=../schema.json
title: What the leader no longer has
about: |
  A leader repairs a follower's log with the entries that are missing there. But what if a snapshot has taken
  their place? Then the follower gets the snapshot, by *InstallSnapshot*: the third request of the paper,
  beside RequestVote and AppendEntries (§7, Figure 13).
tags: [beyond, snapshots]
rules: {sendsChunks: true, chunkSize: 2}
sections:
  - title: N-3 is away
    prose: |
      N-3 is cut off, and misses four commands. N-1 waits for nobody: it takes a snapshot, and the entries are
      gone.
    uses: [leader election, log replication, snapshots]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: {node: N-1, command: set a 1}
      - ask: {node: N-1, command: set b 2}
      - ask: {node: N-1, command: set c 3}
      - ask: {node: N-1, command: set d 4}
      - drain
      - compact: N-1
      - expect: {log: {N-1: [snapshot 5/t1], N-3: [1]}}
  - title: In pieces
    prose: |
      N-3 is back, and needs entry 2. N-1 no longer has it and sends the snapshot instead. A real one can have
      many gigabytes, so it travels in chunks, here of two keys each. Half a snapshot is worth nothing: N-3
      puts the chunk aside, and stays what it was.
    tests: [InstallSnapshot in chunks]
    steps:
      - rejoin: N-3
      - heartbeat: N-1
      - drain: {nodes: [N-3]}
      - expect:
          notes: {N-3: chunk-stored}
          log: {N-3: [1]}
          stateMachine: {N-3: {}}
  - title: A crash between two pieces
    prose: |
      N-3 crashes, and the first chunk is gone. N-1 does not know, and sends the second one. N-3 tells how
      much it has, which is nothing, and N-1 begins again. Then the snapshot is complete, and takes the place
      of the log and of the state machine.
    tests: [chunks are asked for again]
    steps:
      - crash: N-3
      - restart: N-3
      - drain
      - expect:
          notes: {N-3: chunk-elsewhere}
          log: {N-3: [snapshot 5/t1]}
          stateMachine: {N-3: {a: 1, b: 2, c: 3, d: 4}}
  - title: As if nothing had happened
    prose: |
      The next command is an ordinary entry again. It joins what the snapshot covers: N-3 still knows the
      index and the term of its last entry.
    steps:
      - ask: {node: N-1, command: add a 9}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          log: {N-1: [snapshot 5, 1 add a 9], N-2: [1, 1, 1, 1, 1, 1], N-3: [snapshot 5, 1 add a 9]}
          stateMachine: {all: {a: 10, b: 2, c: 3, d: 4}}
          violations: none
