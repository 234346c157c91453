title: A former leader takes its deferred snapshot, and so keeps an entry that conflicts with the new leader's
nodes: 3
rules: {onlyFollowersSnapshot: true, leaderAppendOnly: false}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - drain
  - compact: N-1
  - drain
  - expect: {leaders: N-2, violations: [Leader Append-Only, Leader Completeness, State Machine Safety]}
