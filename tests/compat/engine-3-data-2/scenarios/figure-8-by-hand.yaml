# yaml-language-server: $schema=../schema.json
title: Figure 8 by hand
about: |
  The most famous figure of the Raft paper shows how an entry on a majority is overwritten. Do it yourself. Three
  nodes are enough.
tags: [challenge, log, commitment, figures]
rules: {commitsOwnTermOnly: false}
sections:
  - title: Two entries for one place
    prose: |
      N-1 led term 1, and has a client's command as entry 2. N-3 leads term 2, and has a no-op as entry 2. Neither
      entry has reached anybody else. Here a leader commits whatever a majority stores, of whatever term it is: the
      rule `commitsOwnTermOnly` is off. A message carries one entry at most. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drop: {from: N-1, all: true}
      - timeout: N-3
      - deliver: {from: N-3, to: N-2}
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-3, to: N-1, type: RequestVote}
      - drop: {from: N-1, all: true}
      - drop: {from: N-3, all: true}
      - expect:
          leaders: N-3
          log: {N-1: [1 no-op, 1 set x 1], N-2: [1 no-op], N-3: [1 no-op, 2 no-op]}
          commit: 1
          waiting: 0
challenge:
  grade: 4
  goal: N-1 commits `set x 1`, and a later leader does not have it.
  parts:
    - words: N-1 has committed entry 2
      expect: {commit: {N-1: at least 2}}
    - words: a later leader lacks an entry that was committed
      expect: {violations: Leader Completeness}
  may: {timeout: any, deliver: any}
  stars: [11, 13, 18]
  hints:
    - N-1 can commit its entry only as a leader. N-2 will vote for it.
    - Bring the old entry to N-2, but not the no-op that N-1 begins its new term with.
    - Now compare the last entries of N-2 and N-3. The later term wins, however many nodes have the other entry.
    - N-3 still believes that it leads, and stands for no election. Something that waits can tell it better.
  solved: |
    The entry of term 1 was on two nodes of three. Still N-2 had to vote for N-3, whose last entry is of term 2. So
    copies of an old entry prove nothing. With the rule on, N-1 would have waited until an entry of its own term was
    on a majority, and then N-3 could not have won (§5.4.2).
  solution:
    - timeout: N-1
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-3, type: RequestVote}
    - timeout: N-3
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3}
  wrong:
    - timeout: N-1
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - timeout: N-3
