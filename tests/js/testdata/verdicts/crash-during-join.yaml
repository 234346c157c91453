title: A leader crashes while a node joins
rules: {maxEntries: 8}
timers: {mode: running}
steps: [{timeout: N-1}, {wait: 80}, {request: {node: N-1, command: join N-4}}, {deliver: {type: ClientRequest}}, {deliver: {from: N-1, to: N-4}}, {crash: N-1}, {wait: 400}]
