# yaml-language-server: $schema=../schema.json
title: Why Raft needs a leader
description: |
  Three computers, called *nodes*, store the same data so that the service survives if one of them fails. But what
  if two clients send conflicting commands at the same moment? The nodes must agree on which command comes first.
  This is the consensus problem.

  In Raft, the **leader** decides the order. Because a leader can fail too, each election starts a numbered
  **term**, which lets the nodes tell a new leader from an old one.
tags: [basics, terms]
clients: 2
sections:
  - title: A cluster without a leader
    text: |
      Three nodes have just started, and there is no leader yet. A client wants to store `x = 1` and sends its
      request to N-2.
    tests: [clients need a leader]
    steps:
      - question:
          prompt: How will N-2 respond to the client?
          choices:
            - incorrect: "Done: x is 1"
              explanation: At the same moment, another client could tell N-3 to set x to 2. The nodes would then disagree, with no way to decide which value is correct.
              outcome: {responses: result x = 1}
            - incorrect: Ask N-1, because it has the lowest number
              explanation: Node numbers are only names. They play no part in choosing the leader.
              outcome: {responses: redirect N-1}
            - correct: Try again later
              explanation: Only the leader accepts commands. N-2 does not know of a leader, so it tells the client to retry.
              outcome: {responses: retry}
      - request: {node: N-2, command: set x 1}
      - expect: {responses: retry, log: []}
  - title: N-1 is elected
    text: |
      N-1 asks the other nodes for their votes and wins the election. The next lesson explains how elections work.
      For now, it is enough to know that N-1 is the leader and the other nodes are its *followers*.

      N-1 is the leader of *term* 1. Raft divides time into numbered terms, and each term has at most one leader.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - expect: {leaders: N-1, leaderId: N-1, term: 1}
      - question:
          prompt: "Two clients send commands at the same moment: one wants `x = 1` and the other wants `x = 2`. Which node decides the order?"
          node: N-1
          outcome: {notes: {answer: appended}}
          explanation: The leader puts all commands in a single order, and the followers adopt that order.
          incorrect: That node is a follower. If each node chose its own order, x could end up as 1 on one node and 2 on another.
  - title: The leader orders the commands
    text: |
      N-1 appends both commands to its *log*, a numbered list of entries. (The first entry is a *no-op*, an empty
      entry that every new leader appends.)

      The leader then *replicates* its log to the followers. Every node applies the same commands in the same order,
      so every node ends up with the same value of x.
    uses: [log replication]
    steps:
      - request: {node: N-1, client: C-1, command: set x 1}
      - request: {node: N-1, client: C-2, command: set x 2}
      - expect:
          log: {N-1: [1 no-op, 1 set x 1, 1 set x 2], N-2: [1 no-op]}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 1 set x 2]
          stateMachine: {all: {x: 2}}
      - question:
          prompt: Next, N-1 crashes and N-2 is elected to replace it. In which term will N-2 be the leader?
          choices:
            - incorrect: Term 1, continuing where N-1 stopped
              explanation: A term never passes from one leader to another. If it did, two nodes could both claim to lead term 1, and followers could not tell which to obey.
              outcome: {leaders: N-2, term: {N-2: 1}}
            - correct: Term 2
              explanation: Every election starts a new term with a higher number, so a higher term always means a more recent leader.
              outcome: {leaders: N-2, term: {N-2: 2}}
            - incorrect: None, because the cluster must wait for N-1
              explanation: There is no need to wait. Two of the three nodes can elect a leader, which is why a three-node cluster tolerates one failure.
              outcome: {never: {elected: some}}
  - title: A new leader takes over
    text: |
      N-2 stops hearing from N-1 and starts an election for term 2. N-3 votes for it. No data is lost, because both
      nodes have the whole log.

      Then N-1 restarts. It is still in term 1 and knows nothing about the election. N-2 sends a short message,
      called a *heartbeat*, to each of the other nodes. Like every message between nodes, it carries the sender's
      term.
    tests: [terms]
    steps:
      - crash: N-1
      - timeout: N-2
      - drain
      - restart: N-1
      - heartbeat: N-2
      - expect: {leaders: N-2, term: {N-1: 1, N-2: 2, N-3: 2}}
      - question:
          prompt: Which message tells N-1 that there is a newer leader?
          message: {from: N-2, to: N-1}
          outcome: {leaderId: {N-1: N-2}}
          explanation: This heartbeat carries term 2. N-1 is still in term 1, so it will adopt the higher term and follow N-2.
          incorrect: That message goes to N-3, which voted for N-2 and is already in term 2.
  - title: The higher term wins
    text: |
      N-1 receives the heartbeat, moves to term 2 and follows N-2. Comparing two term numbers was enough to settle
      which node is the leader.
    tests: [terms]
    steps:
      - deliver: {from: N-2, to: N-1}
      - expect: {term: 2, leaderId: {N-1: N-2}}
      - drain
      - expect: {leaders: N-2, log: [1, 1, 1, 2], violations: none}
