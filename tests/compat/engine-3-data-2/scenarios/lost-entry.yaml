# yaml-language-server: $schema=../schema.json
title: A confirmed command is lost
about: |
  What a client was told must stay true. Here one small rule is missing, and a message that comes late is all it
  takes.
tags: [challenge, log, safety]
rules: {keepsMatchingEntries: false, maxEntries: 10}
sections:
  - title: A follower that tidies up
    prose: |
      N-1 leads. It has a client's command as entry 2, and has sent it to N-2 and N-3. Followers are too tidy here:
      after every message they delete all that stands behind its entries. Raft deletes only what conflicts, but the
      rule `keepsMatchingEntries` is off. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - expect:
          leaders: N-1
          log: {N-1: [1, 1], N-2: [1], N-3: [1]}
          waiting: 2
challenge:
  grade: 4
  goal: N-1 has committed entry 3, and a later leader does not have it.
  parts:
    - words: N-1 has committed entry 3
      expect: {commit: {N-1: at least 3}}
    - words: a later leader lacks an entry that was committed
      expect: {violations: Leader Completeness}
  may: {timeout: any, deliver: any, heartbeat: any, ask: any}
  stars: [8, 10, 14]
  hints:
    - Entry 3 has to be stored by a follower, be committed, and be gone again.
    - A message that ends with entry 2 cuts off entry 3. One like that is on its way already.
    - So entry 3 has to arrive before it. A heartbeat brings a follower all that it lacks, however late it was sent.
    - Who has lost the entry can win the next election, with the vote of the node that never had it.
  solved: |
    A late message said nothing new, and still it cut off an entry that had been counted. N-1 was right to commit it:
    it could not know that a follower forgets. Messages may be late, come twice, or overtake each other. So a follower
    deletes only what conflicts with the leader's log (§5.3).
  solution:
    - ask: {node: N-1, command: set y 2}
    - heartbeat: N-1
    - deliver: {from: N-1, to: N-2, nth: 2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
  wrong:
    - ask: {node: N-1, command: set y 2}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - timeout: N-3
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3}
