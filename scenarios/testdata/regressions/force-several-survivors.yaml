title: Forcing a configuration on survivors with different logs loses nothing that one of them has
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: learner N-4}
  - drain
  - crash: N-3
  - request: {node: N-1, command: set x 1}
  - drain
  - crash: N-1
  - crash: N-2
  - timers: running
  - forceConfiguration: [N-3, N-4]
  - expect:
      members: {N-3: [N-3, N-4], N-4: [N-3, N-4]}
      log: {N-3: [1, 1, 2], N-4: [1, 1, 1, 3]}
      electionTimer: {N-3: none, N-4: running}
  - restart: N-3
  - wait: 2000
  - expect: {leaders: N-4, stateMachine: {N-3: {x: 1}}, violations: none}
