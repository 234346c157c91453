title: A pre-candidate that shows its old vote does not split the vote
rules: {preVote: true, keepsOldVote: true}
steps:
  - timeout: N-3
  - drain
  - crash: N-3
  - campaign: N-1
  - deliver: {from: N-1, to: N-2, type: RequestVote}
  - timeout: N-1
