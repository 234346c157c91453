title: A crash erases the configuration under which the leader committed an entry
nodes: 2
disk: buffered
rules: {parallelLeaderWrite: true}
steps:
  - timeout: N-2
  - drain
  - request: {node: N-2, command: members N-1}
  - flush: N-2
  - request: {node: N-2, command: set x 1}
  - request: {node: N-2, command: set x 2}
  - repeat: {count: 2, steps: [{deliver: {from: N-2, to: N-1}}, {flush: N-1}, {deliver: {from: N-1, to: N-2}}]}
  - crash: N-2
  - deliver: {from: N-2, to: N-1}
  - expect: {commit: {N-1: 3}, violations: none}
