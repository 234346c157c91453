title: A rule would have rejected a vote only because of a vote from an earlier term
nodes: 4
rules: {votesOncePerTerm: false, preVote: true, checkQuorum: true, pipelining: true, leaseReads: true, keepsOldVote: true, snapshotAfter: 3}
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 1-21, lossPercent: 5, duplicatePercent: 5, reorder: true}
clients: {count: 2, timeout: 0}
disk: {mode: instant, latency: 1-60}
seed: 44
steps:
  - campaign: N-2
  - timed: {until: {elapsed: 29}, count: 200}
  - request: {node: N-2, command: add x 1}
  - wait: 161
  - request: {node: N-2, client: C-2, command: add x 1}
  - wait: 112
  - timeout: N-3
  - timed: {until: {elapsed: 102}, count: 200}
  - crash: N-2
  - wait: 117
  - retry: N-3
  - timed: {until: {elapsed: 67}, count: 200}
  - crash: N-4
  - timed: {until: {elapsed: 33}, count: 200}
  - retry: N-1
  - wait: 70
  - restart: N-2
  - wait: 229
  - expect: {violations: [Election Safety]}
