# yaml-language-server: $schema=../schema.json
title: Two leaders at once
about: |
  Raft promises one leader in a *term*. It does not promise one leader at a *time*. Make two nodes lead at once, each
  in a term of its own, and see why that is harmless.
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
  grade: 2
  goal: Two nodes lead at the same time, each in its own term.
  parts:
    - words: N-1 leads term 1
      expect: {roles: {N-1: leader}, term: {N-1: 1}}
    - words: another node leads a later term, too
      expect: {leaders: at least 2}
  may: {deliver: any, timeout: 2, isolate: 1, rejoin: 1}
  stars: [3, 5, 8]
  hints:
    - A leader that hears nothing does not learn that it has been replaced.
    - A candidate needs two votes of three, and it has its own. Whose vote can it do without?
    - A message that you do not deliver has not arrived. You need no cut for that.
  solved: |
    The new leader leads term 2, and N-1 still believes that it leads term 1. That is harmless: N-1 reaches no majority
    any more, so it can commit nothing. The first message of term 2 that it reads makes it a follower.
  solution:
    - timeout: N-3
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3}
  wrong:
    - timeout: N-3
    - deliver: {from: N-3, to: N-1}
    - deliver: {from: N-1, to: N-3}
