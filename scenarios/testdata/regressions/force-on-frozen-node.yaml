title: A frozen survivor starts an election within one timeout of resuming
steps:
  - timers: running
  - pause: {node: N-1, clock: frozen}
  - wait: 1000
  - forceConfiguration: [N-1]
  - resume: N-1
  - expect: {electionTimer: {N-1: 150-300}}
