title: A restarted node wins alone, applies its own removal and steps down, all in one event
nodes: 1
rules: {appliesConfigOnAppend: false}
steps:
  - timeout: N-1
  - request: {node: N-1, command: join N-2}
  - drain
  - request: {node: N-1, command: leave N-1}
  - drain
  - crash: N-1
  - restart: N-1
  - timeout: N-1
  - expect: {notes: {N-1: [elected, leader-removed]}}
