title: A command is repeated after a failure
steps: [{request: {node: N-1, command: add x 1}}, {timeout: N-1}, drain, {request: {node: N-1, command: add x 1}}, drain]
