title: One message of a broadcast is duplicated
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, {duplicate: {from: N-1, to: N-2}}, drain]
