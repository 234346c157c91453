title: A learner that missed its own promotion still votes when a candidate needs it
rules: {jointConsensus: false}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: learner N-4}
  - drain
  - request: {node: N-1, command: promote N-4}
  - handle: N-4
  - cut: {from: N-1, to: N-4}
  - drain
  - crash: N-1
  - expect: {members: {N-2: [N-1, N-2, N-3, N-4]}, roles: {N-4: learner}}
  - timeout: N-2
  - drain
  - expect: {leaders: N-2, violations: none}
