title: A correct refusal exposes a request that was applied twice
clients: 2
rules: {exactlyOnce: false}
steps:
  - timeout: N-1
  - drain
  - pause: N-2
  - request: {node: N-2, client: C-2, command: add x 1}
  - request: {node: N-1, command: add x 1}
  - retry: N-1
  - drain
  - request: {node: N-1, command: get x}
  - drain
  - expect: {violations: none}
  - resume: N-2
  - drain
  - expect: {violations: Linearizability}
