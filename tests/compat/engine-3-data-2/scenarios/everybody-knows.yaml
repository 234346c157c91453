# yaml-language-server: $schema=../schema.json
title: Everybody knows it
about: |
  An entry can be committed while most nodes have no idea of it. Spread the news, with as few actions as you can.
tags: [challenge, log, commitment]
sections:
  - title: An entry is on its way
    prose: |
      N-1 leads. It has written a client's command into its own log, as entry 2, and has sent it to N-2 and N-3.
      Neither has read it yet. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - expect:
          leaders: N-1
          commit: 1
          waiting: 2
challenge:
  grade: 1
  goal: All three nodes know that entry 2 is committed.
  parts:
    - words: N-1 knows it
      expect: {commit: {N-1: 2}}
    - words: N-2 knows it
      expect: {commit: {N-2: 2}}
    - words: N-3 knows it
      expect: {commit: {N-3: 2}}
  may: {deliver: any, heartbeat: any}
  stars: [5, 7, 10]
  hints:
    - A follower counts no copies. It learns from its leader up to where the log is committed.
    - Every message of the leader says so, as it was when the message was sent. Those that wait now were sent too early.
    - A heartbeat brings a follower the entry that it still lacks, too. Does every message that waits have to arrive?
  solved: |
    One reply is enough for N-1 to commit the entry. After that, one heartbeat can tell a follower that it is
    committed, and bring the other one both the entry and the news. Followers are always a little behind, and that
    does no harm: it is the leader who answers clients.
  solution:
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
    - heartbeat: N-1
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-1, to: N-3, nth: 2}
  wrong:
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-1, to: N-3}
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-3, to: N-1}
