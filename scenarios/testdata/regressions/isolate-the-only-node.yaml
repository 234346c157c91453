title: The only node of a cluster can be isolated from nodes that join later
nodes: 1
steps:
  - timeout: N-1
  - isolate: N-1
  - heal
  - isolate: N-1
  - request: {node: N-1, command: learner N-2}
  - expect: {log: {N-2: []}, pending: {N-2: 0}}
  - heal
  - heartbeat: N-1
  - drain
  - expect: {roles: {N-2: learner}}
