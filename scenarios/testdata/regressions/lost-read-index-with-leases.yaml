title: A heartbeat triggers the retry of a lost ReadIndex although it also renews a lease
profile: production
rules: {leaseReads: true}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-2, command: get x}
  - drop: {type: ReadIndex}
  - heartbeat: N-1
  - drain
  - expect: {responses: result x is not set}
