title: A node whose demotion is not committed can still be the only possible leader
nodes: 2
rules: {jointConsensus: false}
steps:
  - timeout: N-1
  - drain
  - isolate: N-2
  - request: {node: N-1, command: demote N-1}
  - crash: N-1
  - restart: N-1
  - heal
  - timeout: N-2
  - drain
  - expect: {leaders: none}
  - timeout: N-1
  - drain
  - timeout: N-2
  - drain
  - expect: {leaders: N-2, roles: {N-1: learner}, violations: none}
