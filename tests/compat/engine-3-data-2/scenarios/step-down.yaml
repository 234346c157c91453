# yaml-language-server: $schema=../schema.json
title: The leader gives up
about: |
  Nobody can dismiss a leader. Still there is a way to make it give up its office, and you need not crash anything.
tags: [challenge, election, terms]
sections:
  - title: N-1 leads
    prose: |
      N-1 was elected in term 1, and all logs are equal. Nothing is on its way. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          commit: 1
          waiting: 0
challenge:
  grade: 1
  goal: N-1 does not lead any more. It is a follower.
  parts:
    - words: N-1 is a follower
      expect: {roles: {N-1: follower}}
  may: {timeout: any, deliver: any}
  stars: [2, 4, 7]
  hints:
    - Every message names the term of its sender. A server that reads of a later term than its own believes it.
    - Who else could enter a later term? A follower that loses patience does.
    - The other node does not have to win its election.
  solved: |
    N-1 read of a later term and became a follower at once (§5.1). It did not ask whether anybody leads that term. If
    nobody does, the cluster takes no commands until the next election. So a node that was cut off for a while can
    unseat a leader who does its work well. The rule `preVote` is there to prevent that.
  solution:
    - timeout: N-3
    - deliver: {from: N-3, to: N-1}
  wrong:
    - timeout: N-1
    - timeout: N-3
    - deliver: {from: N-3, to: N-2}
