title: A leader appends a configuration, commits it alone and steps down in one event
nodes: 3
rules: {checksPrevLog: false, commitNeedsMajority: false, checkQuorum: true, pipelining: true}
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 1-61, lossPercent: 5, duplicatePercent: 5, reorder: true}
clients: {count: 2, timeout: 0}
disk: {mode: instant, latency: 1-60}
seed: 693005291
steps:
  - request: {node: N-3, client: C-2, command: leave N-2}
  - wait: 107
  - request: {node: N-2, client: C-2, command: join N-3}
  - timed: {until: {elapsed: 69}, count: 200}
  - request: {node: N-3, command: add x 1}
  - timed: {until: {elapsed: 7}, count: 200}
  - timeout: N-2
  - wait: 83 # N-3 becomes leader of term 1, committed through index 1
  - request: {node: N-3, command: leave N-3}
  - wait: 78 # committed through index 3
  - timeout: N-1
  - timed: {until: {elapsed: 71}, count: 200} # N-1 becomes leader of term 2
  - expect: {violations: [Log Matching, State Machine Safety, Leader Completeness]}
