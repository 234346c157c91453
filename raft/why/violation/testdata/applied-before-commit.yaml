title: Two leaders apply different entries before they commit
rules: {appliesCommittedOnly: false}
steps:
  - timeout: N-1
  - drain
  - isolate: N-1
  - request: {node: N-1, command: set x 1}
  - timeout: N-2
  - deliver: {from: N-2, to: N-3}
  - deliver: {from: N-3, to: N-2}
