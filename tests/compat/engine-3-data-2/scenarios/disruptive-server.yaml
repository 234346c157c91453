# yaml-language-server: $schema=schema.json
title: A node that comes back too keen
about: |
  A node that hears nobody campaigns again and again, and its term grows with
  every try. When it returns, the working leader meets that higher term and
  must step down, although nothing was wrong with it.

  The scenario `pre-vote` shows the cure.
tags: [election, partition]
sections:
  - title: Everything works
    prose: |
      N-1 leads, and all agree.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          commit: 1
  - title: Alone, and trying
    prose: |
      N-3 is cut off. Its timer runs out three times, and each time it enters
      a new term. Nobody hears its vote requests.
    steps:
      - isolate: N-3
      - timeout: N-3
      - timeout: N-3
      - timeout: N-3
      - expect:
          roles: {N-1: leader, N-2: follower, N-3: candidate}
          term: {N-1: 1, N-2: 1, N-3: 4}
  - title: A leader falls
    prose: |
      N-3 is reachable again. The next heartbeat of N-1 meets term 4. A message
      of a higher term ends every leadership (§5.1), so N-1 steps down and the
      cluster needs another election.
    tests: [disruption]
    steps:
      - rejoin: N-3
      - heartbeat: N-1
      - drain
      - expect:
          leaders: none
          term: {N-1: 4, N-3: 4}
  - title: Starting over
    prose: |
      N-1 is elected anew. Nothing was lost but time.
    steps:
      - timeout: N-1
      - drain
      - expect:
          leaders: N-1
          term: 5
          log: [1 no-op, 5 no-op]
          violations: none
