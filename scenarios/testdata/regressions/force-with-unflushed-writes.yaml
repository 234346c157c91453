title: A forced configuration is durable even if the survivor has unflushed writes
disk: buffered
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - crash: N-2
  - crash: N-3
  - forceConfiguration: [N-1]
  - crash: N-1
  - restart: N-1
  - timeout: N-1
  - drain
  - expect: {leaders: N-1, members: {N-1: [N-1]}}
