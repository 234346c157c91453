title: The second of two pauses extends a lease that has not expired yet
rules: {readIndex: true, leaseReads: true, leaderStickiness: true}
steps:
  - timeout: N-1
  - drain
  - heartbeat: N-1
  - drain
  - isolate: N-1
  - pause: {node: N-1, clock: frozen}
  - wait: 1
  - resume: N-1
  - pause: {node: N-1, clock: frozen}
  - wait: 100
  - resume: N-1
  - wait: 60
  - timeout: N-2
  - drain
  - request: {node: N-2, command: set x 1}
  - drain
  - request: {node: N-1, command: get x}
  - expect: {violations: Linearizability}
