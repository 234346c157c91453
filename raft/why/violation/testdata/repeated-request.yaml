title: A retried request is applied twice
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: add x 1}
  - retry: {node: N-1}
  - drain
  - request: {node: N-1, command: get x}
  - drain
  - expect: {violations: Linearizability}
