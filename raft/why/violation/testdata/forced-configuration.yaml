title: The survivor of a forced configuration lacks a committed entry
steps:
  - timeout: N-1
  - drain
  - isolate: N-3
  - request: {node: N-1, command: set x 1}
  - drain
  - forceConfiguration: N-3
  - timeout: N-3
  - expect: {violations: Leader Completeness}
