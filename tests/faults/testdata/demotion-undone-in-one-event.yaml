title: A leader applies a demotion and the entry that undoes it in the same event
nodes: 3
rules: {appliesConfigOnAppend: false, oneChangeAtATime: false, jointConsensus: false, maxEntries: 10}
clients: 2
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: demote N-3}
  - request: {node: N-1, client: C-2, command: members N-1 N-2 N-3}
  - drop: {to: N-2}
  - heartbeat: N-1
  - deliver: {to: N-2}
  - deliver: {from: N-2}
  - expect: {notes: {N-1: demotion-sent}}
