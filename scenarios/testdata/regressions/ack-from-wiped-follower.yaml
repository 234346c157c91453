title: A leader that has heard from a wiped follower ignores the acknowledgments from its earlier disk
steps:
  - timeout: N-1
  - drain
  - timeout: N-2
  - drain: {until: elected}
  - drop: {to: N-1, all: true}
  - drain: {nodes: [N-3]}
  - delay: {from: N-3, type: AppendEntriesReply}
  - crash: N-3
  - wipe: N-3
  - restart: N-3
  - heartbeat: {node: N-2, to: N-3}
  - deliver: {to: N-3}
  - deliver: {from: N-3, type: AppendEntriesReply, nth: 2}
  - deliver: {from: N-3, type: AppendEntriesReply}
  - expect: {log: {N-3: []}, matchIndex: {N-2: {N-3: 0}}, commit: {N-2: 0}}
  - drain
  - expect: {matchIndex: {N-2: {N-3: 2}}, commit: {N-2: 2}}
