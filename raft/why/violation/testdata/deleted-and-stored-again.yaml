# The deletion leaves the log as it was, but it postpones the snapshot that would have survived the crash.
title: A follower deletes an entry and stores it again in the same event
rules: {keepsMatchingEntries: false, persistsLog: false, maxEntries: 2}
overrides: {N-2: {rules: {snapshotAfter: 1}}}
steps:
  - timeout: N-1
  - drain: {until: elected}
  - request: {node: N-1, command: set x 1}
  - drop: {all: true}
  - heartbeat: N-1
  - deliver: {from: N-1, to: [N-2, N-3]}
  - drop: {from: N-2, to: N-1}
  - drain
  - heartbeat: N-1
  - deliver: {from: N-1, to: N-2}
  - drop: {all: true}
  - crash: [N-1, N-2, N-3]
  - restart: [N-2, N-3]
  - timeout: N-3
  - drain: {until: elected}
  - expect: {violations: Leader Completeness}
