# yaml-language-server: $schema=../schema.json
title: Counting a duplicated vote twice
summary: One voter is counted as two.
description: |
  The network can duplicate any message. A candidate must therefore count distinct *voters*, not replies, when it
  checks for a majority (§5.2).
tags: [bug, election]
profile: paper
nodes: 5
rules: {countsVotersOnce: false}
sections:
  - title: One vote arrives twice
    text: |
      N-1 and N-2 are candidates in term 1. N-3 votes for N-1, and the network delivers the reply twice. Including
      its own vote, N-1 counts three of five and becomes leader.
    uses: [leader election]
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: {from: N-1, to: N-3, type: RequestVote}
      - duplicate: {from: N-3, to: N-1, type: RequestVoteReply}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
      - expect: {violations: none}
  - title: A real majority elects N-2
    text: |
      N-4 and N-5 have not voted yet. They legitimately elect N-2, so term 1 now has two leaders.
    tests: [majority of distinct voters]
    steps:
      - deliver: {from: N-2, to: N-4, type: RequestVote}
      - deliver: {from: N-2, to: N-5, type: RequestVote}
      - deliver: {from: N-4, to: N-2, type: RequestVoteReply}
      - deliver: {from: N-5, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Election Safety]}
