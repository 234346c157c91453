# yaml-language-server: $schema=../schema.json
title: A leader that does not know it
about: |
  The network falls apart, and the leader is on the smaller side. It cannot
  know what the others do. Can there be two leaders then? And if so, whom
  should a client believe?
tags: [partition, election]
nodes: 5
sections:
  - title: Five nodes, one leader
    prose: |
      N-1 leads, and all five follow it. The log has one entry, the no-op of
      term 1.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - expect:
          leaders: N-1
          follows: N-1
          log: [1 no-op]
  - title: The network falls apart
    prose: |
      N-1 and N-2 are cut off from the other three. N-1 still leads N-2. A
      client that can only reach this side asks for `set x 2`.
    tests: [minority]
    steps:
      - partition: [[N-1, N-2], [N-3, N-4, N-5]]
      - ask: {node: N-1, command: set x 2}
      - question:
          words: N-1 can reach one other node. Will `set x 2` be committed?
          choices:
            - wrong: "Yes: both nodes that are left store it"
              why: A majority is counted of all five nodes, not of those that can be reached. Else each side could decide alone.
            - right: "No: two of five are too few"
              why: A majority of five is three. As long as the network is cut, N-1 has only itself and N-2.
            - wrong: "Yes: N-1 is still the leader"
              why: A leader cannot commit alone. It needs a majority for every entry.
      - drain
      - expect:
          log: {N-1: [1, 1 set x 2], N-2: [1, 1 set x 2]}
          commit: {N-1: 1}
          answers: none
      - question:
          words: On the other side N-3 hears nothing from N-1 any more, and stands for election. Can it win, while N-1 still leads?
          choices:
            - wrong: "No: there can be only one leader"
              why: Only one in each term. N-3 asks for votes in term 2, and N-1 leads term 1.
            - wrong: "No: N-1 has to step down first"
              why: Then nobody could ever replace a leader that is lost. The others cannot tell whether N-1 is cut off or dead.
            - right: "Yes: it can get three of five votes"
              why: N-3, N-4 and N-5 are a majority. They do not need N-1, and they need not ask it.
  - title: On the larger side
    prose: |
      N-3 wins term 2. Two nodes now take themselves for leader, but in
      different terms: that breaks no rule.
    tests: [majority, terms]
    steps:
      - timeout: N-3
      - drain
      - expect:
          leaders: [N-1, N-3]
          term: {N-1: 1, N-2: 1, N-3: 2, N-4: 2, N-5: 2}
      - question:
          words: Two leaders, two truths? Which of the nodes can still commit a command?
          node: N-3
          why: It leads, and it reaches three of five nodes. Only one side can have a majority, so there is only one truth.
          wrong:
            N-1: It can take commands, but it reaches only two of five nodes. It can promise nothing.
            others: It follows. Only a leader commits commands.
      - ask: {node: N-3, command: set x 3}
      - drain
      - expect:
          answers: result x = 3
          commit: {N-1: 1, N-3: 3}
  - title: The old leader speaks up
    prose: |
      The network is whole again. N-1 knows nothing of all this. It sends its
      heartbeat of term 1, and N-3 reads it first. N-3 rejects it, for term 1 is
      over (§5.1).
    tests: [stale term, step down]
    steps:
      - heal
      - heartbeat: N-1
      - deliver: {from: N-1, to: N-3}
      - expect: {leaders: [N-1, N-3], notes: {N-3: append-stale}}
      - question:
          words: N-1 still takes itself for the leader. Which message will change that?
          message: {from: N-3, to: N-1}
          why: The rejection names term 2. N-1 sees that its own term is over, and becomes a follower.
          wrong: That one is a heartbeat of N-1 itself, on its way to another node. It tells N-1 nothing.
      - deliver: {from: N-3, to: N-1}
      - expect:
          leaders: N-3
          roles: {N-1: follower}
          term: {N-1: 2, N-2: 1}
  - title: One log again
    prose: |
      The leader of term 2 finds that the logs of N-1 and N-2 differ from its
      own, steps back to where they agree, and replaces the rest. The entry
      `set x 2` was never committed, so it may go.
    tests: [log repair]
    steps:
      - drain
      - heartbeat: N-3
      - drain
      - expect:
          log: [1 no-op, 2 no-op, 2 set x 3]
          commit: 3
          stateMachine: {all: {x: 3}}
          violations: none
