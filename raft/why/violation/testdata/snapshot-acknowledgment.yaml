title: A leader takes the acknowledgment of a snapshot to cover its whole log
nodes: 5
rules: {keepsMatchingEntries: false, matchIndexFromRequest: false, pipelining: true, snapshotAfter: 3}
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 1-68, lossPercent: 5, duplicatePercent: 5, reorder: true}
clients: {count: 2, timeout: 0}
disk: {mode: buffered, latency: 1-60}
seed: 186
steps:
  - wait: 143
  - request: {node: N-1, client: C-2, command: join N-5}
  - timed: {until: {elapsed: 85}, count: 200}
  - request: {node: N-5, command: add x 1}
  - timed: {until: {elapsed: 116}, count: 200} # N-5 becomes leader of term 1
  - crash: N-1
  - timed: {until: {elapsed: 17}, count: 200}
  - request: {node: N-5, client: C-2, command: get x}
  - wait: 110 # committed through index 2
  - restart: N-1
  - wait: 108
  - request: {node: N-5, client: C-2, command: add x 1}
  - timed: {until: {elapsed: 113}, count: 200} # committed through index 3
  - isolate: N-5
  - timed: {until: {elapsed: 111}, count: 200}
  - isolate: {node: N-5, mode: hold}
  - wait: 288 # N-4 becomes leader of term 2
  - transfer: {node: N-5, to: N-1}
  - wait: 156
  - expect: {violations: [Leader Completeness, State Machine Safety]}
