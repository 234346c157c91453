# yaml-language-server: $schema=schema.json
title: A candidate whose log is too old
about: |
  A node misses a command that the others have committed, and then stands for
  election. Nobody may vote for it: it would overwrite what was promised to a
  client (§5.4.1).

  This library compares a candidate's log with what the voter knows to be
  *committed*, and sends its current term in the place of its last entry's. The
  outcome is the right one here. The rules `votesByCommit` and
  `sendsLastEntryTerm` have runs in which it is not.
tags: [reference, election, safety]
nodes: 3
profile: raftengine
rules: {preVote: false}
timers: {mode: manual}
sending: held
sections:
  - title: Command triggering node one to start election
    prose: |
      N-1 is elected in term 1, without pre-votes, and commits its no-op.
    uses: [leader_election, leader_election/all_yes_votes, leader_election/all_yes_votes.without_pre_vote]
    steps:
      - campaign: N-1
      - drain
      - expect: {leaders: N-1, term: 1, log: [1]}
  - title: Election done, Node 1 is leader, crashing node 3 and then running a command
    prose: |
      N-3 is down while a command is committed. N-1 and N-2 are a majority.
    uses: [state_machine_command, state_machine_command/minimal_node_count]
    steps:
      - crash: N-3
      - ask: {node: N-1, command: add x 1, hold: answer}
      - drain
      - heartbeat: N-1
      - send: {node: N-1, recorded: false}
      - drop: {to: N-3, recorded: false}
      - handle: N-2
      - answer
      - expect: {answers: result x = 1, commit: {N-1: 2, N-2: 2}}
  - title: Forcing leader to resign, restarting crashed node and forcing it into election
    prose: |
      N-1 steps down, and N-3 comes back and campaigns. Its log ends at entry 1;
      the others have committed entry 2 and reject it. Then N-1 campaigns, and
      N-2 elects it again.
    tests: [leader_election, leader_election/candidate_log_too_old]
    steps:
      - stepDown: N-1
      - restart: N-3
      - campaign: N-3
      - send: N-3
      - bounce
      - expect: {leaders: none, term: 2}
      - campaign: N-1
      - bounce: {until: {committed: 3}}
      - expect:
          leaders: N-1
          term: 3
          log: {N-1: [1, 1, 3], N-2: [1, 1, 3], N-3: [1]}
          violations: none
