title: A follower retries a ReadIndex whose request or reply is lost
profile: production
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - drain
  - request: {node: N-2, command: get x}
  - drop: {type: ReadIndex}
  - heartbeat: N-1
  - deliver: {type: AppendEntries, to: N-2}
  - deliver: {type: ReadIndex}
  - cut: {from: N-1, to: N-2}
  - drain
  - expect: {responses: result x = 1}
  - heal
  - heartbeat: N-1
  - drain
  - expect: {responses: [result x = 1, result x = 1]}
