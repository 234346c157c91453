title: A new leader inherits a committed entry
rules: {leaderNoOp: false}
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, drain, {crash: N-1}, {timeout: N-2}, drain]
