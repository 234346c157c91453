# yaml-language-server: $schema=schema.json
title: The leader crashes
about: |
  A leader crashes with one command committed and one that nobody else has
  heard of. What is left of them when it returns?
tags: [basics, crash, election]
sections:
  - title: One command is committed
    prose: |
      N-1 leads, and the command `set x 1` is stored by all and committed.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          answers: result x = 1
          commit: 2
  - title: One command is not
    prose: |
      The leader takes another command and crashes before it reaches anyone.
      What it stored is on its disk. Nobody else knows of it, and the client
      still waits.
    tests: [crash]
    steps:
      - ask: {node: N-1, command: set x 2}
      - drop: {from: N-1, all: true}
      - crash: N-1
      - expect:
          roles: {N-1: down}
          log: {N-1: [1, 1, 1 set x 2], N-2: [1, 1], N-3: [1, 1]}
          answers: none
          waiting: 0
      - question:
          words: The first command was committed, and its client was told so. Can it be lost, now that the leader is down?
          choices:
            - wrong: "Yes: what the leader promised goes with it"
              why: The promise does not rest on the leader. It was given only after a majority had stored the command.
            - right: "No: N-2 and N-3 store it"
              why: Whichever of them is the next leader has it, and keeps it.
            - wrong: "Only if N-1 never comes back"
              why: N-1 may stay away for ever. The others have copies of their own.
  - title: The others go on
    prose: |
      N-2 hears no more heartbeats and stands for election. Its log holds
      everything that is committed, so N-3 can vote for it: two of three. The
      new leader commits a command of its own term, and with it everything
      before.
    tests: [election after a crash, leader completeness]
    steps:
      - timeout: N-2
      - drain
      - ask: {node: N-2, command: add x 10}
      - drain
      - expect:
          leaders: N-2
          answers: result x = 11
          term: {N-2: 2, N-3: 2}
      - question:
          words: N-1 led when it crashed. Now it starts again. What will it be?
          choices:
            - wrong: "The leader, as before"
              why: While it was away the others have elected N-2. Nobody takes up an office where it was left.
            - wrong: "A candidate, for it wants to lead again"
              why: It has no wish of its own. Only if it hears from no leader for a while will it stand for election.
            - right: "A follower"
              why: Every node starts as a follower, and listens first.
  - title: The old leader returns
    prose: |
      N-1 restarts from its disk, still in term 1. Its third entry is `set x 2`,
      which the others never saw. N-2 has another third entry. Then N-2 sends a
      heartbeat.
    tests: [restart, log repair]
    steps:
      - restart: N-1
      - expect:
          roles: {N-1: follower}
          term: {N-1: 1}
          commit: {N-1: 0}
          stateMachine: {N-1: {}}
      - heartbeat: N-2
      - question:
          words: What becomes of `set x 2`, which only N-1 has?
          choices:
            - right: "It is deleted"
              why: It was never committed, and no client was told that it was done. So it may go. N-1 takes over the leader's log instead.
            - wrong: "N-2 adds it at the end of the log"
              why: N-2 never hears of it. Entries go from the leader to the followers, never the other way.
            - wrong: "N-1 keeps it beside the leader's entries"
              why: There is one entry in each place of the log, and it has to be the same on all nodes.
      - drain
      - heartbeat: N-2
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 2 no-op, 2 add x 10]
          commit: 4
          stateMachine: {all: {x: 11}}
          violations: none
