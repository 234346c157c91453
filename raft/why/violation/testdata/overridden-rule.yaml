title: Only one node has the rule turned off
overrides:
  N-3: {rules: {votesOncePerTerm: false, voteComparesLogs: false}}
steps:
  - cut: {from: N-1, to: N-2}
  - cut: {from: N-2, to: N-1}
  - timeout: N-1
  - timeout: N-2
  - drain
  - expect: {violations: Election Safety}
