title: A leader deletes the only configuration in its log and commits an entry without counting any voter
nodes: 1
rules: {leaderAppendOnly: false, commitNeedsMajority: false}
steps:
  - crash: N-1
  - request: {node: N-1, command: join N-2}
  - forceConfiguration: {nodes: [N-2]}
  - timeout: N-2
  - expect: {notes: {N-2: committed-without-quorum}, violations: [Leader Append-Only]}
