title: An entry that is given as committed is safe until a voter ignores the logs
rules: {voteComparesLogs: false}
steps:
  - edit: {node: N-1, term: 2, append: [1, 2], commit: 2}
  - edit: {node: N-2, term: 2, append: [1, 2]}
  - edit: {node: N-3, term: 2, append: [1]}
  - crash: N-1
  - timeout: N-3
  - drain: {until: elected}
  - expect: {violations: Leader Completeness}
