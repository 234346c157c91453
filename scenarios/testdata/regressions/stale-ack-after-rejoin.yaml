title: An acknowledgment from before a node was removed and wiped must not count after it rejoins
rules: {jointConsensus: false, notifyRemoved: true}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: leave N-3}
  - deliver: {from: N-1, to: N-3}
  - delay: {from: N-3, to: N-1}
  - drain
  - expect: {members: {N-1: [N-1, N-2]}}
  - crash: N-3
  - wipe: N-3
  - request: {node: N-1, command: join N-3}
  - deliver: {from: N-3, to: N-1}
  - expect: {log: {N-3: []}, matchIndex: {N-1: {N-3: 0}}, members: {N-1: [N-1, N-2]}}
