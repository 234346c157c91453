title: A leader receives a duplicate acknowledgment of an entry that an edit has removed from its log
nodes: 5
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - deliver: {from: N-1, to: N-2}
  - duplicate: {from: N-2, to: N-1}
  - deliver: {from: N-2, to: N-1}
  - edit: {node: N-1, truncate: 2}
  - deliver: {from: N-2, to: N-1}
  - expect: {notes: {N-1: already-matched}}
