title: A late chunk reply must not restart a snapshot transfer that has finished
rules: {chunkedSnapshots: true, chunkSize: 1}
steps:
  - crash: N-3
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set a 1}
  - request: {node: N-1, command: set b 1}
  - request: {node: N-1, command: set c 1}
  - drain
  - compact: N-1
  - restart: N-3
  - heartbeat: {node: N-1, to: N-3}
  - deliver: {type: InstallSnapshot}
  - duplicate: {type: InstallSnapshotReply}
  - delay: {type: InstallSnapshotReply, nth: 2}
  - drain
  - expect: {matchIndex: {N-1: {N-3: 4}}}
  - deliver: {type: InstallSnapshotReply}
  - expect: {pending: 0}
