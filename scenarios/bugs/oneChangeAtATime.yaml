# yaml-language-server: $schema=../schema.json
title: Two concurrent membership changes
summary: Two majorities no longer overlap.
description: |
  If two configurations differ by *one* node, their majorities always overlap. If they differ by two, the majorities
  may not. A leader must therefore not start a membership change until the previous one is committed (§6,
  dissertation §4.1).
tags: [bug, membership]
profile: paper
rules: {oneChangeAtATime: false, jointConsensus: false}
sections:
  - title: Two nodes are removed at once
    text: |
      N-1 leads a three-node cluster. It removes N-2 and then, before replicating that change, removes N-3. Its
      latest configuration contains only itself, so it commits both changes alone.
    uses: [leader election, membership change]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: leave N-2}
      - request: {node: N-1, command: leave N-3}
      - expect:
          members: {N-1: [N-1]}
          commit: {N-1: 3}
  - title: The removed nodes elect a leader
    text: |
      N-2 and N-3 know nothing about either change. They are a majority of the old configuration, and they elect
      N-2.
    tests: [one change at a time]
    steps:
      - isolate: N-1
      - timeout: N-2
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
