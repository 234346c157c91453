title: "A rule changes the rejection of a vote, which is not unsafe by itself"
nodes: 2
rules: {keepsOldVote: true, maxEntries: 2, snapshotAfter: 3}
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 1-53, lossPercent: 5, duplicatePercent: 5, reorder: true}
clients: {count: 2, timeout: 0}
disk: {mode: instant, latency: 1-60}
seed: 4688
steps:
  - timed: {until: {elapsed: 78}, count: 200}
  - request: {node: N-1, command: leave N-1}
  - wait: 200 # N-1 becomes leader of term 1, N-2 becomes leader of term 1
  - expect: {violations: [Election Safety]}
