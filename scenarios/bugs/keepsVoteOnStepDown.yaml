# yaml-language-server: $schema=../schema.json
title: Clearing votedFor on step-down
summary: A former leader votes again.
description: |
  votedFor belongs to a *term*, not to a role. A leader that steps down without changing terms has still voted for
  itself in that term (Figure 2).
tags: [bug, election]
profile: paper
rules: {keepsVoteOnStepDown: false, checkQuorum: true, leaderNoOp: false}
sections:
  - title: The leader steps down in the same term
    text: |
      N-1 and N-3 are candidates in term 1, and N-1 wins with N-2's vote. No follower responds to it in time, so
      CheckQuorum makes it step down, still in term 1.
    uses: [leader election, CheckQuorum]
    steps:
      - timeout: N-1
      - timeout: N-3
      - deliver: {from: N-1, to: N-2, type: RequestVote}
      - deliver: {from: N-2, to: N-1, type: RequestVoteReply}
      - expect: {leaders: N-1}
      - timeout: N-1
      - expect: {leaders: none, term: {N-1: 1}, violations: none}
  - title: N-1 votes again
    text: |
      N-3's RequestVote is still in flight. N-1 cleared its vote when it stepped down, so it votes a second time in
      term 1.
    tests: [one vote per term]
    steps:
      - deliver: {from: N-3, to: N-1, type: RequestVote}
      - deliver: {from: N-1, to: N-3, type: RequestVoteReply}
      - expect: {violations: [Election Safety]}
