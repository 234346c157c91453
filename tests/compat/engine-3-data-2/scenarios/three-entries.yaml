# yaml-language-server: $schema=../schema.json
title: Three entries for one place
about: |
  Logs differ now and then, until a leader makes them equal. How far can that go? Put three different entries at the
  same index.
tags: [challenge, log, election]
nodes: 5
sections:
  - title: One entry too many
    prose: |
      N-1 leads term 1. A client has asked it for something, and it has that as entry 2. All messages with the entry
      were lost. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drop: {from: N-1, all: true}
      - expect:
          leaders: N-1
          log: {N-1: [1, 1], N-2: [1], N-3: [1], N-4: [1], N-5: [1]}
          waiting: 0
challenge:
  grade: 3
  goal: At index 2, N-1 has an entry of term 1, N-2 one of term 2, and N-3 one of term 3.
  parts:
    - words: entry 2 of N-1 is of term 1
      expect: {log: {N-1: [1, 1]}}
    - words: entry 2 of N-2 is of term 2
      expect: {log: {N-2: [1, 2]}}
    - words: entry 2 of N-3 is of term 3
      expect: {log: {N-3: [1, 3]}}
  may: {timeout: any, deliver: any}
  stars: [10, 11, 15]
  hints:
    - Only the leader of a term writes new entries of that term. The first one is its no-op.
    - So N-2 has to lead term 2, and N-3 has to lead term 3. Each needs three votes of five.
    - Who has two entries votes for nobody who has one. After its election N-2 is no help to N-3.
    - Who has voted for N-2 is in term 2. From there it is one step to term 3.
  solved: |
    Three leaders, one after the other, each with an entry that no other node has. None of the three is committed, so
    any of them may go. The next leader makes all logs like its own (§5.3). Which one that will be, nobody knows yet.
  solution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-4}
    - deliver: {from: N-4, to: N-2}
    - timeout: N-3
    - deliver: {from: N-3, to: N-4}
    - deliver: {from: N-4, to: N-3}
    - deliver: {from: N-3, to: N-5}
    - deliver: {from: N-5, to: N-3}
  wrong:
    - timeout: N-2
    - deliver: {from: N-2, to: N-4}
    - deliver: {from: N-4, to: N-2}
    - deliver: {from: N-2, to: N-5}
    - deliver: {from: N-5, to: N-2}
    - timeout: N-3
    - deliver: {from: N-3, to: N-4}
    - deliver: {from: N-4, to: N-3}
