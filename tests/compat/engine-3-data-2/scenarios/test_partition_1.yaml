# yaml-language-server: $schema=schema.json
title: A minority that misses two commands
about: |
  Five nodes, of which two are cut off. The leader still reaches a majority
  and goes on; the two hear nothing, and nothing changes there.

  When the network is whole again, one heartbeat is enough to find out what
  each of them lacks, and to bring it up to date.
tags: [reference, partition, recovery]
nodes: 5
profile: raftengine
timers: {mode: manual}
sending: held
sections:
  - title: Normal election
    prose: |
      N-1 campaigns. Three of five are a majority, so the vote is decided before
      all have answered.
    uses: [leader_election, leader_election/all_yes_votes, leader_election/all_yes_votes.with_pre_vote]
    steps:
      - campaign: N-1
      - drain
      - expect: {leaders: N-1, term: 1, log: [1]}
  - title: Run one command, normal sequence till leader commit, check follower's final state
    prose: |
      A command is committed, and the next heartbeat tells the followers so.
    uses: [state_machine_command, state_machine_command/all_in_sync]
    steps:
      - ask: {node: N-1, command: add x 1, hold: answer}
      - drain
      - heartbeat: N-1
      - send: {node: N-1, recorded: false}
      - handle: N-2
      - handle: N-3
      - handle: N-4
      - handle: N-5
      - answer
      - drain
      - expect: {answers: result x = 1, commit: 2}
  - title: Partitioning the network to isolate nodes 2 and 3
    prose: |
      N-2 and N-3 can reach each other, and nobody else.
    uses: [network_partition, network_partition/quorum_on_one_side]
    steps:
      - partition: [[N-1, N-4, N-5], [N-2, N-3]]
      - expect: {leaders: N-1, waiting: 0}
  - title: Running two commands, only nodes 1, 4 and 5 should participate
    prose: |
      Three of five store each command: it is committed. What is sent to the other
      side is lost.
    tests: [network_partition, state_machine_command/minimal_node_count]
    steps:
      - ask: {node: N-1, command: add x 1, hold: answer}
      - drain
      - heartbeat: N-1
      - send: {node: N-1, recorded: false}
      - handle: N-4
      - handle: N-5
      - answer
      - drain
      - ask: {node: N-1, command: add x 1, hold: answer}
      - drain
      - heartbeat: N-1
      - send: {node: N-1, recorded: false}
      - handle: N-4
      - handle: N-5
      - answer
      - drain
      - expect: {commit: {N-1: 4, N-2: 2, N-3: 2, N-4: 4, N-5: 4}}
  - title: Healing network, nodes 2 and 3 will now be reachable from leader node 1, sending heartbeats
    prose: |
      The heartbeat reaches all. N-4 and N-5, who lack nothing, answer first.
    uses: [network_partition, log_replication/heartbeat_only]
    steps:
      - heal
      - heartbeat: N-1
      - drain: {nodes: [N-1, N-4, N-5]}
      - expect: {commit: {N-2: 2, N-3: 2}, waiting: {N-2: 1, N-3: 1}}
  - title: Nodes 4 and 5 have processed heartbeats, now nodes 2 and 3 should do so
    prose: |
      The heartbeat stands at entry 4. N-2's log ends at entry 2, so it rejects it
      and says where it ends; the leader sends entries 3 and 4. Then the same with
      N-3.
    tests: [log_replication, log_replication/follower_recovery_catchup]
    steps:
      - drain: {nodes: [N-1, N-2]}
      - drain: {nodes: [N-1, N-3]}
      - expect: {log: [1, 1, 1, 1], commit: 4, stateMachine: {all: {x: 3}}, violations: none}
