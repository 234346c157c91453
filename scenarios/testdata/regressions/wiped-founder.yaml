title: The first node of a cluster that has grown does not elect itself after its disk is wiped
nodes: 1
steps:
  - timeout: N-1
  - request: {node: N-1, command: members N-1 N-2 N-3}
  - drain
  - crash: N-1
  - wipe: N-1
  - restart: N-1
  - timeout: N-1
  - expect: {leaders: none}
  - timeout: N-2
  - drain
  - expect: {leaders: N-2, members: [N-1, N-2, N-3], violations: none}
