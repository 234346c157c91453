title: A client retries without sessions
nodes: 3
seed: 1311
rules: {maxEntries: 8}
clients: {timeout: 200}
timers: {mode: running}
steps: [{wait: 400}, {request: {node: N-2, command: add x 5}}, {wait: 25}, {crash: N-2}, {wait: 600}]
