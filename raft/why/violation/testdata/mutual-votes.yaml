title: Two candidates vote for each other
nodes: 3
rules: {votesOncePerTerm: false}
steps:
  - timeout: N-1
  - timeout: N-3
  - deliver: {from: N-1, to: N-3, type: RequestVote}
  - deliver: {from: N-3, to: N-1, type: RequestVote}
  - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
  - deliver: {from: N-1, to: N-3, type: RequestVoteReply}
