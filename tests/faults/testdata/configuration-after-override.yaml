title: A follower returns to its applied configuration when its override ends, and then applies the next one
nodes: 3
rules: {appliesConfigOnAppend: false, jointConsensus: false}
steps:
  - override: {node: N-2, rules: {appliesConfigOnAppend: true}}
  - timeout: N-1
  - drain
  - request: {node: N-1, command: leave N-3}
  - drain
  - override: {node: N-2, rules: {appliesConfigOnAppend: false}}
  - heartbeat: N-1
  - deliver: {from: N-1, to: N-2}
  - expect: {notes: {N-2: membership-changed}}
