title: A retry runs again after the leader crashes
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: add x 1, hold: response}
  - drain
  - drop: {to: client}
  - crash: N-1
  - timeout: N-2
  - drain
  - retry: N-2
  - drain
  - expect: {responses: result x = 2, violations: Linearizability}
