# yaml-language-server: $schema=../schema.json
title: Voting twice in one term
summary: Two candidates win the same term.
description: |
  A node votes at most once per term, first come, first served (§5.2). Here it grants every request. Two candidates
  share one voter, and the result is a split brain with two leaders in the same term.
tags: [bug, election]
profile: paper
rules: {votesOncePerTerm: false}
sections:
  - title: Two candidates
    text: |
      N-1 and N-2 time out at the same moment. Both move to term 1 and vote for themselves, so N-3 has the deciding
      vote.
    uses: [leader election]
    steps:
      - timeout: N-1
      - timeout: N-2
      - expect: {violations: none}
  - title: N-3 votes for both
    text: |
      N-1 asks first and wins. When N-2 asks in the same term, N-3 grants its vote again. Elections are safe because
      any two majorities share a node, but only if that node does not vote for both candidates.
    tests: [one vote per term]
    steps:
      - deliver: {from: N-1, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
      - expect: {violations: none, leaders: N-1}
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Election Safety]}
