# yaml-language-server: $schema=../schema.json
title: Linearizable reads (ReadIndex)
summary: Never return an outdated value.
description: |
  A read changes nothing, so it needs no log entry. But a leader that simply returns its own value can serve a stale read. This lesson shows how
  ReadIndex preserves linearizability (§8, dissertation §6.4).
takeaway: Before it serves a read, a leader must commit an entry from its own term and have a majority confirm that it is still the leader.
intro: false
tags: [beyond, reads, clients]
rules: {readIndex: true, confirmsReads: false}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - drain
  - heartbeat: N-1
  - drain
sections:
  - title: A read without a check
    stage: cluster
    text: |
      `get x` changes nothing, so it needs no log entry. These leaders answer it without asking any other node. For now, x is 1. Your client can reach every
      node, even across a partition.
    uses: [leader election, log replication]
    steps:
      - task:
          goal: Make the client read an outdated value.
          conditions:
            - description: A read misses a write that has already succeeded
              expect: {violations: Linearizability}
              successMessage: A stale leader answered the read. It could not have committed a write, because a write needs a majority, or *quorum*.
          allowed: {partition: any, timeout: any, request: any, heartbeat: any, drain: any}
          solution:
            - partition: [[N-1], [N-2, N-3]]
            - timeout: N-2
            - drain
            - request: {node: N-2, command: set x 2}
            - drain
            - request: {node: N-1, command: get x}
          hints:
            - A value is outdated only after a client has been told that a newer write succeeded.
            - In lesson 6, a leader did not know that it had been replaced.
            - Cut the leader off, elect another one, and let it commit a new value, such as `set x 2`. Then send `get x` to the old leader.
          mistakes:
            - expect: {notes: read-unconfirmed, violations: none}
              text: That read was correct. It missed no write that a client had been told about.
              steps: [{partition: [[N-1], [N-2, N-3]]}, {request: {node: N-1, command: set x 2}}, {request: {node: N-1, command: get x}}]
            - expect: {notes: redirected}
              text: That node is a follower, so it redirected the client. Only a node that considers itself the leader answers.
              steps: [{request: {node: N-3, command: get x}}]
            - expect: {roles: {N-1: follower}, leaders: one, term: at least 2, pending: 0}
              text: Every node has heard of a later term, and only one is a leader. That leader knows every write that has succeeded.
              steps: [{timeout: N-2}, drain]
      - expect: {leaders: [N-1, N-2], responses: [result x = 2, result x = 1], violations: [Linearizability]}
  - title: Linearizability
    stage: cluster
    text: |
      A service is *linearizable* if every request seems to take effect at one instant between its start and its response.
      This read began after `set x 2` had finished, yet missed it. Followers can be outdated too. Putting every read in the log would work, but slowly.
    show: [clientHistory]
    steps:
      - expect: {stateMachine: {N-1: {x: 1}, N-2: {x: 2}, N-3: {x: 1}}}
    fix:
      rules: {confirmsReads: true}
      text: |
        With *ReadIndex*, a leader notes its commitIndex when a read arrives, and sends heartbeats to have a majority confirm that it still leads. N-1's
        heartbeats reach no other node. The client gets no answer instead of a wrong one.
      show: []
      highlight: [N-1]
      expect: {responses: [result x = 1, result x = 2]}
  - title: Confirm, then read
    stage: diagram
    startOver:
      rules: {confirmsReads: true}
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 1}
        - drain
    text: |
      With ReadIndex, a read waits until lastApplied reaches the noted commitIndex, and until a majority confirms the leader. This `get x` lacks only the
      confirmation. Two replies to N-1's heartbeats are in flight.
    highlight: [{to: N-1}]
    tests: [ReadIndex]
    steps:
      - heartbeat: {node: N-1, to: N-2}
      - drain: {nodes: [N-2]}
      - request: {node: N-1, command: get x}
      - drain: {nodes: [N-3]}
      - expect: {pending: {N-1: 2}, responses: none}
      - question:
          prompt: Which reply lets N-1 answer the read?
          message: {from: N-3, to: N-1}
          outcome: {responses: result x = 1}
          explanation: N-1 and N-3, a majority, were still in term 1 after the read arrived, so no newer leader existed when it arrived.
          incorrect:
            N-1: That reply was sent before the read arrived. Another leader could have been elected in between.
            others: That is a heartbeat, not a reply. N-1 learns nothing until a reply reaches it.
      - drain
      - expect: {responses: result x = 1, log: [1, 1]}
  - title: A stale leader checks
    stage: cluster
    startOver:
      rules: {confirmsReads: true}
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 1}
        - drain
        - isolate: N-1
        - timeout: N-2
        - drain
        - request: {node: N-2, command: set x 2}
        - drain
        - rejoin: N-1
        - request: {node: N-1, command: get x, hold: request}
        - expect: {leaders: [N-1, N-2], stateMachine: {N-1: {x: 1}, N-2: {x: 2}}}
    text: |
      ReadIndex costs a round trip, but no entry. (A *lease* reuses recent confirmations instead, which is safe only if clocks run at similar speeds.)
      Here, a read is approaching N-1, a stale leader with x = 1.
    highlight: [N-1, {from: C-1, to: N-1}]
    tests: [leadership is confirmed before a read]
    steps:
      - question:
          prompt: With ReadIndex, will N-1 return a value?
          choices:
            - incorrect: Yes, 1, once a heartbeat is answered
              explanation: A reply confirms a leader only if it is from that leader's term. Look at the terms of N-2 and N-3.
              outcome: {responses: result x = 1}
            - incorrect: No, but it will remain the leader
              explanation: The replies to its heartbeats carry a term, and no leader ignores a higher one.
              outcome: {roles: {N-1: leader}}
            - correct: No, it will step down
              explanation: The first reply carries term 2, so N-1 tells the client to retry. Inside a partition, it would keep waiting.
              outcome: {roles: {N-1: follower}, responses: retry}
      - deliver: {from: client}
      - drain
      - expect: {leaders: N-2, responses: retry}
  - title: A new leader can be behind too
    stage: cluster
    startOver:
      rules: {confirmsReads: true}
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 1}
        - drain
        - heartbeat: N-1
        - drain
    text: |
      N-1 committed `set x 2`, responded and crashed. The new leader, N-2, has that entry but does not know that it is committed, so x is still 1
      there. A read is on its way to N-2.
    show: [commitIndex]
    highlight: [{node: N-2, index: 3}]
    tests: [reads wait for the leader's no-op]
    steps:
      - request: {node: N-1, command: set x 2}
      - drain
      - crash: N-1
      - timeout: N-2
      - drain: {until: {elected: N-2}}
      - request: {node: N-2, command: get x, hold: request}
      - expect: {leaders: N-2, commit: {N-2: 2}, stateMachine: {N-2: {x: 1}}}
      - question:
          prompt: What will N-2 do?
          choices:
            - incorrect: Confirm that it leads, then return 1
              explanation: N-2 really is the leader, but a client has already been told that x is 2.
              outcome: {responses: result x = 1}
            - correct: Commit its no-op, then return 2
              explanation: Once an entry from its own term is committed, N-2's commitIndex covers everything that earlier leaders committed.
              outcome: {notes: {N-2: read-deferred}, responses: result x = 2}
            - incorrect: Return 2 from its log at once
              explanation: For all N-2 knows, that entry is uncommitted and could still be overwritten.
              outcome: {never: {notes: {N-2: read-deferred}}}
      - deliver: {from: client}
      - drain
      - expect: {responses: [result x = 2, result x = 2]}
