# yaml-language-server: $schema=../schema.json
title: The longest log does not have to win
about: |
  Two of five nodes have more in their logs than all the others. Make a node with a short log the leader.
tags: [challenge, election, log]
nodes: 5
rules: {maxEntries: 10}
sections:
  - title: Two long logs
    prose: |
      N-1 leads, and a client has sent it two commands. They have reached N-5 and nobody else; the other messages were
      lost. So N-1 and N-5 have three entries, and the others have one. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - ask: {node: N-1, command: set y 2}
      - drop: {from: N-1, all: true}
      - heartbeat: {node: N-1, to: N-5}
      - deliver: {from: N-1, to: N-5}
      - drop: {from: N-5, to: N-1}
      - expect:
          leaders: N-1
          log: {N-1: [1, 1, 1], N-2: [1], N-3: [1], N-4: [1], N-5: [1, 1, 1]}
          waiting: 0
challenge:
  grade: 2
  goal: N-2 is the leader.
  parts:
    - words: N-2 leads
      expect: {roles: {N-2: leader}}
  may: {timeout: any, deliver: any}
  stars: [5, 7, 9]
  hints:
    - N-2 needs three votes of five, and has its own.
    - A voter compares the candidate's log with its own log, and with no other.
    - Ask only those whose logs are no longer than that of N-2.
  solved: |
    N-3 and N-4 have no more than N-2, so they said yes (§5.4.1). The two entries that N-2 lacks were on two nodes of
    five: they were not committed, and the client has no answer. Had a third node stored them, N-2 could have had two
    votes at most, with its own. That is how an election keeps what is committed.
  solution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-4}
    - deliver: {from: N-4, to: N-2}
  wrong:
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-5}
    - deliver: {from: N-5, to: N-2}
