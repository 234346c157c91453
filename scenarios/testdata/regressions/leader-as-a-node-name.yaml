title: Refer to the current leader without knowing which node it is
nodes: 5
timers: {mode: running}
steps:
  - timed: {until: elected}
  - request: {node: leader, command: set x 1}
  - wait: 200
  - expect: {stateMachine: {leader: {x: 1}, follower: {x: 1}}}
  - crash: leader
  - expect: {leaders: none}
