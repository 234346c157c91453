title: A pre-candidate loses its only configuration and then receives rejections
nodes: 3
rules: {preVote: true}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: join N-4}
  - drain
  - edit: {node: N-4, append: [1]} # N-4 forgets that its configuration is committed, so the replies will not be outdated.
  - timeout: N-4
  - edit: {node: N-4, truncate: 1}
  - drain
  - expect: {notes: {N-4: vote-counted}}
