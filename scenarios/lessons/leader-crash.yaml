# yaml-language-server: $schema=../schema.json
title: Recovering from a leader crash
description: |
  A leader crashes with two commands in its log: one is committed, and the other has not been replicated. Which of
  them survives the failover to a new leader?
tags: [basics, crash, election]
sections:
  - title: A committed command
    text: |
      N-1 is the leader. The command `set x 1` is stored on all three nodes and is committed.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          responses: result x = 1
          commit: 2
  - title: An uncommitted command
    text: |
      The leader appends a second command and crashes before it reaches any follower. The entry exists only on N-1's
      disk, and the client is still waiting for a response.
    tests: [crash]
    steps:
      - request: {node: N-1, command: set x 2}
      - drop: {from: N-1, all: true}
      - crash: N-1
      - expect:
          roles: {N-1: down}
          log: {N-1: [1, 1, 1 set x 2], N-2: [1, 1], N-3: [1, 1]}
          responses: none
          pending: 0
      - question:
          prompt: The first command was committed, and the client received its response. Can that command be lost now that the leader is down?
          choices:
            - incorrect: Yes, it is lost along with the leader
              explanation: The command does not depend on the leader. The leader responded only after a majority had stored it.
              outcome: {stateMachine: {N-2: {x: 10}}}
            - correct: No, N-2 and N-3 store it
              explanation: Whichever of them becomes the next leader has the entry and will never remove it.
              outcome: {stateMachine: {N-2: {x: 11}}}
            - incorrect: Only if N-1 never comes back
              explanation: N-1 can stay down forever, because the other nodes have their own copies.
              outcome: {roles: {N-1: down}, stateMachine: {N-2: {x: 10}}}
  - title: N-2 takes over
    text: |
      N-2 stops receiving heartbeats and starts an election. Its log is as up to date as N-3's, so N-3 votes for it,
      which makes two votes out of three. The new leader then commits a new command, `add x 10`, in term 2.
    tests: [election after a crash, leader completeness]
    steps:
      - timeout: N-2
      - drain
      - request: {node: N-2, command: add x 10}
      - drain
      - expect:
          leaders: N-2
          responses: result x = 11
          term: {N-2: 2, N-3: 2}
      - question:
          prompt: N-1 was the leader when it crashed. What role will it have when it restarts?
          choices:
            - incorrect: Leader, as before
              explanation: Leadership does not survive a restart. While N-1 was down, the other nodes elected N-2.
              outcome: {roles: {N-1: leader}}
            - incorrect: Candidate, so that it can become leader again
              explanation: A node becomes a candidate only after a whole election timeout passes without a message from a leader.
              outcome: {roles: {N-1: candidate}}
            - correct: Follower
              explanation: Every node starts as a follower and waits to hear from a leader.
              outcome: {roles: {N-1: follower}}
  - title: The old leader restarts
    text: |
      N-1 reloads its state from disk and is still in term 1. At index 3 it has `set x 2`, which the other nodes
      never received. N-2 has a different entry at that index. Now N-2 sends a heartbeat.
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
          prompt: What happens to `set x 2`, which only N-1 has?
          choices:
            - correct: It is deleted
              explanation: The entry was never committed and the client never got a response, so it is safe to delete. N-1 replaces it with the leader's entries.
              outcome: {log: [1 no-op, 1 set x 1, 2 no-op, 2 add x 10]}
            - incorrect: N-2 appends it to the end of its log
              explanation: N-2 never learns about it. Entries flow only from the leader to the followers.
              outcome: {log: {N-2: [1, 1, 2, 2, 2 set x 2]}}
            - incorrect: N-1 keeps it alongside the leader's entries
              explanation: Each log index holds exactly one entry, and all nodes must eventually agree on that entry.
              outcome: {never: {notes: {N-1: conflict}}}
      - drain
      - heartbeat: N-2
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 2 no-op, 2 add x 10]
          commit: 4
          stateMachine: {all: {x: 11}}
          violations: none
