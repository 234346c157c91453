# The copy is lost in the event after the one that creates it, but not because of the network.
title: A duplicate reaches a node that has shut down
nodes: 3
rules: {nodesRequestMembership: true}
steps:
  - timeout: N-1
  - drain
  - leave: N-3
  - drain: {nodes: [N-1, N-2]}
  - duplicate: {from: N-1, to: N-3}
  - delay: {from: N-1, to: N-3}
  - drain
  - duplicate: {from: N-1, to: N-3}
  - deliver: {from: N-1, to: N-3, nth: 2}
