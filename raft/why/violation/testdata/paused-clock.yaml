title: A leader's clock stops during its lease
rules: {readIndex: true, leaseReads: true, leaderStickiness: true}
steps:
  - timeout: N-1
  - drain
  - heartbeat: N-1
  - drain
  - isolate: N-1
  - pause: {node: N-1, clock: frozen}
  - wait: 200
  - timeout: N-2
  - drain
  - request: {node: N-2, command: set x 1}
  - drain
  - resume: N-1
  - request: {node: N-1, command: get x}
  - expect: {violations: Linearizability}
