title: Promoting a new node creates the majority that commits the previous change
rules: {oneChangeAtATime: false, jointConsensus: false}
steps:
  - timeout: N-1
  - drain
  - partition: [[N-1], [N-2, N-3]]
  - request: {node: N-1, command: leave N-3}
  - request: {node: N-1, command: join N-4}
  - drain
  - timeout: N-2
  - drain
  - expect: {violations: [Leader Completeness, State Machine Safety]}
