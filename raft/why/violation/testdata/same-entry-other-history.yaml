title: Two leaders of one term create the same entry after different entries
rules: {commitNeedsMajority: false}
steps:
  - isolate: N-1
  - forceConfiguration: [N-1]
  - timeout: N-1
  - edit: {node: N-2, term: 1, append: [1]}
  - timeout: N-2
  - drain: {until: elected}
  - expect: {violations: [Election Safety, Log Matching, State Machine Safety]}
