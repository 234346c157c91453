# yaml-language-server: $schema=../schema.json
title: A five-node cluster survives a crash
summary: An election, a command and a failover.
description: |
  In the first half second after a cluster starts, one of its five nodes becomes the leader. It replicates a
  value and crashes, and another node takes over. The timers run automatically here, and the home page plays this run.
tags: [basics, election]
nodes: 5
timers: {mode: running, electionTimeout: 300-600, heartbeatInterval: 240}
network: {latency: 12-30}
seed: 135
sections:
  - title: N-3 times out first, so it starts an election.
    text: |
      Election timeouts are random. N-3 has not heard from a leader, so it starts term 1, votes for itself and
      requests votes.
    steps:
      - timed: {until: {sent: RequestVote}}
      - expect: {roles: {N-3: candidate}}
  - title: N-1 votes for N-3.
    text: |
      A node votes once per term, first come, first served. No other candidate can get this vote in term 1.
    steps:
      - timed: {until: {handled: RequestVote}}
      - expect: {vote: {N-1: N-3}}
      - question:
          prompt: There are five nodes. How many votes does N-3 need to win?
          choices:
            - incorrect: Two, because there is no other candidate
              explanation: Another candidate could appear a moment later and get the other three votes. Then there would be two leaders.
              outcome: {leaders: N-3, never: {notes: {N-3: vote-counted 3}}}
            - correct: Three
              explanation: Three of five is a majority. Any two majorities share a node, and a node votes only once per term.
              outcome: {leaders: N-3, notes: {N-3: vote-counted 3}, never: {notes: {N-3: vote-counted 4}}}
            - incorrect: All five
              explanation: Then a single failed node would block every election.
              outcome: {notes: {N-3: vote-counted 5}}
  - title: N-3 has three of five votes, a majority, so it leads term 1.
    text: |
      The remaining replies no longer matter, because no other node can get three votes.
    steps:
      - timed: {until: elected}
      - expect: {leaders: N-3, term: {N-3: 1}}
  - title: N-3 announces that it is the leader.
    text: |
      It keeps sending heartbeats. As long as they arrive, no follower times out.
    steps:
      - wait: 62
      - expect: {leaders: N-3, leaderId: N-3, term: 1, violations: none}
  - title: N-3 commits a command.
    text: |
      N-3 sends the command to the other nodes. It is committed as soon as three of the five nodes have stored it.
    steps:
      - request: {node: N-3, command: set x 1}
      - timed: {until: responded}
      - wait: 10
      - expect: {commit: {N-3: 2}}
  - title: Every node applies the command.
    text: |
      The next heartbeat tells the followers that the command is committed, so they set x to 1, too.
    steps:
      - timed: {until: {sent: AppendEntries}}
      - wait: 62
      - expect: {commit: 2}
  - title: N-3 crashes, and another node takes over.
    text: |
      The heartbeats stop, so a follower times out and wins an election. Its log holds the committed command.
    steps:
      - crash: N-3
      - timed: {until: elected}
      - wait: 30
      - expect: {leaders: one, violations: none}
  - title: The remaining nodes replicate another value.
    text: |
      Four of the five nodes are still a majority, so the new leader can commit a command that sets x to 2.
    steps:
      - wait: 32
      - request: {node: N-5, command: set x 2}
      - timed: {until: responded}
      - wait: 10
      - timed: {until: {sent: AppendEntries}}
      - wait: 30
      - expect: {commit: {N-1: 4, N-2: 4, N-4: 4, N-5: 4}, violations: none}
