# The node is a follower once it has aborted the transfer, so it must not go on to check its quorum.
title: A leader finishes its own removal when it aborts a transfer
nodes: 3
rules: {appliesCommittedOnly: false, jointConsensus: false, checkQuorum: true}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: leave N-1}
  - transfer: {node: N-1, to: N-2}
  - compact: N-1
  - timeout: N-1
  - expect: {leaders: none, notes: {N-1: removed-by-snapshot}}
