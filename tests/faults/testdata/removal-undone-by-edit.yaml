# The edit makes N-3 a member again, so the leader must not tell it that it has been removed.
title: An edit deletes a removal from the leader's log
nodes: 3
rules: {jointConsensus: false, notifyRemoved: true}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: leave N-3}
  - drop: {from: N-1, all: true}
  - edit: {node: N-1, truncate: 2}
  - request: {node: N-1, command: set x 1}
  - drain
  - expect: {leaders: N-1}
