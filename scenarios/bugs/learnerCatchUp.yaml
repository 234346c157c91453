# yaml-language-server: $schema=../schema.json
title: Adding a voter before it has caught up
summary: An empty voter blocks commits.
description: |
  A new node has an empty log. If it becomes a voter immediately instead of starting as a learner (non-voter), it
  increases the quorum size but cannot help commit until it has the whole log. Until then, a single crash can stop
  the cluster (§6, dissertation §4.2.1).
tags: [bug, membership]
profile: paper
rules: {learnerCatchUp: false, jointConsensus: false}
sections:
  - title: One node is down, and another joins
    text: |
      N-3 is down, but the other two nodes are still a majority. N-4 is added and is slow to respond.
    uses: [leader election, membership change]
    steps:
      - timeout: N-1
      - drain
      - crash: N-3
      - request: {node: N-1, command: join N-4}
      - isolate: N-4
      - drain
      - expect: {leaders: N-1, roles: {N-3: down, N-4: follower}}
  - title: The cluster cannot commit
    text: |
      A majority of four is three, and only two nodes are responding. Adding a node has made the cluster
      unavailable.
    tests: [learners catch up before they vote]
    steps:
      - request: {node: N-1, command: set x 1}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          members: {N-1: [N-1, N-2, N-3, N-4]}
          commit: {N-1: 1}
          responses: none
