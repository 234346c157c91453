title: An unflushed entry is acknowledged twice before a crash
disk: buffered
rules: {acksAfterFlush: false}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - flush: N-1
  - drop: {from: N-1, to: N-3, all: true}
  - deliver: {from: N-1, to: N-2}
  - drain: {nodes: [N-1]}
  - heartbeat: N-1
  - drop: {from: N-1, to: N-3, all: true}
  - deliver: {from: N-1, to: N-2}
  - deliver: {from: N-2, to: N-1}
  - crash: N-2
  - restart: N-2
  - isolate: N-1
  - timeout: N-3
  - flush: N-3
  - deliver: {from: N-3, to: N-2}
  - flush: N-2
  - deliver: {from: N-2, to: N-3}
