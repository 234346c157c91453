# yaml-language-server: $schema=schema.json
title: Check-quorum
about: |
  A leader that is cut off stays leader in its own eyes, and its clients wait
  in vain. With *check-quorum* a leader looks, once per election timeout,
  whether a majority has answered it lately, and steps down if not
  (dissertation, §6.2).
tags: [election, partition, extensions]
rules: {checkQuorum: true}
sections:
  - title: A leader with a majority
    prose: |
      N-1 leads. When its timer runs out, the others have answered: it stays in
      office, and starts to count anew.
    tests: [quorum held]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - timeout: N-1
      - expect: {leaders: N-1}
  - title: A leader alone
    prose: |
      N-1 is cut off. Nobody answers its heartbeats. The next time its timer
      runs out, it has heard from one of three voters, itself, and steps down.
    tests: [quorum lost]
    steps:
      - isolate: N-1
      - heartbeat: N-1
      - timeout: N-1
      - expect:
          leaders: none
          roles: {N-1: follower}
          term: 1
  - title: A client that is told
    prose: |
      A client that asks N-1 now is not kept waiting: it is asked to retry, and
      finds the new leader elsewhere.
    tests: [retry]
    steps:
      - ask: {node: N-1, command: set x 1}
      - timeout: N-2
      - drain
      - ask: {node: N-2, command: set x 1}
      - drain
      - expect:
          answers: [retry, result x = 1]
          leaders: N-2
          violations: none
