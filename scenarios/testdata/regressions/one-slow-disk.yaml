title: The disk of one node stalls while time runs
disk: buffered
steps:
  - timeout: N-1
  - wait: 200
  - override: {node: N-1, disk: {latency: 5000}}
  - timeout: N-2
  - wait: 4000
  - expect: {leaders: N-2, pendingWrites: {N-2: 0, N-3: 0}, commit: {N-1: 1, N-2: 2}}
  - expect: {pendingWrites: {N-1: 2}}
  - override: {node: N-1}
  - wait: 20
  - expect: {pendingWrites: {N-1: 0}}
