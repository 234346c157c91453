title: An entry commits only after a new election
rules: {maxEntries: 8}
steps: [{timeout: N-1}, drain, {crash: N-3}, {request: {node: N-1, command: set x 1, hold: response}}, drain, {crash: N-1}, {restart: N-1}, {timeout: N-1}, drain]
