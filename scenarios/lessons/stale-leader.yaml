# yaml-language-server: $schema=../schema.json
title: A stale leader
summary: A partition cuts off the leader.
description: |
  A network partition leaves the leader on the minority side. This lesson shows how quorums and terms prevent a split
  brain, in which both sides would commit conflicting commands, and how a rejoining node disrupts a healthy leader (§5.1).
takeaway: A stale leader carries on until it sees a higher term, but it cannot commit a command that arrives after its successor's election.
intro: false
tags: [partition, election, terms]
nodes: 5
clients: 2
rules: {maxEntries: 10}
steps:
  - timeout: N-1
  - drain
  - heartbeat: N-1
  - drain
sections:
  - title: Can there be two leaders?
    stage: cluster
    show: [quorums]
    text: |
      A term has at most one leader, and N-1 leads term 1. You control the timers and the network. A *partition* splits the
      nodes into groups that cannot reach each other, until you *heal* it.
    uses: [leader election, log replication]
    tests: [network partition, majority, terms]
    steps:
      - task:
          goal: Get two leaders at the same time, with nothing in flight. Then get back to one.
          conditions:
            - description: Two nodes lead at the same time, and nothing is in flight
              expect: {leaders: at least 2, pending: 0}
              when: once
              successMessage: Two leaders, in different terms. Winning takes a majority, but staying leader does not. Now get back to one.
            - description: Only one node leads
              expect: {leaders: one}
              successMessage: One leader gave up as soon as a message showed it a higher term.
          allowed: {partition: any, heal: any, timeout: any, heartbeat: any, drain: any}
          solution:
            - partition: [[N-1, N-2], [N-3, N-4, N-5]]
            - timeout: N-3
            - drain
            - heal
            - heartbeat: N-1
            - drain
          hints:
            - Becoming a leader takes a majority. Does staying one?
            - A leader carries on until a message shows it a higher term.
            - Hold an election among three nodes that cannot reach the leader. Afterward, a heartbeat has to cross between the two sides.
          mistakes:
            - expect: {leaders: none}
              until: 1
              text: The old leader heard about the new term, and gave up before any node had won it.
              steps:
                - timeout: N-3
                - drain
            - expect: {some: A, every: B, roles: {A: leader}, leaderId: {B: A}}
              until: 1
              text: Every node has heard about the new term, so no leader of an earlier term is left.
              steps:
                - timeout: N-5
                - drain
                - timeout: N-3
                - drain
            - expect: {roles: {some: candidate}, leaders: one, pending: 0}
              until: 1
              text: Only one node leads, and nothing is left in flight. A candidate needs three votes, even if some nodes are unreachable.
              steps:
                - partition: [[N-1, N-2, N-5], [N-3, N-4]]
                - timeout: N-4
                - drain
            - expect: {leaders: at least 2, notes: heartbeat-received}
              text: Heartbeats arrived, but no message has shown the older leader a higher term, so it carries on.
              steps:
                - partition: [[N-1, N-2], [N-3, N-4, N-5]]
                - timeout: N-3
                - drain
                - heartbeat: N-3
                - drain
      - expect: {leaders: N-3, term: {N-1: 2}}
  - title: The higher term wins
    stage: diagram
    text: |
      N-1 was a *stale leader*: it had been replaced but did not know it. A node rejects every request from an earlier
      term, so three nodes rejected its heartbeat. Their replies carried term 2, and N-1 *stepped down* to follower.
      Terms prevent *split brain*: two leaders making conflicting commits.
    highlight: [N-1]
    tests: [rejecting a stale leader, stepping down]
    steps:
      - expect: {roles: {N-1: follower, N-3: leader}}
  - title: A stale leader with a majority
    stage: cluster
    startOver:
      steps:
        - timeout: N-1
        - drain
        - heartbeat: N-1
        - drain
        - partition: [[N-1, N-2], [N-3, N-4, N-5]]
        - timeout: N-3
        - drain
        - partition: [[N-1, N-2, N-5], [N-3, N-4]]
        - request: {node: N-1, command: set x 1}
        - drain: {nodes: [N-2]}
        - drain: {nodes: [N-1]}
    show: [quorums]
    text: |
      N-3 leads term 2, with the votes of N-4 and N-5. The stale leader, N-1, can reach N-2 and N-5, so its side has three
      of the five nodes. It has sent them `set x 1`.
    highlight: [{node: N-1, index: 2}, N-3, N-5, {from: N-1, to: N-5}]
    tests: [network partition, majority, rejecting a stale leader]
    steps:
      - expect: {leaders: [N-1, N-3], log: {N-2: [1, 1 set x 1]}}
      - question:
          prompt: Can N-1 commit `set x 1`?
          choices:
            - incorrect: No, N-1 knows that it is stale
              explanation: No message has shown term 2 to N-1 yet, so it still acts as the leader and counts copies.
              outcome: none
            - correct: No, N-5 will reject it
              explanation: Any majority includes one of N-3's voters, which rejects term 1. N-1 will step down, unable to tell its client the outcome.
              outcome: {commit: {N-1: 1}, notes: {N-5: append-stale-term}}
            - incorrect: Yes, N-5 will store the third copy
              explanation: Two majorities always share a node. Consider which term that node is in, now that it has voted for N-3.
              outcome: {log: {N-5: [1, 1]}}
      - deliver: {from: N-1, to: N-5}
      - expect: {log: {N-5: [1, 2]}, responses: none}
  - title: A late acknowledgment
    stage: cluster
    startOver:
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 1}
        - drain: {nodes: [N-1, N-3]}
        - drop: {from: N-1, all: true}
        - partition: [[N-1, N-2], [N-3, N-4, N-5]]
        - request: {node: N-1, client: C-2, command: set x 2}
        - timeout: N-3
        - drain: {nodes: [N-4, N-5]}
        - drain: {nodes: [N-3]}
        - drop: {from: N-3, all: true} # A commit by N-3 would mark the answer in the logs.
        - heartbeat: N-1
        - drain: {nodes: [N-2]}
    text: |
      N-3 has won term 2, but N-1 still leads term 1. N-1 knows that N-3 stores entry 2. Only now does N-2's acknowledgment
      of entries 2 and 3 reach N-1.
    highlight: [{from: N-2, to: N-1}]
    steps:
      - expect: {leaders: [N-1, N-3], commit: {N-1: 1, N-3: 1}, matchIndex: {N-1: {N-3: 2}}, pending: 1}
      - question:
          prompt: What will N-1 commit?
          choices:
            - incorrect: Nothing, because it is stale
              explanation: N-1 acts only on what it knows, and this message from term 1 says nothing about term 2.
              outcome: {commit: {N-1: 1}}
            - correct: Its entry 2, but not its entry 3
              explanation: That is safe. A majority stored entry 2 in term 1, before the election, and the new leader has it too.
              outcome: {commit: {N-1: 2}, responses: result x = 1}
            - incorrect: Its entries 2 and 3
              explanation: Only two of the five nodes store `set x 2`. Once the partition heals, N-3's no-op will replace it.
              outcome: {commit: {N-1: 3}}
      - deliver: {from: N-2, to: N-1}
      - expect: {commit: {N-1: 2}, log: {N-3: [1, 1 set x 1, 2]}, violations: none}
  - title: A follower comes back
    stage: cluster
    startOver:
      nodes: 3
      steps:
        - timeout: N-1
        - drain
        - heartbeat: N-1
        - drain
        - isolate: N-3
    text: |
      N-3 was cut off, timed out, and has reconnected in term 2. N-1 and N-2 are a healthy majority in term 1. N-1's
      heartbeat is about to reach N-3.
    highlight: [{from: N-1, to: N-3}]
    tests: [disruption by a higher term]
    steps:
      - timeout: N-3
      - rejoin: N-3
      - heartbeat: {node: N-1, to: N-3}
      - expect: {leaders: N-1, term: {N-1: 1, N-3: 2}}
      - question:
          prompt: Will N-1 lose its leadership?
          choices:
            - incorrect: No, it has a majority
              explanation: N-3's reply will carry term 2, and N-1 cannot tell whether that term already has a leader.
              outcome: {leaders: N-1}
            - incorrect: Yes, N-3 takes over with its higher term
              explanation: A high term is not a win. N-3 has only its own vote.
              outcome: {leaders: N-3}
            - correct: Yes, and no node will lead
              explanation: Any higher term deposes a leader, so clients wait for an election. With *pre-vote*, N-3 would first have asked whether it could win.
              outcome: {leaders: none}
      - drain
      - expect: {leaders: none, term: {N-1: 2}, violations: none}
