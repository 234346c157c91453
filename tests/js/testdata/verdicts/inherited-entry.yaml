title: A new leader commits an old entry
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, {drop: {from: N-1, to: N-3}}, {deliver: {from: N-1, to: N-2}}, {drop: {to: N-1}}, {timeout: N-2}, drain]
