title: Two leaders of one term create different entries at the same index
nodes: 3
rules: {electionNeedsMajority: false, commitNeedsMajority: false, pipelining: true, maxEntries: 3, snapshotAfter: 3}
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 1-75, lossPercent: 5, duplicatePercent: 5, reorder: true}
clients: {count: 2, timeout: 0}
disk: {mode: instant, latency: 1-60}
seed: 361
steps:
  - timed: {until: {elapsed: 99}, count: 200}
  - request: {node: N-2, command: join N-2}
  - wait: 88 # N-2 becomes leader of term 1, committed through index 1
  - request: {node: N-2, command: leave N-4}
  - timed: {until: {elapsed: 88}, count: 200} # N-1 becomes leader of term 1, committed through index 2
  - request: {node: N-1, command: get x}
  - timed: {until: {elapsed: 67}, count: 200}
  - expect: {violations: [Election Safety, Log Matching, State Machine Safety]}
