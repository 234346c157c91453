title: A deposed leader that is asked
about: |
  A leader is cut off, and the others elect a new one without its noticing.
  Then it can be reached again, and a client asks it for something.

  The old leader takes the command in, because it knows no better. The first
  server that it tells answers with a later term: now it knows. It steps down,
  and tells the client to ask somebody else.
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
      - expect: { leaders: N-1, term: 1, commit: { N-1: 1, N-2: 0, N-3: 0 } }
  - title: Running command normally
    prose: |
      One command is committed everywhere. The replies to the last heartbeat are
      still in the followers' outboxes when the section ends.
    uses: [state_machine_command, state_machine_command/all_in_sync]
    steps:
      - ask: { node: N-1, command: add x 1, hold: answer }
      - drain
      - heartbeat: N-1
      - send: { node: N-1, recorded: false }
      - handle: N-2
      - handle: N-3
      - answer
      - expect: { answers: result x = 1, commit: 2 }
  - title: Simulating network/speed problems for leader and starting election at node 2
    prose: |
      Nothing reaches N-1 any more, and N-2 stands for election. With N-3 it has
      a majority, and two nodes take themselves for leader.
    uses: [network_partition, network_partition/leader_isolation, leader_election]
    steps:
      - isolate: { node: N-1, recorded: false }
      - campaign: N-2
      - drain
      - expect: { leaders: [N-1, N-2], term: { N-1: 1, N-2: 2, N-3: 2 } }
  - title: Trying to run command at leader that is no longer connected
    prose: |
      N-1 can be reached again. It appends the command to its log and sends it on,
      and both others reject it: they are in term 2. The first rejection makes N-1
      a follower, and it tells the client to retry. What it had sent before
      arrives all the same, and changes nothing.
    tests: [state_machine_command, state_machine_command/retry_during_election]
    steps:
      - rejoin: { node: N-1, recorded: false }
      - ask: { node: N-1, command: add x 1, hold: answer }
      - bounce
      - answer
      - expect:
          leaders: N-2
          term: 2
          log: { N-1: [1, 1, 1], N-2: [1, 1, 2], N-3: [1, 1, 2] }
          answers: retry
          violations: none
