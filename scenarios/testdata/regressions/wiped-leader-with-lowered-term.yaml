title: A wiped leader whose term was lowered does not take a reply for one from before its wipe
rules: {stepsDown: false}
steps:
  - timeout: N-1
  - drain
  - crash: N-2
  - wipe: N-2
  - restart: N-2
  - heartbeat: N-1
  - drain
  - crash: N-1
  - timeout: N-2
  - drain
  - request: {node: N-2, command: set x 1}
  - deliver: {from: N-2, to: N-3}
  - edit: {node: N-2, term: 1}
  - deliver: {from: N-3, to: N-2}
  - expect: {leaders: N-2, term: {N-2: 2}, notes: {N-2: matched}, violations: Election Safety}
