# The entry is not from the leader's term, but it is not from an earlier one either.
title: A leader whose term was lowered commits an entry from a later term
nodes: 3
rules: {commitsOwnTermOnly: false, leaderNoOp: false}
steps:
  - timeout: N-1
  - drop: {from: N-1, all: true}
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - edit: {node: N-1, term: 1}
  - edit: {node: N-2, term: 1}
  - edit: {node: N-3, term: 1}
  - drop: {from: N-1, all: true}
  - heartbeat: N-1
  - drain
  - expect: {violations: Leader Completeness}
