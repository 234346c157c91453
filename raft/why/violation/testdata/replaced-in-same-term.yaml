title: A leader replaces an entry with one that has the same index and term
nodes: 3
rules: {leaderAppendOnly: false, persistsTerm: false, preVote: true, snapshotAfter: 3}
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 1-57, lossPercent: 5, duplicatePercent: 5, reorder: true}
clients: {count: 2, timeout: 0}
disk: {mode: instant, latency: 1-60}
seed: 702011542
steps:
  - campaign: N-3
  - timed: {until: {elapsed: 27}, count: 200}
  - request: {node: N-2, command: get x}
  - request: {node: N-3, client: C-2, command: get x}
  - timed: {until: {elapsed: 116}, count: 200} # N-3 becomes leader of term 1, committed through index 2
  - retry: N-3
  - timed: {until: {elapsed: 64}, count: 200}
  - request: {node: N-3, client: C-2, command: add x 1}
  - timed: {until: {elapsed: 116}, count: 200} # committed through index 3
  - crash: N-2
  - crash: N-3
  - timed: {until: {elapsed: 119}, count: 200}
  - restart: N-2
  - restart: N-3
  - campaign: N-2
  - timed: {until: {elapsed: 106}, count: 200}
  - expect: {violations: [Terms Never Go Back, Leader Append-Only, Log Matching, Election Safety]}
