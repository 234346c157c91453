title: A transfer starts another election at a pre-candidate
rules: {preVote: true}
steps:
  - timeout: N-1
  - drain
  - transfer: {node: N-1, to: N-2}
  - timeout: N-2
  - deliver: {from: N-1, to: N-2, type: TimeoutNow}
  - campaign: N-2
