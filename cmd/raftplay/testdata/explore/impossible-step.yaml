title: A step that cannot be executed
steps:
  - edit: {node: N-1, term: 3, append: [3, 2]}
