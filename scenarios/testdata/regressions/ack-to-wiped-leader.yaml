title: A wiped leader that is elected again in the same term ignores the replies to its earlier requests
steps:
  - timeout: N-1
  - deliver: {to: N-2}
  - deliver: {from: N-2}
  - drop: {to: N-2}
  - drain: {nodes: [N-3]}
  - delay: {from: N-3, type: AppendEntriesReply}
  - drop: {type: RequestVoteReply}
  - crash: N-1
  - wipe: N-1
  - restart: N-1
  - timeout: N-1
  - deliver: {to: N-2}
  - deliver: {from: N-2}
  - deliver: {from: N-3, type: AppendEntriesReply}
  - expect: {leaders: N-1, term: 1, notes: reply-before-wipe, matchIndex: {N-1: {N-3: 0}}, commit: {N-1: 0}}
  - drain
  - expect: {matchIndex: {N-1: {N-2: 1, N-3: 1}}, commit: {N-1: 1}}
