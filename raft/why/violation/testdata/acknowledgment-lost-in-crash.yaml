title: A crash erases one of two entries that were acknowledged before their flush
disk: buffered
rules: {acksAfterFlush: false}
nodes: 5
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - flush: N-1
  - drop: {from: N-1, to: N-4, all: true}
  - drop: {from: N-1, to: N-5, all: true}
  - deliver: {from: N-1, to: N-2}
  - deliver: {from: N-1, to: N-3}
  - drain: {nodes: [N-1]}
  - flush: N-3
  - crash: N-2
  - restart: N-2
  - isolate: N-1
  - timeout: N-5
  - drain: {until: elected}
