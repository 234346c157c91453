title: A lagging candidate deposes the leader
steps: [{timeout: N-1}, drain, {isolate: N-3}, {request: {node: N-1, command: set x 1}}, drain, heal, {timeout: N-3}, drain, {timeout: N-2}, drain]
