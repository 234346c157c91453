title: An acknowledgment waits for the disk while a late heartbeat deletes its entry
disk: buffered
rules: {keepsMatchingEntries: false, reportsMatchedOnly: false}
steps:
  - timeout: N-1
  - drain
  - isolate: N-3
  - heartbeat: {node: N-1, to: N-2}
  - delay: {from: N-1, to: N-2}
  - request: {node: N-1, command: set x 1}
  - flush: N-1
  - deliver: {from: N-1, to: N-2, nth: 2}
  - deliver: {from: N-1, to: N-2}
  - flush: N-2
  - deliver: {from: N-2, to: N-1}
  - crash: N-1
  - heal
  - timeout: N-3
  - drain
  - expect: {violations: [Leader Completeness, State Machine Safety]}
