# yaml-language-server: $schema=../schema.json
title: Not persisting votedFor
summary: A node restarts and votes again.
description: |
  A node must write votedFor to disk before it sends its vote (Figure 2). If it forgets the vote in a crash, it can
  vote again in the same term.
tags: [bug, crash]
profile: paper
rules: {persistsVote: false}
sections:
  - title: The first vote
    text: |
      N-1 and N-2 are candidates in term 1. N-3 votes for N-1, which wins.
    uses: [leader election]
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: {from: N-1, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
      - expect: {violations: none, leaders: N-1}
  - title: The second vote
    text: |
      N-3 crashes and restarts. It remembers that it is in term 1 but not that it has voted, so it also votes for
      N-2.
    tests: [persistent votedFor]
    steps:
      - crash: N-3
      - restart: N-3
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Election Safety]}
