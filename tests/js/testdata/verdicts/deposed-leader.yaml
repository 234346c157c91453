title: A stale leader with a waiting client returns
steps: [{timeout: N-1}, drain, {isolate: N-1}, {request: {node: N-1, command: set x 1}}, {timeout: N-2}, drain, heal, {heartbeat: N-1}, drain]
