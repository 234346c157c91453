# The node is a leader both before and after the event in which it wins an election.
title: A stale leader receives TimeoutNow and needs no votes
nodes: 2
rules: {electionNeedsMajority: false}
steps:
  - timeout: N-1
  - drain
  - timeout: N-2
  - drain
  - transfer: {node: N-2, to: N-1}
  - delay: {from: N-2, to: N-1, type: TimeoutNow}
  - edit: {node: N-1, term: 0}
  - timeout: N-1
  - deliver: {from: N-2, to: N-1, type: TimeoutNow}
  - expect: {notes: {N-1: elected-without-quorum}}
