# The node stores entry 3 durably only after its term has dropped below the entry's term. It must still count as a replica.
title: An edit lowers the only voter's term between its append and its flush
nodes: 1
disk: {mode: buffered}
steps:
  - timeout: N-1
  - drain
  - stepDown: N-1
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - edit: {node: N-1, term: 1}
  - drain
  - edit: {node: N-1, term: 2, truncate: 3}
  - crash: N-1
  - restart: N-1
  - timeout: N-1
  - drain
  - expect: {violations: Leader Completeness}
