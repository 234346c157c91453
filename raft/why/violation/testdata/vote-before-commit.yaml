title: A node votes against its log before the entry that it holds is committed
nodes: 5
rules: {voteComparesLogs: false}
steps:
  - timeout: N-1
  - deliver: {to: N-2}
  - deliver: {to: N-3}
  - deliver: {to: N-1, all: true}
  - deliver: {to: N-2, type: AppendEntries}
  - deliver: {to: N-5, type: RequestVote}
  - timeout: N-5
  - deliver: {from: N-5, to: N-2}
  - deliver: {from: N-5, to: N-4}
  - deliver: {to: N-3, type: AppendEntries}
  - deliver: {to: N-5, type: RequestVoteReply, all: true}
  - expect: {violations: Leader Completeness}
