title: One command, a redirect, a retry and a recovery
about: |
  The life of a command, looked at closely. Three nodes elect a leader, and a
  client's first command goes all the way: into the leader's log, to the
  followers, back as acknowledgements, and out as an answer.

  Then come the requests that no leader receives. A follower *redirects* the
  client to the leader. A node in the middle of an election knows no leader and
  asks the client to *retry*.

  In the end a follower crashes. Two of three nodes are a majority, so commands
  go on without it; when it returns, the leader brings its log up to date.

  Timers are off. Every campaign and every heartbeat is a step of the script,
  and messages move only when a step moves them.
tags: [reference, commands, recovery]
nodes: 3
profile: raftengine
timers: { mode: manual }
sending: held
sections:
  - title: Normal election
    prose: |
      N-3 campaigns. It first asks whether it *could* win (the pre-vote), then
      enters term 1 and asks for real votes. All nodes agree. As its first act
      in office the new leader appends an entry of its own term, a no-op, and
      replicates it. When a majority stores that entry it is committed.
    uses: [leader_election, leader_election/all_yes_votes, leader_election/all_yes_votes.with_pre_vote]
    steps:
      - campaign: N-3
      - drain
      - expect:
          leaders: N-3
          term: 1
          vote: { N-1: N-3, N-2: N-3, N-3: none }
          log: [1 start]
          commit: { N-1: 0, N-2: 0, N-3: 1 }
  - title: Run one command, normal sequence till leader commit
    prose: |
      A client asks the leader to add 1 to `x`. The leader appends the command
      and sends it to both followers. It commits with the first
      acknowledgement: with its own copy that makes two of three.

      The followers store the entry but do not know yet that it is committed.
      Nothing is sent just to tell them. The request that brought the entry did
      say that entry 1 is committed, but in this dialect a follower moves its
      commit index only when that covers everything the request holds.
    uses:
      [state_machine_command, state_machine_command/all_in_sync, log_replication, log_replication/normal_replication]
    steps:
      - ask: { node: N-3, command: add x 1, hold: answer }
      - bounce
      - expect:
          log: [1 start, 1 add x 1]
          commit: { N-1: 0, N-2: 0, N-3: 2 }
          stateMachine: { N-1: {}, N-2: {}, N-3: { x: 1 } }
      - answer
      - expect: { answers: result x = 1 }
  - title: Finish command by notifying followers of commit with heartbeat
    prose: |
      The leader's next heartbeat carries its commit index. On hearing it the
      followers commit the command too and apply it to their own copy of the
      state machine. Now all three stores agree.
    uses: [log_replication, log_replication/heartbeat_only]
    steps:
      - heartbeat: N-3
      - send: N-3
      - handle: N-1
      - handle: N-2
      - send: { node: N-1, recorded: false }
      - send: { node: N-2, recorded: false }
      - expect:
          commit: 2
          stateMachine: { all: { x: 1 } }
  - title: Trying to run command at follower, looking for redirect
    prose: |
      N-1 follows N-3 and knows it. A client that asks N-1 is told at once
      where the leader is. The command enters no log.
    tests: [state_machine_command, state_machine_command/request_redirect]
    steps:
      - ask: { node: N-1, command: add x 1 }
      - expect:
          answers: redirect N-3
          log: [1 start, 1 add x 1]
  - title: Pushing one follower to candidate, then trying command to it, looking for retry
    prose: |
      N-1 starts an election, but nobody hears of it: its pre-vote requests
      stay in its outbox. Between two leaders it can name none, so it asks the
      client to come back later.
    tests: [state_machine_command, state_machine_command/retry_during_election]
    steps:
      - campaign: N-1
      - ask: { node: N-1, command: add x 1 }
      - expect:
          roles: { N-1: candidate, N-2: follower, N-3: leader }
          follows: { N-1: none }
          answers: retry
  - title: Pushing Leader to send heartbeats, after forcing candidate's term back down
    prose: |
      An intervention from outside the protocol: the term of N-1 is set by hand
      and its queues are emptied, so that its election is as if it had never
      been. A heartbeat then makes it a follower again.
    steps:
      - edit: { node: N-1, term: 1, clear: both }
      - heartbeat: N-3
      - bounce
      - expect:
          roles: { N-1: follower, N-2: follower, N-3: leader }
          follows: N-3
          term: 1
          commit: 2
          waiting: 0
  - title: Crashing one follower, then running command to ensure it works with only one follower
    prose: |
      N-1 crashes. The leader and N-2 are still a majority: two commands are
      committed and answered. What is sent to N-1 in the meantime is lost.
    tests: [state_machine_command, state_machine_command/minimal_node_count]
    steps:
      - crash: N-1
      - ask: { node: N-3, command: add x 1, hold: answer }
      - drain
      - heartbeat: N-3
      - send: { node: N-3, recorded: false }
      - handle: N-2
      - answer
      - ask: { node: N-3, command: add x 1, hold: answer }
      - drain
      - answer
      - heartbeat: N-3
      - send: { node: N-3, recorded: false }
      - drain
      - heartbeat: N-3
      - drain
      - expect:
          roles: { N-1: down, N-2: follower, N-3: leader }
          answers: [result x = 2, result x = 3]
          log: { N-1: [1, 1], N-2: [1, 1, 1, 1], N-3: [1, 1, 1, 1] }
          commit: { N-2: 4, N-3: 4 }
          stateMachine: { N-2: { x: 3 }, N-3: { x: 3 } }
  - title: Recovering follower, then pushing heartbeat to get it to catch up
    prose: |
      N-1 restarts from its disk. Its log still ends at entry 2, so it rejects
      the next heartbeat, which stands at entry 4. The leader steps back to
      where the logs agree and sends what is missing, one entry after the
      other. In the end N-1 has applied everything it missed.
    tests: [log_replication, log_replication/follower_recovery_catchup]
    steps:
      - restart: N-1
      - expect:
          roles: { N-1: follower }
          log: { N-1: [1 start, 1 add x 1] }
          commit: { N-1: 2 }
      - heartbeat: N-3
      - bounce
      - expect:
          log: [1, 1, 1, 1]
          commit: 4
          stateMachine: { all: { x: 3 } }
          violations: none
