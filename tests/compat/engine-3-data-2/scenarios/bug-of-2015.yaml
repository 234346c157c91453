# yaml-language-server: $schema=../schema.json
title: The bug of 2015
about: |
  To change one server at a time is safe, for the majority before and after a change must meet. Everybody believed
  that for a year. Find out what they had missed.
tags: [challenge, membership, safety]
nodes: 4
rules: {commitsBeforeChanges: false, jointConsensus: false, maxEntries: 10}
sections:
  - title: N-1 wants five servers
    prose: |
      N-1 leads four servers, and N-5 is to join them. A server goes by the newest list of servers in its log,
      committed or not. N-1 and N-5 have the entry with five servers. It has reached nobody else.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: join N-5}
      - deliver: {from: N-1, to: N-5}
      - deliver: {from: N-5, to: N-1}
      - deliver: {from: N-1, to: N-5}
      - drop: {from: N-1, all: true}
      - drop: {from: N-5, all: true}
      - expect:
          servers: {N-1: [N-1, N-2, N-3, N-4, N-5], N-5: [N-1, N-2, N-3, N-4, N-5], N-2: [N-1, N-2, N-3, N-4]}
  - title: N-2 leads, and knows of four
    prose: |
      N-3 and N-4 have elected N-2 in term 2, and N-1 has heard of that term. N-2 has committed nothing yet. It could
      change the servers all the same: the rule `commitsBeforeChanges` is off. From here on it is your turn.
    steps:
      - timeout: N-2
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-3, to: N-2}
      - deliver: {from: N-2, to: N-4}
      - deliver: {from: N-4, to: N-2}
      - deliver: {from: N-2, to: N-1}
      - drop: {from: N-1, all: true}
      - drop: {from: N-2, all: true}
      - expect:
          leaders: N-2
          term: {N-1: 2, N-2: 2, N-3: 2, N-4: 2, N-5: 1}
          waiting: 0
challenge:
  grade: 4
  goal: N-2 commits a change of the servers, and a later leader knows nothing of it.
  parts:
    - words: N-2 has committed entry 3
      expect: {commit: {N-2: at least 3}}
    - words: a later leader lacks an entry that was committed
      expect: {violations: Leader Completeness}
  may: {timeout: any, deliver: any, heartbeat: any, ask: any}
  stars: [9, 11, 15]
  hints:
    - Of four servers, three are a majority. Of three servers, two are. What could N-2 be asked for?
    - "`leave N-1` makes three servers of four. N-2 and N-3 alone can commit that."
    - N-1 still counts five servers. Which two would vote for it?
  solved: |
    N-2 and N-3 were two of three. N-1, N-4 and N-5 were three of five. The two majorities have no server in common.
    Each change was only one server away from the four at the beginning, but they are two away from each other. Diego
    Ongaro wrote of it to the mailing list in July 2015, with the remedy: a leader first commits an entry of its own
    term. After that, nobody with a change that was left half done can win.
  solution:
    - ask: {node: N-2, command: leave N-1}
    - heartbeat: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - timeout: N-1
    - deliver: {from: N-1, to: N-4}
    - deliver: {from: N-4, to: N-1}
    - deliver: {from: N-1, to: N-5}
    - deliver: {from: N-5, to: N-1}
  wrong:
    - timeout: N-1
    - deliver: {from: N-1, to: N-4}
    - deliver: {from: N-4, to: N-1}
    - deliver: {from: N-1, to: N-5}
    - deliver: {from: N-5, to: N-1}
