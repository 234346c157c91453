# yaml-language-server: $schema=../schema.json
title: Leaders and majorities
summary: Keep working when nodes crash.
description: |
  Five nodes keep copies of one log. This lesson shows which node puts the commands in order, how a client finds that
  node, how many crashes the service survives, and how many nodes to run in how many data centers (§2, §8).
takeaway: The leader puts new commands in order, and reports success only after a majority of all nodes, running or not, has stored them.
intro: false
tags: [basics, replication, clients]
nodes: 5
rules: {leaderNoOp: false}
hide: [terms, timers, commits]
steps:
  - timeout: N-1
  - drain
sections:
  - title: Five nodes, one leader
    stage: cluster
    text: |
      These five nodes form a *cluster*. Getting them to agree on one log is called *consensus*. N-1, with the crown, is the *leader*
      (unit 2 explains why), and the others are *followers*. A client has sent `set x 1` to N-2.
    highlight: [N-2]
    tests: [redirect]
    steps:
      - request: {node: N-2, command: set x 1, hold: request}
      - expect: {leaders: N-1, leaderId: N-1, log: []}
      - question:
          prompt: What will N-2 do?
          choices:
            - incorrect: Add the command to its own log
              explanation: Another client could give N-3 a different command for index 1. The logs would disagree, and so would x.
              outcome: {log: {N-2: [1 set x 1]}}
            - correct: Tell the client to ask N-1
              explanation: N-2 *redirects* the client. Only the leader gives commands their indexes, so there is only one order.
              outcome: {responses: redirect N-1}
            - incorrect: Set x to 1 without using its log
              explanation: Then x would be 1 on N-2 alone, and no log would record why.
              outcome: {stateMachine: {N-2: {x: 1}}}
      - deliver: {from: C-1}
      - expect: {responses: redirect N-1, log: []}
  - title: How many crashes?
    stage: cluster
    text: |
      The client has asked N-1 instead. N-1 has sent entry #1 to its followers in *AppendEntries* messages. Each will
      store the entry and *acknowledge* it.
    highlight: [{node: N-1, index: 1}]
    tests: [majority]
    steps:
      - request: {node: N-1, command: set x 1}
      - expect: {log: {N-1: [1 set x 1], N-2: []}, pending: 4}
      - task:
          goal: Get the client its response while as many nodes as possible are down.
          conditions:
            - description: The client gets its response while as many nodes as possible are down
              expect: {some: [A, B], roles: {A: down, B: down}, notes: {N-1: responded}}
              when: once
              successMessage: Three copies were enough, counting N-1's own. Three of five is a *majority*, more than half of the nodes.
          allowed: {crash: any, drain: any}
          solution:
            - crash: N-4
            - crash: N-5
            - drain
          hints:
            - N-1 does not wait for every follower. How few copies will it accept?
            - N-1 needs copies on more than half of the five nodes, and it counts its own.
            - Leave N-1 and two followers running before the messages arrive.
          mistakes:
            - expect: {roles: {N-1: down}, responses: none}
              text: The client is waiting for N-1, and a crashed node never responds.
              steps:
                - crash: N-1
            - expect: {some: [A, B, C], roles: {N-1: leader, A: down, B: down, C: down}, pending: 0, responses: none}
              text: Every running node has the entry, but N-1 is still waiting. It needs more than half of all five nodes, running or not.
              steps:
                - crash: N-3
                - crash: N-4
                - crash: N-5
                - drain
            - expect: {responses: result x = 1}
              text: The client has its response, but N-1 could have given it with more nodes down.
              steps:
                - crash: N-5
                - drain
      - expect: {responses: result x = 1, roles: {N-1: leader, N-4: down, N-5: down}}
  - title: One crash too many
    stage: cluster
    show: [quorums]
    text: |
      A leader reports success only after a *majority* stores the entry, so that losing one node cannot erase it. Now N-3
      has crashed too, and only N-1 and N-2 store `set x 2`.
    highlight: [{node: N-1, index: 2}]
    tests: [majority]
    steps:
      - crash: N-3
      - request: {node: N-1, command: set x 2}
      - drain: {nodes: [N-2, N-3, N-4, N-5]}
      - question:
          prompt: What will N-1 tell the client?
          choices:
            - incorrect: Success, as every running node has it
              explanation: To N-1, crashed and unreachable nodes look alike. If each side of a broken network counted only itself, both would go on.
              outcome: {responses: result x = 2}
            - correct: Nothing yet
              explanation: N-1 waits for a third copy. Any two majorities of all five nodes share a node, so two groups cannot act separately.
              outcome: {responses: none, log: {N-1: [1, 1]}}
            - incorrect: That the command has failed
              explanation: A follower may return and store the entry, so N-1 cannot say that the command has failed.
              outcome: {responses: retry}
      - deliver: {from: N-2, to: N-1}
      - expect: {responses: none, stateMachine: {N-1: {x: 1}}}
  - title: Where to run the nodes
    stage: cluster
    show: [quorums]
    text: |
      Without a majority, Raft keeps its *safety* (no wrong answers) but loses its *liveness* (progress). Suppose that the
      three crashed nodes share a data center, and N-1 and N-2 share another.
    highlight: [{node: N-1, index: 2}, N-3, N-4, N-5]
    tests: [majority]
    steps:
      - question:
          prompt: Which layout survives the loss of any one data center?
          outcome: none
          choices:
            - incorrect: Two centers, with 3 and 2 nodes
              explanation: That is this layout. Wherever the leader is, losing the larger data center leaves two of five.
            - incorrect: Two centers, with 3 nodes in each
              explanation: Losing either data center would leave three of six nodes, and half is not a majority.
            - correct: Three centers, with 2, 2 and 1 nodes
              explanation: One of two centers has at least half of the nodes, so its loss stops the cluster. N-3 would have survived in a third center.
      - restart: N-3
      - heartbeat: N-1
      - drain
      - expect: {responses: result x = 2, roles: {N-4: down, N-5: down}}
  - title: How many nodes to run
    stage: cluster
    startOver:
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 1}
    show: [quorums]
    text: |
      Five nodes tolerate two crashes, and 2f + 1 tolerate f. Raft assumes that nodes never lie (no *Byzantine* faults).
      Here, N-1 has sent an entry to four followers, and needs two acknowledgments.
    highlight: [{node: N-1, index: 1}]
    tests: [majority]
    steps:
      - question:
          prompt: What would a sixth node add?
          outcome: none
          choices:
            - incorrect: Tolerance for a third crash
              explanation: A majority of six is four, so six nodes also tolerate only two crashes. That is why clusters usually have three or five.
            - incorrect: Speed, as the nodes share the work
              explanation: Every command goes through the one leader, and every node stores every entry.
            - correct: Only more work for the leader
              explanation: N-1 would send five messages and wait for three replies. More nodes are not faster, and an even number tolerates no extra crash.
      - drain
      - expect: {responses: result x = 1, violations: none}
