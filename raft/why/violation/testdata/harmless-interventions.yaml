title: A wipe and an edit of the nodes involved do not cause the violation
rules: {voteComparesLogs: false}
steps:
  - crash: N-3
  - wipe: N-3
  - timeout: N-1
  - drain
  - crash: N-1
  - restart: N-3
  - edit: {node: N-3, term: 1}
  - timeout: N-3
  - drain
  - expect: {violations: Leader Completeness}
