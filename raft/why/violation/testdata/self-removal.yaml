title: "A leader appends a configuration, commits it alone and steps down in one event"
nodes: 3
rules: {checksPrevLog: false, commitNeedsMajority: false, checkQuorum: true, pipelining: true}
clients: {count: 2, timeout: 0}
disk: {mode: instant, latency: 1-60}
steps:
  - request: {node: N-3, client: C-2, command: leave N-2, hold: both}
  - deliver: {type: ClientRequest, from: C-2, to: N-3}
  - deliverResponse
  - request: {node: N-2, client: C-2, command: join N-3, hold: both}
  - deliver: {type: ClientRequest, from: C-2, to: N-2}
  - request: {node: N-3, command: add x 1, hold: both}
  - deliver: {type: ClientRequest, from: client, to: N-3}
  - timeout: N-3
  - deliverResponse: N-3
  - timeout: N-2
  - drop: {type: RequestVote, from: N-2, to: N-1}
  - deliver: {type: RequestVote, from: N-3, to: N-2}
  - deliver: {type: RequestVote, from: N-3, to: N-1}
  - deliverResponse
  - deliver: {type: RequestVoteReply, from: N-2, to: N-3}
  - deliver: {type: RequestVoteReply, from: N-1, to: N-3} # N-3 becomes leader of term 1, committed through index 1
  - deliver: {type: RequestVote, from: N-2, to: N-3}
  - drop: {type: RequestVoteReply, from: N-3, to: N-2}
  - deliver: {type: AppendEntries, from: N-3, to: N-1}
  - deliver: {type: AppendEntries, from: N-3, to: N-2}
  - deliver: {type: AppendEntriesReply, from: N-1, to: N-3}
  - request: {node: N-3, command: leave N-3, hold: both}
  - heartbeat: N-3
  - deliver: {type: ClientRequest, from: client, to: N-3} # committed through index 3
  - deliver: {type: AppendEntriesReply, from: N-2, to: N-3}
  - deliver: {type: AppendEntries, from: N-3, to: N-1, nth: 3}
  - deliver: {type: AppendEntriesReply, from: N-1, to: N-3}
  - deliver: {type: AppendEntries, from: N-3, to: N-1, nth: 2}
  - deliver: {type: AppendEntries, from: N-3, to: N-2, nth: 2}
  - deliver: {type: AppendEntriesReply, from: N-2, to: N-3}
  - deliver: {type: AppendEntries, from: N-3, to: N-2}
  - deliverResponse
  - deliver: {type: AppendEntries, from: N-3, to: N-1}
  - timeout: N-1
  - deliver: {type: RequestVote, from: N-1, to: N-2}
  - duplicate: {type: RequestVoteReply, from: N-2, to: N-1}
  - deliver: {type: AppendEntries, from: N-3, to: N-2}
  - deliver: {type: RequestVoteReply, from: N-2, to: N-1} # N-1 becomes leader of term 2
  - deliver: {type: AppendEntriesReply, from: N-1, to: N-3, nth: 2}
  - deliver: {type: AppendEntriesReply, from: N-1, to: N-3}
  - deliver: {type: AppendEntriesReply, from: N-2, to: N-3, nth: 2}
  - deliver: {type: AppendEntriesReply, from: N-2, to: N-3}
  - deliver: {type: RequestVoteReply, from: N-2, to: N-1}
  - deliver: {type: AppendEntries, from: N-1, to: N-2}
  - heartbeat: N-1
  - expect: {violations: [Log Matching, State Machine Safety, Leader Completeness]}
