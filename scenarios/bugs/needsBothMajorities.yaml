# yaml-language-server: $schema=../schema.json
title: Joint consensus with only one majority
summary: One configuration decides alone.
description: |
  The nodes cannot all switch to a new configuration at the same instant, so a membership change goes through a
  joint configuration. While it is in effect, every decision needs a majority of both the old and the new members
  (§6).
tags: [bug, membership]
profile: paper
rules: {needsBothMajorities: false}
sections:
  - title: N-1 shrinks the cluster to itself
    text: |
      N-1 leads a three-node cluster and is asked to become its only member. The joint configuration also needs a
      majority of the three old members, but N-1 counts only the new membership, which is itself.
    uses: [leader election, joint consensus]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: members N-1}
      - expect:
          members: {N-1: [N-1]}
          commit: {N-1: 3}
  - title: The old members elect a leader
    text: |
      N-2 and N-3 know nothing about the change. They are a majority of the old configuration, and they elect N-2.
    tests: [joint consensus needs both majorities]
    steps:
      - isolate: N-1
      - timeout: N-2
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
