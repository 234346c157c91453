title: Time flows
about: |
  In the other scenarios a hand fires every timer. Here the clock runs: every
  node draws an election timeout between 150 and 300 ms, a leader sends a
  heartbeat every 50 ms, and a message takes 5 to 15 ms.

  All draws come from the seed, so this run is the same every time. Change the
  seed, and another node may win.
tags: [election, timers]
nodes: 5
timers: { mode: running, election: 150-300, heartbeat: 50 }
links: { latency: 5-15 }
seed: 3
sections:
  - title: Who is first?
    prose: |
      Nothing happens for a while. Then the first timer runs out, and the votes
      are in before anyone else stirs.
    tests: [randomized timeouts]
    steps:
      - timed: { until: elected, count: 1000 }
      - expect: { leaders: N-3 }
  - title: Heartbeats keep the peace
    prose: |
      For half a second the leader sends its heartbeats. Each one makes the
      followers start their timers anew, so none of them campaigns.
    tests: [heartbeats]
    steps:
      - wait: 500
      - expect:
          follows: N-3
          commit: 1
  - title: Silence
    prose: |
      The leader crashes. When the first follower has heard nothing for as long
      as its timeout, there is an election again.
    tests: [election after a crash]
    steps:
      - crash: N-3
      - timed: { until: elected, count: 1000 }
      - wait: 200
      - expect:
          leaders: N-5
          roles: { N-3: down }
          violations: none
