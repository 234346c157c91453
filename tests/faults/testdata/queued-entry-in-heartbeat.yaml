# The heartbeat carries entry 3, although no follower has acknowledged entry 2.
title: A heartbeat sends a queued entry
rules: {maxEntries: 8}
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, {request: {node: N-1, command: set x 2}}, {heartbeat: N-1}]
