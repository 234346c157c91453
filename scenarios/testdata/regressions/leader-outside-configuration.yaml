title: A node outside its own configuration wins an election without counting its own vote
nodes: 2
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: leave N-1}
  - deliver: {to: N-2}
  - deliver: {to: N-1}
  - drop: {to: N-2}
  - crash: N-1
  - restart: N-1
  - timeout: N-2
  - drain
  - expect: {leaders: none, notes: {N-1: vote-log-behind}}
  - timeout: N-1
  - expect: {notes: {N-1: own-vote-not-counted}}
  - drain
  - expect: {elected: N-1, leaders: none, notes: {N-1: leader-removed}}
  - timeout: N-2
  - expect: {leaders: N-2, members: [N-2]}
