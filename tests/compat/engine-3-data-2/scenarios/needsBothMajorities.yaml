# yaml-language-server: $schema=../schema.json
title: A majority too few
about: |
  Servers cannot all switch to a new configuration at the same moment. So Raft goes by way of one in which both
  count: as long as two configurations are joint, nothing is decided without a majority of each (§6).
tags: [bug, membership]
profile: paper
rules: {needsBothMajorities: false}
sections:
  - title: N-1 is to be alone
    prose: |
      N-1 leads three servers, and is to be the only one. The joint configuration needs a majority of the old
      three, too. But N-1 counts only the new one: itself.
    uses: [leader election, joint consensus]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: members N-1}
      - expect:
          servers: {N-1: [N-1]}
          commit: {N-1: 3}
  - title: The old ones decide, too
    prose: |
      N-2 and N-3 have heard nothing of the change. They are a majority of the three servers that they know, and
      elect N-2.
    tests: [joint consensus needs both majorities]
    steps:
      - isolate: N-1
      - timeout: N-2
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
