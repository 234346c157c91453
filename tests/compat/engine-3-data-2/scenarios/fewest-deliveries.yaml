# yaml-language-server: $schema=../schema.json
title: As few messages as possible
about: |
  A client waits for its answer. How many messages must arrive before a cluster of five can give it?
tags: [challenge, log, commitment]
nodes: 5
sections:
  - title: A command waits
    prose: |
      N-1 leads. A client wants x to be 1, and N-1 has written that into its own log. The new entry is on its way to
      the four followers, in a message for each. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - expect:
          leaders: N-1
          commit: 1
          waiting: 4
          answers: none
challenge:
  grade: 1
  goal: The client gets its answer.
  parts:
    - words: the client is told that x is 1
      expect: {answers: result x = 1}
  may: {deliver: any}
  stars: [4, 5, 8]
  hints:
    - N-1 answers once the entry is committed. It is committed once a majority stores it.
    - Three of five are a majority. N-1 is one of them.
    - N-1 does not see into other nodes. It counts the replies that it has read.
  solved: |
    N-1 and two followers store the entry: three of five, and so it is committed (§5.3). The other two get it some
    time later. Even if they never did, the answer would be right. So a cluster of five goes on working while two of
    its nodes are down.
  solution:
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-3}
    - deliver: {from: N-3, to: N-1}
  wrong:
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-1, to: N-3}
    - deliver: {from: N-1, to: N-4}
    - deliver: {from: N-1, to: N-5}
