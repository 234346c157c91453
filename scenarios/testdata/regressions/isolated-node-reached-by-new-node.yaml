title: An isolated node stays isolated from nodes that join later
rules: {jointConsensus: false}
steps:
  - timeout: N-1
  - drain
  - isolate: N-3
  - request: {node: N-1, command: join N-4}
  - drain
  - transfer: {node: N-1, to: N-4}
  - drain
  - expect: {leaders: N-4, term: {N-3: 1}, log: {N-3: [1]}}
