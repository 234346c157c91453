# yaml-language-server: $schema=../schema.json
title: Committed alone
about: |
  An entry is committed once a majority stores it (§5.3): then every later majority has a server that knows it.
  This leader commits what only it has.
tags: [bug, log]
profile: paper
rules: {commitNeedsMajority: false}
sections:
  - title: Too early
    prose: |
      N-1 is elected and appends the first entry of its term. No follower has stored it yet, and N-1 applies it.
    uses: [leader election]
    tests: [commit rule]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - expect: {violations: none, commit: {N-1: 1}}
  - title: Too late
    prose: |
      N-1 crashes. N-2 and N-3 have never heard of the entry and elect N-2. The new leader lacks it, and applies another entry in
      its place at once.
    steps:
      - crash: N-1
      - timeout: N-2
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Leader Completeness, State Machine Safety]}
