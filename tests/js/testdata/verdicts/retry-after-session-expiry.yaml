title: A retry arrives after its session has expired
seed: 1311
rules: {maxEntries: 8, sessions: true, maxSessions: 1}
clients: {timeout: 200, count: 2}
timers: {mode: running}
steps:
  - wait: 400
  - request: {node: N-1, command: add x 5}
  - wait: 100
  - request: {client: C-2, node: N-1, command: add y 1}
  - wait: 400
