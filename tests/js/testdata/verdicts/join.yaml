title: A join stops halfway
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: join N-4}}, drain]
