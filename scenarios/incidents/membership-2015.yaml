# yaml-language-server: $schema=../schema.json
title: A flaw in Raft itself (2015)
summary: Two small changes split the majority.
description: |
  **Found by analysis.** Diego Ongaro's dissertation on Raft changes the membership one voter at a time, so that old and new majorities overlap.
  In July 2015, he announced a bug in this method. A student had found it by hand while formalizing the method.

  Source: [the raft-dev list](https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E)
takeaway: A new leader must commit an entry from its own term before it changes the membership, because that rules out its predecessors' unfinished changes.
tags: [incident, membership, safety]
nodes: 4
rules: {commitsBeforeConfigChange: false, jointConsensus: false, maxEntries: 10}
show: [quorums]
steps:
  - timeout: N-1
  - drain
sections:
  - title: One leader adds a node
    stage: cluster
    text: |
      N-1 leads four voters. Watch it get cut off and then add N-5, so that only those two nodes have the new configuration.

      **Simplified:** This run adds a client's write to show what is at stake.
    steps:
      - partition: [[N-1], [N-2, N-3, N-4]]
      - request: {node: N-1, command: join N-5}
      - drain
      - expect: {members: {N-1: [N-1, N-2, N-3, N-4, N-5], N-2: [N-1, N-2, N-3, N-4], N-5: [N-1, N-2, N-3, N-4, N-5]}}
  - title: The next leader removes one
    stage: cluster
    show: [] # The size of N-2's majority would give away the answer.
    text: |
      N-2 has won term 2, but now reaches only N-3. As the dissertation allowed, it did not wait for its no-op to be committed. It has appended a
      configuration of N-2, N-3 and N-4, followed by `set x 1`.
    steps:
      - timeout: N-2
      - drain: {until: elected}
      - partition: [[N-1, N-4, N-5], [N-2, N-3]]
      - request: {node: N-2, command: leave N-1}
      - request: {node: N-2, command: set x 1}
      - question:
          prompt: Can N-2 commit the write?
          choices:
            - correct: Yes, N-3 is enough
              explanation: N-2 uses the new configuration at once, so it needs only two of three voters.
              outcome: {stateMachine: {N-2: {x: 1}}}
            - incorrect: No, it needs two followers
              explanation: Recall at which moment a node starts to use a configuration.
              outcome: {stateMachine: {N-2: {}}}
      - drain
      - expect: {responses: [result members N-2 N-3 N-4, result x = 1]}
  - title: Find a second majority
    stage: cluster
    text: |
      N-2 has committed the removal (entry 3) and the write. N-1 has heard of term 2 and stepped down, but does not know that it has left. N-1 and N-5 still
      count five voters, and N-4 the original four.
    steps:
      - heartbeat: N-1
      - drain
      - expect: {roles: {N-1: follower}, members: {N-1: [N-1, N-2, N-3, N-4, N-5]}}
      - task:
          goal: Elect a leader that lacks `set x 1`.
          conditions:
            - description: A leader lacks a committed entry
              expect: {violations: Leader Completeness}
              successMessage: N-1, N-4 and N-5 are three of five voters, and N-2 and N-3 were two of three. The majorities share no node.
          allowed: {timeout: any, drain: any}
          solution:
            - timeout: N-1
            - drain
          hints:
            - A candidate counts votes by the latest configuration in its own log.
            - Three nodes lack the write. In which configuration are they a majority?
            - Make N-1 time out, and deliver everything.
          mistakes:
            - expect: {notes: {N-1: vote-log-behind}, roles: {N-4: candidate}}
              text: N-1 rejected the request, because N-4's log is behind. N-4 needs three of the original four voters, and N-2 and N-3 are cut off.
              steps: [{timeout: N-4}, drain]
            - expect: {notes: {N-4: already-voted}}
              text: N-4 had already voted in that term, so the candidate is short of a majority. A later term would free that vote.
              steps: [{timeout: N-5}, drain]
            - expect: {elected: N-3}
              text: N-3 has won, but it has `set x 1`. So does N-2, the only other node on its side.
              steps: [{timeout: N-3}, drain]
      - expect: {roles: {N-1: leader}, violations: Leader Completeness}
  - title: The network heals
    stage: cluster
    text: |
      Each new configuration differs from the original by one voter, but they differ from each other by two, so their
      majorities need not overlap. Now the network has healed, and N-1 has sent AppendEntries to every node.
    steps:
      - heal
      - heartbeat: N-1
      - question:
          prompt: What will happen to `set x 1`?
          choices:
            - incorrect: It survives, because it is committed
              explanation: Committed entries are safe only because every later leader has them. Look at N-1's log.
              outcome: {log: {N-3: [1, 2, 2, 2]}}
            - incorrect: N-2 ignores N-1, which it has removed
              explanation: A node handles AppendEntries even from outside its configuration. Otherwise no new node could ever join.
              outcome: {roles: {N-2: leader}}
            - correct: N-1 overwrites it in both logs
              explanation: N-1 has the higher term, so N-2 and N-3 follow it and truncate their logs. A confirmed write is lost.
              outcome: {log: {N-2: same as N-1, N-3: same as N-1}}
      - drain
      - expect: {log: {N-2: same as N-1, N-3: same as N-1}, stateMachine: {N-1: {}}, violations: [Leader Completeness, State Machine Safety]}
    fix:
      rules: {commitsBeforeConfigChange: true}
      text: |
        A leader must now commit an entry from its own term before it changes the membership. N-2 has not, so it turns the
        removal down and still needs three of four voters. N-1 still wins without the write, but that write was never committed or confirmed.
      expect: {never: {members: {N-2: [N-2, N-3, N-4]}}, always: {stateMachine: {N-2: {}}}, log: {N-2: same as N-1}}
