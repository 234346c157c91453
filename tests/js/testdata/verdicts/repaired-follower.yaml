title: The majority needs a follower whose log is repaired first
rules: {maxEntries: 8}
steps: [{timeout: N-1}, drain, {crash: N-3}, {request: {node: N-1, command: set x 1}}, drain, {timeout: N-2}, drain, {crash: N-1}, {restart: N-3}, {heartbeat: N-2}, drain]
