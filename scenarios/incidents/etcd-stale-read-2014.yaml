# yaml-language-server: $schema=../schema.json
title: A stale read (etcd, 2014)
summary: A replaced leader answers a read.
description: |
  **Found in testing.** Jepsen tests databases by injecting faults. In April 2014, it showed that “consistent” reads in the etcd
  key-value store could return overwritten values. Consul, a similar system, added a stricter read mode that month.

  Sources: [etcd issue 741](https://github.com/etcd-io/etcd/issues/741), [Consul change 68](https://github.com/hashicorp/consul/pull/68)
takeaway: A node that believes that it is the leader may have been replaced, so it must hear from a majority before it answers a read.
tags: [incident, reads, partition]
clients: 2
rules: {readIndex: true, confirmsReads: false}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - drain
sections:
  - title: A reconstruction
    stage: cluster
    text: |
      As in etcd at the time, a leader answers reads directly from its state machine.

      **Simplified:** Jepsen used five nodes and saw stale reads for under a second. This run has three nodes and no timers.
    steps:
      - expect: {leaders: N-1, stateMachine: {N-1: {x: 1}}}
  - title: The leader is cut off
    stage: cluster
    text: |
      A partition has separated N-1 from the other nodes. N-3 has timed out and is about to win term 2.
    steps:
      - isolate: N-1
      - timeout: N-3
      - question:
          prompt: What will N-1 be once N-3 has won?
          choices:
            - correct: Still the leader of term 1
              explanation: No message reaches N-1, so it cannot know that it has been replaced.
              outcome: {leaders: [N-1, N-3], term: {N-1: 1}}
            - incorrect: A follower of N-3
              explanation: A leader steps down when it sees a higher term. Consider how N-1 could see one.
              outcome: {roles: {N-1: follower}}
            - incorrect: A candidate
              explanation: Only followers and candidates start elections.
              outcome: {roles: {N-1: candidate}}
      - drain
      - expect: {leaders: [N-1, N-3]}
  - title: Read the past
    stage: cluster
    text: |
      N-3 has appended `set x 2` for client C-2. N-1 still holds x = 1.
    steps:
      - request: {node: N-3, client: C-2, command: set x 2}
      - task:
          goal: Complete the write, and then make a client read the old value.
          conditions:
            - description: N-3 commits the write
              expect: {stateMachine: {N-3: {x: 2}}}
              when: once
            - description: A later read returns an old value
              expect: {violations: Linearizability}
              successMessage: N-1 answered without asking any other node.
          hints:
            - Deliver the AppendEntries to N-2, and then its reply.
            - Send the command `get x` to N-1.
          allowed: {deliver: any, request: any}
          solution:
            - deliver: {from: N-3, to: N-2}
            - deliver: {from: N-2, to: N-3}
            - request: {node: N-1, command: get x}
      - expect: {responses: [result x = 2, result x = 1], violations: Linearizability}
  - title: Correct logs, wrong answer
    stage: cluster
    text: |
      The read began after `set x 2` had succeeded, yet it returned 1, so it is not linearizable. No committed entry was
      lost. Raft's rules protect the log, and this read never entered the log.
    steps:
      - expect: {stateMachine: {N-1: {x: 1}, N-3: {x: 2}}, log: {N-1: [1 no-op, 1 set x 1]}}
    fix:
      rules: {readIndex: false}
      text: |
        etcd added *quorum reads*, which take much the same path as writes. N-1 appends the read but cannot commit it without a
        majority. The client gets no answer instead of a wrong one. ReadIndex gives the same guarantee without a log entry.
      expect: {responses: [result x = 1, result x = 2], log: {N-1: [1 no-op, 1 set x 1, 1 get x]}, commit: {N-1: 2}}
