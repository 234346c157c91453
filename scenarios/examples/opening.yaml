# yaml-language-server: $schema=../schema.json
title: A five-node cluster elects a leader
summary: Watch a cluster start in slow motion.
description: |
  In the first quarter of a second after a cluster starts, one of its five nodes becomes the leader. The timers run
  automatically here, in slow motion.
tags: [basics, election]
nodes: 5
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 12-30}
seed: 3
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
              outcome: {leaders: N-3, never: {notes: {N-3: 3 of 5 votes}}}
            - correct: Three
              explanation: Three of five is a majority. Any two majorities share a node, and a node votes only once per term.
              outcome: {leaders: N-3, notes: {N-3: 3 of 5 votes}, never: {notes: {N-3: 4 of 5 votes}}}
            - incorrect: All five
              explanation: Then a single failed node would block every election.
              outcome: {notes: {N-3: 5 of 5 votes}}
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
      - wait: 34
      - expect: {leaders: N-3, leaderId: N-3, term: 1, violations: none}
