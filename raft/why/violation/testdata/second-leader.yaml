title: The second leader of a term replicates an entry to a majority
nodes: 4
rules: {electionNeedsMajority: false, checkQuorum: true, pipelining: true, readIndex: true, maxEntries: 3}
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 1-80, lossPercent: 5, duplicatePercent: 5, reorder: true}
clients: {count: 2, timeout: 0}
disk: {mode: buffered, latency: 1-60}
seed: 171
steps:
  - wait: 200 # N-3 becomes leader of term 1
  - request: {node: N-2, command: get x}
  - wait: 20
  - request: {node: N-3, client: C-2, command: get x}
  - timed: {until: {elapsed: 62}, count: 200} # N-1 becomes leader of term 1
  - timeout: N-1
  - timed: {until: {elapsed: 44}, count: 200} # committed through index 1
  - request: {node: N-3, command: join N-5}
  - wait: 92
  - retry: N-3
  - timed: {until: {elapsed: 94}, count: 200}
  - request: {node: N-3, client: C-2, command: leave N-3}
  - timed: {until: {elapsed: 95}, count: 200}
  - request: {node: N-3, command: add x 1}
  - timed: {until: {elapsed: 14}, count: 200} # committed through index 2
  - campaign: N-1
  - timed: {until: {elapsed: 106}, count: 200} # N-1 becomes leader of term 2
  - expect: {violations: [Election Safety, Leader Completeness]}
