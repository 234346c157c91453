title: One link has a higher latency than the others
steps:
  - network: {from: N-1, to: N-3, latency: 100-120}
  - timeout: N-1
  - wait: 99
  - expect: {leaders: N-1, term: {N-2: 1, N-3: 0}}
  - wait: 21
  - expect: {term: {N-3: 1}}
