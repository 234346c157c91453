title: A lease by a slow clock
about: |
  Who has heard from a leader elects nobody else for an election timeout. For so long the leader can answer reads
  without asking anybody: it has a lease (diss. §6.4.1). But it measures that time by its own clock, and no two
  clocks are the same. So the lease has to end earlier, by as much as clocks may go wrong.
tags: [bug, reads, timers]
profile: paper
rules: { leaseAllowsForDrift: false, readsWithoutLog: true, leaseReads: true, leaderStickiness: true }
each:
  N-1: { clock: 910 }
sections:
  - title: A lease
    prose: |
      The clock of N-1 goes 9 % too slowly, which is less than the 10 % that were allowed for. N-1 leads, and a
      majority replies to its heartbeats: its lease begins. The others stay with it for 150 ms.
    uses: [leader election, leases]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - drain
      - heartbeat: N-1
      - drain
      - expect: { leaders: N-1, answers: result x = 1 }
  - title: 155 ms later
    prose: |
      N-1 is cut off. After 150 ms the others are free again, and elect N-2, which sets x to 2. By the clock of
      N-1 only 141 ms have passed: it trusts its lease, and answers that x is 1.
    tests: [a lease allows for clocks that go wrong]
    steps:
      - isolate: N-1
      - wait: 155
      - timeout: N-2
      - drain
      - ask: { node: N-2, command: set x 2 }
      - drain
      - ask: { node: N-1, command: get x }
      - expect:
          answers: [result x = 2, result x = 1]
          violations: [Linearizable]
