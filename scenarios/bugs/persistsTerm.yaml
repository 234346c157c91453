# yaml-language-server: $schema=../schema.json
title: Not persisting currentTerm
summary: A node restarts in an old term.
description: |
  A node must write currentTerm to disk before it replies to a message (Figure 2). If it forgets its term in a
  crash, it can take part in an old term again.
tags: [bug, crash]
profile: paper
rules: {persistsTerm: false}
sections:
  - title: A vote in term 1
    text: |
      N-1 and N-2 are candidates in term 1. N-3 votes for N-1, which wins.
    uses: [leader election]
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: {from: N-1, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
      - expect: {violations: none, leaders: N-1}
  - title: N-3 enters term 1 again
    text: |
      N-3 crashes and restarts in term 0. N-2's RequestVote moves it to term 1, which it treats as a new term, so it
      votes again.
    tests: [persistent currentTerm]
    steps:
      - crash: N-3
      - expect: {violations: [Terms Never Go Back]}
      - restart: N-3
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Terms Never Go Back, Election Safety]}
