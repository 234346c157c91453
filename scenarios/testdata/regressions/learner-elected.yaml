title: A learner that restarts must not start an election
rules: {jointConsensus: false, maxEntries: 10}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: join N-4}
  - drain
  - request: {node: N-1, command: join N-5}
  - deliver: {to: N-5}
  - drop: {from: N-5}
  - crash: N-5
  - restart: N-5
  - timeout: N-5
  - drain
  - expect: {elected: none, leaders: N-1}
