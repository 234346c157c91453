title: A forced election ends a lease early
rules: {readIndex: true, leaseReads: true, leaderStickiness: true}
steps:
  - timeout: N-1
  - drain
  - heartbeat: N-1
  - drain
  - isolate: N-1
  - campaign: N-2
  - drain
  - request: {node: N-2, command: set x 1}
  - drain
  - request: {node: N-1, command: get x}
  - expect: {violations: Linearizability}
