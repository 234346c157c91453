title: An entry of an earlier term reaches a majority
rules: {leaderNoOp: false}
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, {crash: N-1}, drain, {restart: N-1}, {crash: N-3}, {timeout: N-1}, drain]
