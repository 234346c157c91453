title: A partition holds the messages of a node that joins later
rules: {jointConsensus: false}
steps:
  - timeout: N-1
  - drain
  - partition: {groups: [[N-1, N-2], [N-3]], mode: hold}
  - request: {node: N-1, command: join N-4}
  - drain
  - transfer: {node: N-1, to: N-4}
  - drain
  - expect: {leaders: N-4, term: {N-3: 1}, log: {N-3: [1]}}
  - reconnect: {from: N-4, to: N-3, mode: deliver}
  - drain
  - expect: {term: {N-3: 2}}
