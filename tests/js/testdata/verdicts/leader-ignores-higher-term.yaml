title: A leader adopts a higher term without stepping down
rules: {stepsDown: false}
steps: [{timeout: N-1}, drain, {isolate: N-3}, {request: {node: N-1, command: set x 1}}, drain, heal, {timeout: N-3}, drain]
