title: A command waits for a session
rules: {sessions: true}
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, drain]
