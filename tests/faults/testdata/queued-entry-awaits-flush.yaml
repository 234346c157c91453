# Entry 3 is queued only for N-3, which is down. N-2 gets it as soon as the leader flushes its disk.
title: An entry waits for the disk, not for an acknowledgment
disk: {mode: buffered, latency: 10}
steps: [{timeout: N-1}, {wait: 100}, {crash: N-3}, {request: {node: N-1, command: set x 1}}, {wait: 40},
  {request: {node: N-1, command: set x 2}}, {wait: 10}]
