# yaml-language-server: $schema=../schema.json
title: Election timeouts and heartbeats
summary: The timers run on their own.
description: |
  In most scenarios, timers are fired manually. Here they run in simulated time: each node picks a random election
  timeout between 150 and 300 ms, the leader sends a heartbeat every 50 ms, and messages take 5 to 15 ms.

  All random values come from the seed, so the run is the same every time. With a different seed, another node may
  win.
tags: [election, timers]
nodes: 5
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 5-15}
seed: 3
sections:
  - title: The shortest timeout wins
    text: |
      Nothing happens until the first election timer expires. That node collects its votes before any other node
      times out.
    tests: [randomized timeouts]
    steps:
      - timed: {until: elected, count: 1000}
      - expect: {leaders: N-3}
  - title: Heartbeats prevent elections
    text: |
      The leader sends heartbeats for half a second. Each heartbeat resets the followers' election timers, so none
      of them starts an election.
    tests: [heartbeats]
    steps:
      - wait: 500
      - expect:
          leaderId: N-3
          commit: 1
  - title: The heartbeats stop
    text: |
      The leader crashes. The first follower to reach its election timeout starts a new election.
    tests: [election after a crash]
    steps:
      - crash: N-3
      - timed: {until: elected, count: 1000}
      - wait: 200
      - expect:
          leaders: N-5
          roles: {N-3: down}
          violations: none
