# yaml-language-server: $schema=../schema.json
title: A mistyped address (etcd, 2016)
summary: One typo stops the whole cluster.
description: |
  **A user's report from a local setup.** In September 2016, a user of the etcd key-value store added a second node to a one-node cluster, but
  entered the wrong address. The cluster stopped working, and even the command to correct the address timed out.

  Source: [etcd issue 6420](https://github.com/etcd-io/etcd/issues/6420)
takeaway: A new voter counts toward the majority even if it is unreachable, so let a node catch up before it becomes a voter.
tags: [incident, membership]
nodes: 1
rules: {jointConsensus: false, learnerCatchUp: false}
show: [quorums]
steps:
  - timeout: N-1
  - request: {node: N-1, command: set x 1}
sections:
  - title: A reconstruction
    stage: cluster
    text: |
      N-1 is the only voter, so it commits on its own. As in etcd at the time, a new node becomes a voter at once.

      **Simplified:** A cut link stands in for the wrong address. etcd also confirmed the addition, whereas here it stays
      uncommitted.
    steps:
      - expect: {members: {N-1: [N-1]}, stateMachine: {N-1: {x: 1}}}
  - title: Make the mistake
    stage: cluster
    text: |
      The operator's request to add N-2 as a voter is on its way. No message will ever reach N-2.
    steps:
      - isolate: N-1
      - request: {node: N-1, command: join N-2, hold: request}
      - task:
          goal: Add N-2, and then try to write.
          conditions:
            - description: N-2 is a voter
              expect: {members: {N-1: [N-1, N-2]}}
            - description: A command is stuck behind that change
              expect: {notes: {N-1: appended 4}, commit: {N-1: 2}}
              when: once
              successMessage: A majority of two voters is two, so N-1 can no longer commit alone.
          hints:
            - Deliver the request to N-1.
            - Send the command `set x 2` to N-1.
          allowed: {deliver: any, request: 1}
          solution:
            - deliver: {from: C-1, to: N-1}
            - request: {node: N-1, command: set x 2}
      - expect: {members: {N-1: [N-1, N-2]}, commit: {N-1: 2}, responses: none}
  - title: Undo the mistake
    stage: cluster
    text: |
      N-1 is healthy, but it commits nothing. The operator notices the typo and is about to ask N-1 to remove N-2.
    steps:
      - question:
          prompt: Will that repair the cluster?
          choices:
            - incorrect: Yes, a leader can always remove a node
              explanation: A membership change is a log entry. Check what has become of the previous one.
              outcome: {members: {N-1: [N-1]}}
            - correct: No, the addition must commit first
              explanation: Raft allows one membership change at a time, and the pending one cannot commit without N-2.
              outcome: {responses: rejected change-in-progress}
      - request: {node: N-1, command: leave N-2}
      - expect: {members: {N-1: [N-1, N-2]}, commit: {N-1: 2}, stateMachine: {N-1: {x: 1}}}
    fix:
      rules: {learnerCatchUp: true}
      text: |
        A new node is now a learner until it has caught up. N-2 never does, so N-1 remains the only voter and commits
        `set x 2`. etcd has learners since version 3.4, but only on request: without `--learner`, `etcdctl member add` still adds a voter.
      expect: {members: {N-1: [N-1]}, stateMachine: {N-1: {x: 2}}}
