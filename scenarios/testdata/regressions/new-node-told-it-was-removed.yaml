title: Growing from three nodes to five must not report that a node was removed
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: join N-4}
  - drain
  - request: {node: N-1, command: join N-5}
  - drain
  - expect: {members: [N-1, N-2, N-3, N-4, N-5], never: {notes: removed}}
