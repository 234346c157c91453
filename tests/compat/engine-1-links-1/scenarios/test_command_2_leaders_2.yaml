title: Two leaders, and messages that arrive late
about: |
  A leader is cut off, and the others elect a new one. For a while two nodes
  take themselves for leader: the old one in term 1, the new one in term 2.

  Here nothing that was sent is lost. The messages from and to the old leader
  wait on the network and arrive, all of them, once it is reachable again:
  votes for an election long over, entries that it lacks, an append of its
  own. Raft was made to sort that out. Terms tell which messages are stale,
  and the old leader ends up with the new leader's log.

  The companion `test_command_2_leaders_1` plays the same with the held
  messages discarded. Both end alike.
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
          store: { all: { x: 1 } }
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
  - title: Letting old leader rejoin network and delivering all lost messages
    prose: |
      The network is whole again and everything that waited arrives, in the
      order in which it was sent. The first message of term 2 makes the old
      leader step down. Old answers are ignored; entries are stored once, even
      those that arrive twice.
    tests: [network_partition, network_partition/delayed_message_delivery]
    steps:
      - rejoin: { node: N-1, mode: deliver, recorded: false }
      - bounce
      - expect:
          leaders: N-2
          term: 2
          log: [1, 1, 2, 2]
          commit: 4
  - title: New leader sending heartbeats
    prose: |
      One more heartbeat finds everybody in step: both followers accept it
      with nothing left to send.
    uses: [log_replication, log_replication/heartbeat_only]
    steps:
      - heartbeat: N-2
      - bounce
      - expect:
          follows: N-2
          log: [1 start, 1 add x 1, 2 start, 2 add x 1]
          commit: 4
          store: { all: { x: 2 } }
          waiting: 0
          violations: none
