# The wiped node lacks the entry, although the term of a missing entry also reads as 0.
title: A leader in term 0 counts an acknowledgment from a node that was wiped
nodes: 3
rules: {leaderNoOp: false}
steps:
  - timeout: N-1
  - drain
  - edit: {node: N-1, term: 0}
  - edit: {node: N-2, term: 0}
  - request: {node: N-1, command: set x 1}
  - deliver: {from: N-1, to: N-2}
  - crash: N-2
  - wipe: N-2
  - deliver: {from: N-2, to: N-1}
  - expect: {notes: {N-1: committed}, violations: Leader Completeness}
