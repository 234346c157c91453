title: A retry is applied only once
seed: 1311
rules: {maxEntries: 8, exactlyOnce: true}
clients: {timeout: 200}
timers: {mode: running}
steps: [{wait: 400}, {request: {node: N-1, command: add x 5}}, {wait: 400}]
