title: Learner commands in clusters of one and two nodes
nodes: 1
steps:
  - timeout: N-1
  - request: {node: N-1, command: demote N-1}
  - expect: {notes: {N-1: last-voter}}
  - request: {node: N-1, command: promote N-2}
  - expect: {notes: {N-1: not-a-learner}}
  - request: {node: N-1, command: demote N-2}
  - expect: {notes: {N-1: not-demotable}}
  - request: {node: N-1, command: learner N-2}
  - expect: {learners: {N-1: [N-2]}, commit: {N-1: 2}}
  - drain
  # A promotion that fails leaves the node a learner, and replication to it continues.
  - isolate: N-2
  - request: {node: N-1, command: promote N-2}
  - wait: 1600
  - heartbeat: N-1
  - expect: {notes: {N-1: catch-up-failed}, learners: [N-2], matchIndex: {N-1: {N-2: 2}}}
  - heal
  - request: {node: N-1, command: promote N-2}
  - drain
  - expect: {members: [N-1, N-2], learners: none}
  - request: {node: N-1, command: learner N-2}
  - expect: {notes: {N-1: already-voter}, learners: none}
  # A demoted node remembers its demotion, although a restart resets its commit index.
  - request: {node: N-1, command: demote N-2}
  - drain
  - heartbeat: N-1
  - drain
  - crash: N-2
  - restart: N-2
  - timeout: {node: N-2, allowNoEffect: true}
  - expect: {roles: {N-2: learner}, leaders: N-1}
  # The two nodes swap roles in one joint change.
  - request: {node: N-1, command: members N-2 learners N-1}
  - drain
  - timeout: N-2
  - drain
  - expect: {leaders: N-2, roles: {N-1: learner}}
  - request: {node: N-2, command: leave N-1}
  - expect: {members: {N-2: [N-2]}, learners: {N-2: none}, violations: none}
