title: A clock drifts so far that the rule leaseAllowsForDrift would not help
rules: {readIndex: true, leaseReads: true, leaderStickiness: true, leaseAllowsForDrift: false}
overrides:
  N-1: {clockSpeed: 0.5}
steps:
  - timeout: N-1
  - drain
  - heartbeat: N-1
  - drain
  - isolate: N-1
  - wait: 200
  - timeout: N-2
  - drain
  - request: {node: N-2, command: set x 1}
  - drain
  - request: {node: N-1, command: get x}
  - expect: {violations: Linearizability}
