title: A candidate loses its only configuration and then receives a rejection and a vote
nodes: 3
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: join N-4}
  - drain
  - timeout: N-3
  - timeout: N-4
  - edit: {node: N-4, truncate: 1}
  - deliver: {from: N-4, to: N-3}
  - deliver: {from: N-3, to: N-4, type: RequestVoteReply}
  - expect: {notes: {N-4: vote-counted}}
  - deliver: {from: N-4, to: N-2}
  - deliver: {from: N-2, to: N-4}
  - expect: {notes: {N-4: vote-counted}}
  - drain
