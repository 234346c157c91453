title: A follower correctly acknowledges an entry that an edit then removes from the leader
nodes: 5
rules: {maxEntries: 1}
steps:
  - edit: {node: N-1, term: 1, append: [1]}
  - timeout: N-1
  - deliver: {to: N-2}
  - deliver: {to: N-3}
  - deliver: {to: N-1, all: true}
  - repeat: {count: 2, steps: [deliver: {to: N-2}, deliver: {to: N-1}]}
  - drop: {from: N-1, all: true}
  - partition: [[N-1, N-3], [N-2, N-4, N-5]]
  - edit: {node: N-1, truncate: 1}
  - request: {node: N-1, command: set x 1}
  - heartbeat: N-1
  - drain
  - timeout: N-2
  - drain
  - expect: {violations: [Leader Completeness, State Machine Safety]}
