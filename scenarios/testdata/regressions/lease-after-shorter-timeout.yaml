title: A leader gives up its lease when another node's election timeout becomes shorter
profile: production
rules: {leaseReads: true, sessions: false}
steps:
  - timeout: N-1
  - drain
  - timers: running
  - heartbeat: N-1
  - drain
  - isolate: N-1
  - override: {node: N-2, electionTimeout: 40}
  - override: {node: N-3, electionTimeout: 45}
  - crash: N-2
  - crash: N-3
  - restart: N-2
  - restart: N-3
  - wait: 46
  - drain
  - request: {node: N-2, command: set x 1}
  - request: {node: N-3, command: set x 1}
  - drain
  - wait: 20
  - request: {node: N-1, command: get x}
  - wait: 30
  - expect: {violations: none, responses: [redirect N-2, result x = 1]}
