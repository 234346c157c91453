# yaml-language-server: $schema=../schema.json
title: Applying uncommitted entries
summary: An applied entry is overwritten.
description: |
  Only committed entries are final. If a node applies an entry as soon as it receives it, the entry may later be
  overwritten, after it has already changed the state machine and been seen by clients (§5.3).
tags: [bug, replication]
profile: paper
rules: {appliesCommittedOnly: false}
sections:
  - title: The leader applies an unreplicated entry
    text: |
      N-1 is elected, appends its first entry and applies it. It is then cut off, so the entry reaches no other
      node.
    uses: [leader election, network partition]
    tests: [only committed entries are applied]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - isolate: N-1
      - expect: {violations: none}
  - title: A different entry at the same index
    text: |
      N-2 is elected with N-3's vote and applies its own entry 1. Two state machines have now applied different
      entries at the same index.
    steps:
      - timeout: N-2
      - drain: {until: elected}
      - expect: {violations: [State Machine Safety]}
