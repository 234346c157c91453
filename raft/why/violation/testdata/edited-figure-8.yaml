title: Edits set up logs that Raft can produce, and the disabled rule loses the entry
rules: {commitsOwnTermOnly: false, maxEntries: 1}
steps:
  - edit: {node: N-1, term: 3, append: [1, 2]}
  - edit: {node: N-2, term: 3, append: [1]}
  - edit: {node: N-3, term: 4, append: [1, 3]}
  - isolate: N-3
  - timeout: N-1
  - repeat: {count: 3, steps: [deliver: {to: N-2}, deliver: {to: N-1}]}
  - isolate: N-1
  - reconnect: {from: N-2, to: N-3}
  - reconnect: {from: N-3, to: N-2}
  - timeout: N-3
  - deliver: {to: N-2}
  - deliver: {to: N-3}
  - expect: {violations: Leader Completeness}
