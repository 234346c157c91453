title: Two leaders, and messages that are lost
about: |
  A leader is cut off, and the others elect a new one. For a while two nodes
  take themselves for leader: the old one in term 1, the new one in term 2.

  Here the partition is of the usual kind: what was sent to the old leader or
  by it is lost. When it is reachable again, nothing tells it what it missed
  until the new leader speaks. Then its log is repaired from the place where
  the two agree.

  The companion `test_command_2_leaders_2` plays the same with the messages
  held back and delivered late. Both end alike.
tags: [reference, partition, leaders]
nodes: 3
profile: raftengine
timers: { mode: manual }
sending: held
sections:
  - title: Normal election
    prose: |
      N-1 campaigns, wins the pre-vote, then the vote, and commits its no-op.
    uses: [leader_election, leader_election/all_yes_votes, leader_election/all_yes_votes.with_pre_vote]
    steps:
      - campaign: N-1
      - drain
      - expect:
          leaders: N-1
          term: 1
          log: [1 start]
          commit: { N-1: 1, N-2: 0, N-3: 0 }
  - title: Running command normally
    prose: |
      One command goes to all nodes and is committed everywhere. The followers'
      answers to the last heartbeat are still in their outboxes when the
      section ends: they will leave later, under another leader.
    uses: [state_machine_command, state_machine_command/all_in_sync]
    steps:
      - ask: { node: N-1, command: add x 1, hold: answer }
      - drain
      - heartbeat: N-1
      - send: { node: N-1, recorded: false }
      - handle: N-2
      - handle: N-3
      - answer
      - expect:
          answers: result x = 1
          commit: 2
          stateMachine: { all: { x: 1 } }
          waiting: { N-2: 1, N-3: 1 }
  - title: Simulating network/speed problems for leader and starting election at node 2
    prose: |
      N-1 becomes unreachable. It does not know that, and stays leader of
      term 1. N-2 campaigns and wins with the vote of N-3. A client asks the
      new leader, and gets its answer from a majority of two.

      Whatever is sent to or from N-1 waits.
    uses: [network_partition, network_partition/leader_isolation, leader_election, leader_election/partition_recovery]
    steps:
      - isolate: { node: N-1, mode: hold, recorded: false }
      - campaign: N-2
      - drain
      - expect:
          leaders: [N-1, N-2]
          term: { N-1: 1, N-2: 2, N-3: 2 }
      - ask: { node: N-2, command: add x 1, hold: answer }
      - drain
      - heartbeat: N-2
      - send: { node: N-2, recorded: false }
      - handle: N-3
      - answer
      - expect:
          answers: result x = 2
          log: { N-1: [1, 1], N-2: [1, 1, 2, 2], N-3: [1, 1, 2, 2] }
          commit: { N-1: 2, N-2: 4, N-3: 4 }
  - title: Letting old leader rejoin network and discarding all lost messages
    prose: |
      The network is whole again, but everything that waited is gone. What is
      left are answers to the first leader that had not been sent yet: they
      reach it now and tell it nothing new. So both leaders stay in office, and
      neither knows of the other. Only one of them can still commit anything.
    tests: [network_partition, network_partition/discarded_messages]
    steps:
      - rejoin: { node: N-1, mode: discard, recorded: false }
      - bounce
      - expect:
          leaders: [N-1, N-2]
          term: { N-1: 1, N-2: 2, N-3: 2 }
          log: { N-1: [1, 1], N-2: [1, 1, 2, 2], N-3: [1, 1, 2, 2] }
          waiting: 0
  - title: New leader sending heartbeats
    prose: |
      The heartbeat of term 2 makes the old leader a follower. It rejects it,
      for its log ends at entry 2, and says so; the new leader sends the two
      entries that it lacks.
    tests: [log_replication, log_replication/follower_recovery_catchup]
    steps:
      - heartbeat: N-2
      - bounce
      - expect:
          leaders: N-2
          follows: N-2
          log: [1 start, 1 add x 1, 2 start, 2 add x 1]
          commit: 4
          stateMachine: { all: { x: 2 } }
          waiting: 0
          violations: none
