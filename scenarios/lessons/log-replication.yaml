# yaml-language-server: $schema=../schema.json
title: Log replication
summary: Store, commit and apply a command.
description: |
  A leader copies each command to its followers. Log replication has three stages: a node stores an entry, learns that it is committed, and
  applies it (§5.3). This lesson follows the AppendEntries messages and heartbeats that take each node through them.
takeaway: A leader commits an entry once a majority has stored it in the same term that created it, and each node applies it only after learning that.
intro: false
tags: [basics, replication, commit]
rules: {leaderNoOp: false}
hide: [terms, timers]
show: [commitIndex]
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - drain
  - heartbeat: N-1
  - drain
sections:
  - title: Storing an entry
    stage: cluster
    show: []
    text: |
      x is 1 on all three nodes. N-1 has appended `set x 2` as entry 2 and has sent it to both followers. The entry is
      dashed, because N-1 has not applied it yet.
    hide: [terms, timers, commits]
    highlight: [{node: N-1, index: 2}, {from: N-1, to: N-2}]
    tests: [log replication]
    steps:
      - request: {node: N-1, command: set x 2}
      - expect: {commit: 1, log: {N-1: [1 set x 1, 1 set x 2], N-2: [1], N-3: [1]}}
      - question:
          prompt: What will N-2 do with the entry?
          choices:
            - incorrect: Store it and set x to 2
              explanation: The message does not say that entry 2 is permanent. Such an entry can still be replaced, but applying cannot be undone.
              outcome: {stateMachine: {N-2: {x: 2}}}
            - correct: Store it, but leave x at 1
              explanation: Storing and applying are separate. A node applies an entry only once it knows that the entry is permanent.
              outcome: {log: {N-2: [1, 1]}, stateMachine: {N-2: {x: 1}}}
            - incorrect: Reject it until it is permanent
              explanation: Then the entry could never reach a majority, so it would never become permanent.
              outcome: {log: {N-2: [1]}}
      - deliver: {from: N-1, to: N-2}
      - expect: {log: {N-2: [1, 1 set x 2]}, commit: 1}
  - title: Stored, but not applied
    stage: cluster
    show: [quorums]
    hide: [terms, timers, commits]
    text: |
      N-2 has stored entry 2 and replied “Success”. You are the network, which may delay, reorder, duplicate or lose
      messages. A *heartbeat* makes N-1 send again.
    highlight: [{node: N-1, index: 2}]
    tests: [commit rule]
    steps:
      - task:
          goal: Get `set x 2` into every log and leave nothing in flight, but keep x at 1 on every node.
          conditions:
            - description: Every log has the entry, and nothing is in flight
              expect: {log: [1, 1], pending: 0}
              successMessage: All three nodes store the entry, but N-1 knows only what messages tell it, so it is still waiting.
            - description: No node applies the entry
              expect: {commit: {N-1: 2}}
              when: never
          allowed: {deliver: any, drop: any, heartbeat: any, drain: any}
          solution:
            - deliver: {from: N-1, to: N-3}
            - drop: {from: N-2}
            - drop: {from: N-3}
          hints:
            - N-1 cannot see the other logs. How does it find out who has the entry?
            - One acknowledgment is enough to tell N-1 that a majority has the entry.
            - The entry has to reach N-3, but no reply may reach N-1.
          mistakes:
            - expect: {commit: {N-1: 2}}
              text: An acknowledgment got through. With N-1's own copy, that is a majority, so N-1 applied the entry.
              steps:
                - deliver: {from: N-1, to: N-3}
                - drop: {from: N-3}
                - drain
            - expect: {log: {N-3: [1]}, pending: {N-3: 0}}
              text: The message that carried the entry to N-3 is lost, so N-3's log still lacks it.
              steps:
                - drop: {from: N-1, to: N-3}
      - expect: {commit: 1, log: [1, 1]}
  - title: Committing an entry
    stage: cluster
    text: |
      A leader *commits* an entry, making it permanent, once it hears that a majority stores it. Entry 2 is in three logs,
      but stays dashed until N-1 finds out.

      The leader must hear this in the same *term*, or period of leadership, that created the entry. N-1 still leads.
    show: [quorums]
    highlight: [{node: N-1, index: 2}]
    tests: [commit rule]
    steps:
      - expect: {commit: 1, stateMachine: {all: {x: 1}}}
  - title: Spreading the news
    stage: cluster
    text: |
      A node's *commitIndex* is the last entry that it knows is committed. It applies entries until *lastApplied* catches
      up. Even an idle leader regularly sends AppendEntries, called *heartbeats*. Here, you decide when.
    tests: [follower commit index]
    steps:
      - task:
          goal: Make every node apply `set x 2`.
          conditions:
            - description: N-1 commits the entry
              expect: {commit: {N-1: 2}}
              successMessage: One acknowledgment let N-1 commit, apply and respond. The followers are unaware of that, so their copies are pale.
            - description: x is 2 on every node
              expect: {stateMachine: {all: {x: 2}}}
              successMessage: Every AppendEntries carries the leader's commit index. That is how followers learn what they may apply.
          allowed: {heartbeat: any, drain: any}
          solution:
            - heartbeat: N-1
            - drain
            - heartbeat: N-1
            - drain
          hints:
            - Followers never talk to each other. They only reply to N-1.
            - First N-1 has to learn who has the entry. Then the followers have to learn that it is committed.
            - A heartbeat can report the commit only if N-1 sends it after an acknowledgment has arrived.
          mistakes:
            - expect: {commit: {N-1: 1}, pending: at least 4}
              text: N-1 has not heard from a follower yet, so all of these messages say that only entry 1 is committed.
              steps:
                - heartbeat: N-1
                - heartbeat: N-1
      - expect: {commit: 2, responses: result x = 2}
  - title: The next entry gets lost
    stage: cluster
    show: [quorums, commitIndex]
    text: |
      The client has sent `set x 3`, and the network has lost the message to N-3. N-1 has committed the entry with N-2
      alone, and has responded.
    highlight: [{node: N-1, index: 3}]
    tests: [retry]
    steps:
      - request: {node: N-1, command: set x 3}
      - drop: {from: N-1, to: N-3}
      - drain
      - expect: {responses: result x = 3, log: {N-2: [1, 1, 1], N-3: [1, 1]}}
      - question:
          prompt: Will N-3 ever get entry 3?
          choices:
            - incorrect: No, a majority is enough
              explanation: If N-3 stayed behind, it could not help to commit anything when N-2 fails, or take over with the same value of x.
              outcome: {log: {N-3: [1, 1]}}
            - correct: Yes, N-1 will send it again
              explanation: The leader resends an entry until the follower acknowledges it, even after it has responded to the client.
              outcome: {log: {N-3: [1, 1, 1 set x 3]}}
            - incorrect: Only if N-3 asks for it
              explanation: N-3 does not know that entry 3 exists, so it has nothing to ask for.
              outcome: none
      - heartbeat: N-1
      - drain
      - expect: {log: [1, 1, 1 set x 3], stateMachine: {all: {x: 3}}}
  - title: The leader crashes first
    stage: cluster
    startOver:
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 4}
        - drain
    text: |
      N-1 has committed `set x 4` and responded, but the followers' commitIndex is still 0. Suppose that N-1 crashes before
      its next heartbeat. N-2 takes over as leader, and the client sends it `add x 10`.
    highlight: [{node: N-2, index: 1}, {node: N-3, index: 1}]
    steps:
      - expect: {commit: {N-1: 1, N-2: 0, N-3: 0}}
      - question:
          prompt: Which result will the client get?
          choices:
            - incorrect: 10, since no follower knew of the commit
              explanation: The client was told that x is 4. A committed entry survives even if no other node has heard of the commit.
              outcome: {responses: result x = 10}
            - correct: 14, since entry 1 is still in the logs
              explanation: A commitIndex covers all earlier entries. When N-2 commits entry 2, it applies entry 1 first.
              outcome: {responses: result x = 14}
            - incorrect: None, until N-1 restarts
              explanation: N-2 and N-3 are a majority, so they do not need N-1.
              outcome: {responses: none}
      - crash: N-1
      - timeout: N-2
      - drain
      - request: {node: N-2, command: add x 10}
      - drain
      - expect: {commit: {N-2: 2}, stateMachine: {N-2: {x: 14}}, violations: none}
