title: Figure 8 with the commit rule
nodes: 5
rules: {leaderNoOp: false}
clients: 2
steps:
  - timeout: N-2
  - drain
  - request: {node: N-2, command: set x 1}
  - drain
  - timeout: N-1
  - drain
  - request: {node: N-1, command: add x 10}
  - drop: {from: N-1, to: [N-3, N-4, N-5]}
  - drain
  - crash: N-1
  - timeout: N-5
  - drain
  - restart: N-1
  - heartbeat: N-5
  - drain
  - request: {node: N-5, client: C-2, command: add x 2}
  - drop: {from: N-5, all: true}
  - crash: N-5
  - timeout: N-1
  - drain
  - expect: {leaders: N-1, term: {N-1: 4}, matchIndex: {N-1: {N-2: 2, N-3: 2, N-4: 2}}, commit: {N-1: at most 1}}
  - crash: N-1
