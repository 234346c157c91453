# yaml-language-server: $schema=../schema.json
title: Committing without a majority
summary: The leader commits on its own.
description: |
  An entry is committed once a majority stores it (§5.3), because every later quorum then includes a node that has
  it. This leader commits entries that only it has.
tags: [bug, replication]
profile: paper
rules: {commitNeedsMajority: false}
sections:
  - title: The leader commits alone
    text: |
      N-1 is elected and appends the first entry of its term. It commits and applies the entry before any follower
      has stored it.
    uses: [leader election]
    tests: [commit rule]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - expect: {violations: none, commit: {N-1: 1}}
  - title: The next leader lacks the entry
    text: |
      N-1 crashes. N-2 and N-3 never received the entry, and they elect N-2. The new leader immediately applies a
      different entry at the same index.
    steps:
      - crash: N-1
      - timeout: N-2
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Leader Completeness, State Machine Safety]}
