title: A command is sent twice
seed: 1311
rules: {maxEntries: 8}
clients: {timeout: 200}
timers: {mode: running}
steps: [{wait: 400}, {request: {node: N-1, command: add x 5}}, {wait: 100}, {request: {node: N-2, command: add x 5}}, {wait: 400}]
