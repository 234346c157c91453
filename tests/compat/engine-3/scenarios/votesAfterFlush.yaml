title: A vote that was never written down
about: |
  One vote in a term is a promise, and a crash must not break it. So a vote leaves once it is on disk (Figure 2).
tags: [bug, disks, election, crash]
profile: paper
rules: { votesAfterFlush: false }
disk: steps
sections:
  - title: N-3 votes for N-1
    prose: |
      The vote leaves while it is still on the way to the disk. It is enough: N-1 leads term 1.
    uses: [leader election, slow disks]
    steps:
      - timeout: N-1
      - flush: N-1
      - deliver: { from: N-1, to: N-3 }
      - drain: { nodes: [N-1] }
      - expect: { leaders: N-1 }
  - title: N-3 votes for N-2
    prose: |
      N-3 crashes, and its vote never reaches the disk. After its restart it knows nothing of term 1, and votes in
      it once more.
    tests: [a vote is on disk before it leaves]
    steps:
      - crash: N-3
      - restart: N-3
      - timeout: N-2
      - flush: N-2
      - deliver: { from: N-2, to: N-3 }
      - flush: N-3
      - deliver: { from: N-3, to: N-2 }
      - expect: { violations: [Election Safety] }
