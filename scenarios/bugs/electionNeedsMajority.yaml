# yaml-language-server: $schema=../schema.json
title: Winning an election without a majority
summary: Each candidate elects itself.
description: |
  A candidate becomes leader when a majority of the voters have voted for it (§5.2). Here its own vote is enough, so
  nothing prevents a split brain with two leaders in one term.
tags: [bug, election]
profile: paper
rules: {electionNeedsMajority: false}
sections:
  - title: Both candidates become leader
    text: |
      N-1 and N-2 both time out and start term 1. Each becomes leader before any message has been delivered.
    tests: [election by a majority]
    steps:
      - timeout: N-1
      - expect: {violations: none}
      - timeout: N-2
      - expect: {violations: [Election Safety]}
