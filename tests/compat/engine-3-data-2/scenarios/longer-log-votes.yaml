# yaml-language-server: $schema=../schema.json
title: The longer log votes for the shorter one
about: |
  Who has more in its log than a candidate does not vote for it. So one learns it, and so it is nearly always. Find
  the exception. All rules of Raft are on.
tags: [challenge, election, log]
sections:
  - title: N-1 has three entries
    prose: |
      N-1 leads term 1. It has two commands of a client in its log, and their messages were lost. So N-1 has three
      entries, and the others have one. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - ask: {node: N-1, command: set y 2}
      - drop: {from: N-1, all: true}
      - expect:
          leaders: N-1
          log: {N-1: [1, 1, 1], N-2: [1], N-3: [1]}
          waiting: 0
challenge:
  grade: 4
  goal: N-1 votes for N-2, and N-2 is elected. N-1 still has its three entries.
  parts:
    - words: N-1 has voted for N-2
      expect: {vote: {N-1: N-2}}
    - words: N-2 leads
      expect: {roles: {N-2: leader}}
    - words: N-1 has its three entries
      expect: {log: {N-1: [1, 1, 1]}}
  may: {timeout: any, deliver: any}
  stars: [7, 8, 11]
  hints:
    - A voter does not begin with the length of the logs. First it compares the terms of their last entries.
    - N-2 needs one entry of a later term than 1. Only a leader writes such an entry.
    - N-2 could win once, lose its office, and stand again. But it need not write the entry itself.
    - Let N-3 lead first. Its first message brings N-2 what it needs.
  solved: |
    The last entry of N-2 is of a later term than that of N-1. So its log is the more up-to-date one, though it is
    shorter (§5.4.1). Length decides only between equal terms. That is right: who has an entry of a later term got it
    from a leader who had everything that was committed before. What N-1 has besides was not.
  solution:
    - timeout: N-3
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - timeout: N-2
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
  wrong:
    - timeout: N-2
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
