# yaml-language-server: $schema=../schema.json
title: Comparing logs by length only
summary: A longer but older log wins.
description: |
  Of two logs, the one whose last entry has the higher term is more up to date. Length matters only when those terms
  are equal (§5.4.1). A voter that compares only lengths can elect a node with a long but outdated log.
tags: [bug, election]
profile: paper
rules: {voteComparesTerms: false}
sections:
  - title: A long, uncommitted log
    text: |
      N-1, the leader of term 1, is cut off. It keeps appending commands that it can never commit.
    uses: [leader election, network partition]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - request: {node: N-1, command: set x 1}
      - request: {node: N-1, command: set x 2}
      - expect: {violations: none}
  - title: A short, committed log
    text: |
      N-2 is elected in term 2 and, with N-3, commits its no-op. Their logs are shorter than N-1's but more up to
      date.
    uses: [leader election, log replication]
    steps:
      - timeout: N-2
      - drain
      - expect: {violations: none}
  - title: The longer log wins
    text: |
      The other nodes reject N-1's heartbeat, so it learns of term 2 and steps down. It then starts an election for
      term 3. The voters compare only lengths and elect N-1, which lacks the entry committed in term 2.
    tests: [election restriction]
    steps:
      - rejoin: N-1
      - heartbeat: N-1
      - drain
      - expect: {violations: none, roles: {N-1: follower}}
      - timeout: N-1
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
