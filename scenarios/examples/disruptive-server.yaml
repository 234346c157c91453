# yaml-language-server: $schema=../schema.json
title: A rejoining node disrupts the leader
summary: A higher term deposes the leader.
description: |
  A partitioned node starts one election after another, and its term increases each time. When it rejoins, its
  higher term forces a healthy leader to step down.

  The `pre-vote` scenario shows how to prevent this.
tags: [election, partition]
sections:
  - title: A healthy cluster
    text: |
      N-1 is the leader, and all logs are identical.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          commit: 1
  - title: The isolated node's term grows
    text: |
      N-3 is cut off. Its election timer expires three times, and each time it starts a new term. None of its
      RequestVote messages arrive.
    steps:
      - isolate: N-3
      - timeout: N-3
      - timeout: N-3
      - timeout: N-3
      - expect:
          roles: {N-1: leader, N-2: follower, N-3: candidate}
          term: {N-1: 1, N-2: 1, N-3: 4}
  - title: The leader steps down
    text: |
      N-3 reconnects and rejects N-1's next heartbeat with a reply that carries term 4. A leader that sees a higher
      term must step down (§5.1), so the cluster needs another election.
    tests: [disruption]
    steps:
      - rejoin: N-3
      - heartbeat: N-1
      - drain
      - expect:
          leaders: none
          term: {N-1: 4, N-3: 4}
  - title: An unnecessary election
    text: |
      N-1 is elected again. No data was lost, but the cluster was unavailable until the election ended.
    steps:
      - timeout: N-1
      - drain
      - expect:
          leaders: N-1
          term: 5
          log: [1 no-op, 5 no-op]
          violations: none
