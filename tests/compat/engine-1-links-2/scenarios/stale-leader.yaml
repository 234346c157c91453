title: A leader that does not know it
about: |
  The network falls apart, and the leader is on the smaller side. It cannot
  know that the others have elected someone else: for a while there are two
  leaders. Their *terms* differ, and only one of them has a majority. So the
  old one can promise anything and keep nothing.
tags: [partition, election]
nodes: 5
sections:
  - title: Five nodes, one leader
    prose: |
      N-1 leads, and all five agree on `x = 1`.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          commit: 2
          stateMachine: { all: { x: 1 } }
  - title: The network falls apart
    prose: |
      N-1 and N-2 are cut off from the other three. N-1 still leads N-2. A
      client that can only reach this side asks for `set x 2`. N-2 stores it,
      but two of five are no majority: the entry is not committed and the
      client gets no answer.
    tests: [minority]
    steps:
      - partition: [[N-1, N-2], [N-3, N-4, N-5]]
      - ask: { node: N-1, command: set x 2 }
      - drain
      - expect:
          log: { N-1: [1, 1, 1], N-2: [1, 1, 1] }
          commit: 2
          answers: none
  - title: Two leaders
    prose: |
      On the larger side nobody hears the leader any more. N-3 stands for
      election and wins with three of five votes, in term 2. It commits a
      command at once. Two nodes now take themselves for leader, but in
      different terms: that breaks no rule.
    tests: [majority, terms]
    steps:
      - timeout: N-3
      - drain
      - ask: { node: N-3, command: set x 3 }
      - drain
      - expect:
          leaders: [N-1, N-3]
          term: { N-1: 1, N-2: 1, N-3: 2, N-4: 2, N-5: 2 }
          answers: result x = 3
          commit: { N-1: 2, N-2: 2, N-3: 4 }
  - title: The old leader speaks up
    prose: |
      The network is whole again. N-1 sends its heartbeat as if nothing had
      happened. The others reject it, for its term is over (§5.1), and their
      answers name the later term. N-1 steps down. N-2 has not heard of the new
      term yet; nobody of term 2 has spoken to it.
    tests: [stale term, step down]
    steps:
      - heal
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-3
          roles: { N-1: follower }
          term: { N-1: 2, N-2: 1 }
  - title: One log again
    prose: |
      The leader of term 2 finds that the logs of N-1 and N-2 differ from its
      own, steps back to where they agree, and replaces the rest. The entry
      `set x 2` was never committed, so it may go.
    tests: [log repair]
    steps:
      - heartbeat: N-3
      - drain
      - heartbeat: N-3
      - drain
      - expect:
          log: [1 start, 1 set x 1, 2 start, 2 set x 3]
          commit: 4
          stateMachine: { all: { x: 3 } }
          violations: none
