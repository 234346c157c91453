title: The first edit erases a vote, and the second is harmless
steps:
  - isolate: N-2
  - timeout: N-1
  - drain
  - heal
  - isolate: N-1
  - edit: {node: N-3, vote: none, truncate: 1}
  - edit: {node: N-1, truncate: 1}
  - timeout: N-2
  - drain
  - expect: {violations: Election Safety}
