# yaml-language-server: $schema=../schema.json
title: Why Raft needs a leader
summary: See what Raft is for.
description: |
  Raft keeps the same data on several computers, so that a service survives when one of them fails. This lesson shows
  the problem that Raft solves, and introduces nodes, leaders, logs and terms.
takeaway: Raft keeps several nodes in agreement by letting one leader per term put all commands in order.
tags: [basics, terms]
clients: 2
sections:
  - title: What Raft is for
    stage: cluster
    text: |
      A service that runs on one computer stops when that computer fails. Raft keeps the same data on several computers,
      called *nodes*, so the service survives. The hard part is *consensus*: the nodes must agree on every change.
      Systems such as etcd, which stores Kubernetes's data, rely on it.
    steps:
      - expect: {leaders: none, term: 0}
  - title: A cluster without a leader
    stage: cluster
    text: |
      Each circle is a node. These three have just started, and none of them is the leader yet. A client is about to
      send the command `set x 1` to N-2.
    tests: [clients need a leader]
    steps:
      - question:
          prompt: How will N-2 respond?
          choices:
            - incorrect: "Done: x is 1"
              explanation: Another client could tell N-3 to set x to 2 at the same moment, and then the nodes would disagree.
              outcome: {responses: result x = 1}
            - incorrect: Ask N-1, which has the lowest number
              explanation: Node numbers are only names. They play no part in choosing the leader.
              outcome: {responses: redirect N-1}
            - correct: Try again later
              explanation: N-2 accepts no commands and knows of no leader, so it tells the client to retry.
              outcome: {responses: retry}
      - request: {node: N-2, command: set x 1}
      - expect: {responses: retry, log: []}
  - title: The nodes hold an election
    stage: cluster
    text: |
      N-1 has won an election and wears the crown. It is the *leader* of *term* 1, and the others are its *followers*.
      Two clients are about to send `set x 1` and `set x 2` at once.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - expect: {leaders: N-1, leaderId: N-1, term: 1}
      - question:
          prompt: Which node decides the order?
          node: N-1
          outcome: {notes: {answer: appended}}
          explanation: The leader puts all commands in a single order, and the followers adopt that order.
          incorrect: That node is a follower. If each node chose its own order, x could be 1 on one node and 2 on another.
      - request: {node: N-1, client: C-1, command: set x 1}
      - request: {node: N-1, client: C-2, command: set x 2}
      - expect:
          log: {N-1: [1 no-op, 1 set x 1, 1 set x 2], N-2: [1 no-op]}
  - title: The leader replicates its log
    stage: cluster
    text: |
      N-1 has put both commands in its *log*, a numbered list of entries, after an empty first entry called a *no-op*.
      It now *replicates* the log to the followers. Every node applies the same commands in the same order, so x is 2
      everywhere.
    steps:
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 1 set x 2]
          stateMachine: {all: {x: 2}}
  - title: The leader fails
    stage: cluster
    text: |
      All three logs are identical, and each node shows its current term, 1. Any node can fail, including the leader.
      N-1 is about to crash, and N-2 will notice the silence.
    tests: [terms]
    steps:
      - question:
          prompt: In which term will N-2 be the leader?
          choices:
            - incorrect: Term 1, where N-1 stopped
              explanation: If a term could change leaders, two nodes could both claim term 1, and followers could not tell which to obey.
              outcome: {leaders: N-2, term: {N-2: 1}}
            - correct: Term 2
              explanation: Every election starts a new term with a higher number, so a higher term always means a more recent leader.
              outcome: {leaders: N-2, term: {N-2: 2}}
            - incorrect: None, until N-1 comes back
              explanation: Two of the three nodes can elect a leader, which is why a three-node cluster tolerates one failure.
              outcome: {never: {elected: some}}
      - crash: N-1
      - timeout: N-2
      - drain
      - expect: {leaders: N-2, term: {N-2: 2}}
  - title: The old leader returns
    stage: cluster
    text: |
      N-1 has restarted. It is still in term 1 and knows nothing about the election. N-2 has just sent each of the other
      nodes an AppendEntries message, which also serves as a *heartbeat*.
    tests: [terms]
    steps:
      - restart: N-1
      - heartbeat: N-2
      - expect: {leaders: N-2, term: {N-1: 1, N-2: 2, N-3: 2}}
      - question:
          prompt: Which message tells N-1 that there is a newer leader?
          message: {from: N-2, to: N-1}
          outcome: {leaderId: {N-1: N-2}}
          explanation: This message carries term 2. N-1 is still in term 1, so it adopts the higher term and follows N-2.
          incorrect: That message goes to N-3, which voted for N-2 and is already in term 2.
      - deliver: {from: N-2, to: N-1}
      - expect: {term: 2, leaderId: {N-1: N-2}}
  - title: The higher term wins
    stage: cluster
    text: |
      Every message between nodes carries its sender's term, so comparing two numbers was enough to settle which node
      leads. N-1 follows N-2 and catches up. The cluster has survived a crash without losing any data.
    steps:
      - drain
      - expect: {leaders: N-2, log: [1, 1, 1, 2], violations: none}
