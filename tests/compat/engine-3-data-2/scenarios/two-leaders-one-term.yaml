# yaml-language-server: $schema=../schema.json
title: Two leaders in one term
about: |
  Two leaders at a time are harmless. Two leaders in one *term* must never be. Here they can: a server forgets its
  vote when it restarts.
tags: [challenge, election, crash]
rules: {persistsVote: false}
sections:
  - title: A short memory
    prose: |
      Three nodes have just started. A server keeps its term and its log on disk, but not its vote: the rule
      `persistsVote` is off. From here on it is your turn.
    steps:
      - expect:
          leaders: none
          term: 0
          waiting: 0
challenge:
  grade: 3
  goal: Two nodes have been elected in the same term.
  parts:
    - words: a term has had two leaders
      expect: {violations: Election Safety}
  may: {timeout: any, deliver: any, crash: 1, restart: 1}
  stars: [8, 10, 14]
  hints:
    - Both need two votes of three, in the same term. So somebody has to vote twice.
    - A server that restarts knows its term, and believes that it has not voted there.
    - Two nodes can stand for election at the same time. The third one decides, and decides again.
  solved: |
    One node has voted for both, with a crash between. Two leaders can now write different entries of the same term,
    and nothing tells them apart. So a server has its vote on disk before it says yes (Figure 2). The promise of one
    leader in a term rests on that small write.
  solution:
    - timeout: N-1
    - timeout: N-3
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - crash: N-2
    - restart: N-2
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3, type: RequestVoteReply}
  wrong:
    - timeout: N-1
    - timeout: N-3
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3}
