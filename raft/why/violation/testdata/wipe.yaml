title: The first wipe loses a committed entry, and the later wipe and the disabled rule are harmless
rules: {voteComparesTerms: false}
steps:
  - timeout: N-1
  - drain
  - isolate: N-3
  - request: {node: N-1, command: set x 1}
  - drain
  - crash: N-1
  - crash: N-2
  - wipe: N-2
  - wipe: N-1
  - restart: N-2
  - heal
  - timeout: N-3
  - drain
  - expect: {violations: Leader Completeness}
