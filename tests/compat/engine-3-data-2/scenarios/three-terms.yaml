# yaml-language-server: $schema=../schema.json
title: Three terms and no leader
about: |
  A term has at most one leader. It may also have none. Let three terms go by, and spoil the third one for everybody.
tags: [challenge, election, terms]
sections:
  - title: Nobody leads
    prose: |
      Three nodes have just started, in term 0. From here on it is your turn.
    steps:
      - expect:
          leaders: none
          term: 0
          waiting: 0
challenge:
  grade: 2
  goal: All nodes are in term 3, and each has voted for itself there. Nobody has ever led.
  parts:
    - words: all nodes are in term 3
      expect: {term: 3}
    - words: each has voted for itself
      expect: {vote: {N-1: N-1, N-2: N-2, N-3: N-3}}
    - words: nobody ever leads
      expect: {leaders: some}
      when: never
  may: {timeout: any, deliver: any}
  stars: [7, 8, 9]
  hints:
    - A candidate whose timer runs out once more gives up its election, and begins another one in the next term.
    - Three timeouts for each node will do. That makes nine, and it can be done with fewer.
    - Who reads a request for its vote enters the term that the request names, and skips those between.
  solved: |
    Nobody can win term 3 any more: all votes are given. Terms are only numbers, and it does no harm that some have no
    leader. It costs time, though. So each server draws its election timeout anew, within a range: sooner or later one
    of them is alone for long enough to win (§5.2).
  solution:
    - timeout: N-1
    - timeout: N-1
    - deliver: {from: N-1, to: N-2, term: 2}
    - deliver: {from: N-1, to: N-3, term: 2}
    - timeout: N-1
    - timeout: N-2
    - timeout: N-3
  wrong:
    - timeout: N-1
    - timeout: N-1
    - timeout: N-1
    - deliver: {from: N-1, to: N-2, term: 3}
    - deliver: {from: N-1, to: N-3, term: 3}
