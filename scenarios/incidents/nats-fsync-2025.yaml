# yaml-language-server: $schema=../schema.json
title: One power failure (NATS, 2025)
summary: A confirmed write was not on disk.
description: |
  **Found in testing.** By default, the NATS messaging system acknowledged writes at once but flushed them only every two minutes. In November
  2025, the Jepsen testing project made five nodes disagree with one simulated power failure and some pauses.

  Sources: NATS issues [7564](https://github.com/nats-io/nats-server/issues/7564) and [7567](https://github.com/nats-io/nats-server/issues/7567)
takeaway: An acknowledgment promises that an entry will survive a crash, so a node must flush the entry before it acknowledges it.
tags: [incident, durability, crash]
nodes: 5
disk: buffered
rules: {acksAfterFlush: false}
steps:
  - timeout: N-5
  - drain
  - partition: [N-1, N-2]
sections:
  - title: A reconstruction
    stage: cluster
    text: |
      N-5 leads, and N-1 and N-2 are cut off.

      **Simplified:** Partitions stand in for Jepsen's pauses, and only one node is late to flush. Jepsen timed its faults
      carefully, and a NATS maintainer questioned how likely they are in practice.
    steps:
      - expect: {leaders: N-5}
  - title: Pull the plug
    stage: cluster
    text: |
      N-5 has committed `set x 1` with N-3 and N-4, and has told the client. But one of the three has not flushed the entry.
    steps:
      - request: {node: N-5, command: set x 1}
      - flush: N-5
      - deliver: {from: N-5, to: N-4}
      - flush: N-4
      - deliver: {from: N-5, to: N-3}
      - drain: {nodes: [N-5]}
      - expect: {responses: result x = 1, pendingWrites: {N-3: 1, N-4: 0, N-5: 0}}
      - task:
          goal: Make a node forget the entry that it acknowledged.
          conditions:
            - description: The node with the unflushed entry crashes
              expect: {roles: {N-3: down}}
              when: once
            - description: It restarts without the entry
              expect: {roles: {N-3: follower}, log: {N-3: [1]}}
              successMessage: The committed entry is now on only two of the five nodes.
          hints:
            - Crash N-3, which has the entry only in memory.
            - Restart N-3.
          allowed: {crash: any, restart: any}
          solution:
            - crash: N-3
            - restart: N-3
      - expect: {log: {N-3: [1], N-4: [1, 1], N-5: [1, 1]}}
  - title: The partition moves
    stage: cluster
    text: |
      Now N-4 and N-5 are cut off instead. N-1, which never received `set x 1`, has timed out.
    show: [disk]
    highlight: [N-3]
    steps:
      - partition: [N-4, N-5]
      - timeout: N-1
      - flush: N-1
      - question:
          prompt: Can N-1 win?
          choices:
            - correct: Yes, with N-2 and N-3
              explanation: The two majorities overlap only in N-3, and N-3 has forgotten the entry.
              outcome: {roles: {N-1: leader}}
            - incorrect: No, the election restriction stops it
              explanation: The restriction works only if a voter still has the committed entry. Look at the logs that N-1 can reach.
              outcome: {never: {roles: {N-1: leader}}}
      - drain
      - expect: {roles: {N-1: leader}, violations: [Leader Completeness, State Machine Safety]}
  - title: Two histories
    stage: cluster
    text: |
      N-1 has committed its no-op at index 2, where N-5 applied `set x 1`. The client was told that its write had succeeded,
      but the new leader does not have it. One crash among five nodes was enough.
    steps:
      - expect: {log: {N-1: [1 no-op, 2 no-op]}, commit: {N-1: 2}, stateMachine: {N-1: {}, N-5: {x: 1}}}
    fix:
      rules: {acksAfterFlush: true}
      text: |
        Nodes now flush before they acknowledge, like NATS with the setting `sync_interval: always`. N-3 crashes before it can
        acknowledge, so N-5 never commits `set x 1` or confirms it to the client. N-1 still wins, but no promise is broken.
      expect: {responses: none, commit: {N-5: 1}, roles: {N-1: leader}}
