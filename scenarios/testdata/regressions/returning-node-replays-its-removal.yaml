title: A node that is added again neither campaigns on its old configuration nor reports its old removal
rules: {jointConsensus: false}
steps:
  - timeout: N-1
  - drain
  - crash: N-3
  - request: {node: N-1, command: leave N-3}
  - drain
  - wipe: N-3
  - restart: N-3
  - timeout: N-3
  - expect: {roles: {N-3: follower}}
  - request: {node: N-1, command: join N-3}
  - deliver: {to: N-3}
  - timeout: N-3
  - expect: {roles: {N-3: follower}, log: {N-3: [1]}}
  - deliver: {from: N-3}
  - deliver: {to: N-3}
  - crash: N-3
  - restart: N-3
  - timeout: N-3
  - expect: {roles: {N-3: follower}, members: {N-3: [N-1, N-2]}}
  - drain
  - expect: {leaders: N-1, members: [N-1, N-2, N-3], never: {notes: removed}}
