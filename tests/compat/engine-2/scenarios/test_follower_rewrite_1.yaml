title: A log that has to be rewritten
about: |
  A leader is cut off and goes on taking commands. No majority ever stores
  them. Meanwhile the others elect a new leader, which writes other entries at
  the same places.

  When the old leader is back, its entries have to go. The new leader looks for
  the place up to which both logs agree, and the follower's log is written anew
  from there (§5.3).
tags: [reference, logs, recovery]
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
      - expect: { leaders: N-1, log: [1] }
  - title: Node 1 is leader, blocking network traffic to it like a partition and sending two commands
    prose: |
      Nothing gets through to N-1 or from it. It takes two commands in, and both
      clients give up waiting.
    uses: [network_partition, network_partition/leader_isolation, state_machine_command]
    steps:
      - isolate: { node: N-1, recorded: false }
      - ask: { node: N-1, command: add x 1 }
      - send: { node: N-1, recorded: false }
      - forget
      - ask: { node: N-1, command: add x 1 }
      - forget
      - expect: { log: { N-1: [1, 1, 1], N-2: [1], N-3: [1] }, answers: none }
  - title: Starting election at node 2, which it will win
    prose: |
      N-2 and N-3 are a majority. The no-op of term 2 is their entry 2, where
      N-1 has a command of term 1.
    uses: [leader_election, leader_election/partition_recovery]
    steps:
      - campaign: N-2
      - drain
      - expect: { leaders: [N-1, N-2], term: { N-1: 1, N-2: 2, N-3: 2 }, log: { N-2: [1, 2] } }
  - title: Demoting old leader to follower but not reconnecting it yet, running one command at new leader
    prose: |
      N-1 is made to step down by hand. A command at N-2 is committed with N-3.
    uses: [state_machine_command, state_machine_command/minimal_node_count]
    steps:
      - stepDown: N-1
      - ask: { node: N-2, command: add x 1, hold: answer }
      - drain
      - heartbeat: N-2
      - send: { node: N-2, recorded: false }
      - handle: N-3
      - answer
      - drain
      - expect: { leaders: N-2, answers: result x = 1, log: { N-1: [1, 1, 1], N-2: [1, 2, 2] } }
  - title: Reconnecting old leader as follower, now it should have log records that have to be purged, sending heartbeats
    prose: |
      N-1 rejects the heartbeat: its entry 3 is of another term. Asked about
      entry 2 it finds another term there too, and deletes both. Then it gets
      the new entries, one after the other.
    tests: [log_replication, log_replication/follower_overwrite]
    steps:
      - rejoin: { node: N-1, recorded: false }
      - heartbeat: N-2
      - bounce
      - expect: { log: [1, 2, 2], commit: 3, violations: none }
