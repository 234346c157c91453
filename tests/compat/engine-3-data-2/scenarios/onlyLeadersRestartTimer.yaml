# yaml-language-server: $schema=../schema.json
title: Waiting for one who cannot win
about: |
  A follower waits for its leader, and for nobody else. If every request for a vote restarts its timer,
  a candidate that nobody may elect keeps those waiting who could win (Figure 2, followers).
tags: [bug, election, timers]
profile: paper
rules: {onlyLeadersRestartTimer: false}
each: {N-2: {election: 250}, N-3: {election: 100}}
sections:
  - title: N-3 misses an entry
    prose: |
      A command is committed by N-1 and N-2 while N-3 is cut off. Then N-1 crashes. Only N-2 can be the next
      leader.
    uses: [elections compare logs]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: {node: N-1, command: set x 1}
      - drain
      - crash: N-1
      - rejoin: N-3
      - expect: {log: {N-2: [1, 1], N-3: [1]}}
  - title: The impatient one
    prose: |
      N-3 loses its patience more than twice as fast as N-2. N-2 rejects it each time, and each time begins to wait
      anew. After twenty seconds there is still no leader.
    tests: [what restarts the election timer]
    steps:
      - timers: running
      - wait: 20000
      - expect: {leaders: none, violations: none}
