# yaml-language-server: $schema=../schema.json
title: A server with a vote and an empty log
about: |
  A new server knows nothing. If it has a vote at once, it counts for majorities, and cannot help to form one
  until it has the whole log: meanwhile one crash is enough to stop the cluster (§6, diss. §4.2.1).
tags: [bug, membership]
profile: paper
rules: {catchesUpFirst: false, jointConsensus: false}
sections:
  - title: One is down, and one joins
    prose: |
      N-3 is down. Two of three are left, which is enough. N-4 is to join, and is still slow to answer.
    uses: [leader election, membership]
    steps:
      - timeout: N-1
      - drain
      - crash: N-3
      - ask: {node: N-1, command: join N-4}
      - isolate: N-4
      - drain
      - expect: {leaders: N-1, roles: {N-3: down, N-4: follower}}
  - title: Nothing is committed any more
    prose: |
      Of four servers three are a majority, and only two have anything to say. The cluster has become larger, and
      stands still.
    tests: [new servers catch up before they have a vote]
    steps:
      - ask: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          servers: {N-1: [N-1, N-2, N-3, N-4]}
          commit: {N-1: 1}
          answers: none
