title: A second vote with a buffered disk
rules: {votesOncePerTerm: false}
disk: buffered
steps:
  - cut: {from: N-1, to: N-2}
  - cut: {from: N-2, to: N-1}
  - timeout: N-1
  - timeout: N-2
  - drain
  - expect: {violations: [Election Safety]}
