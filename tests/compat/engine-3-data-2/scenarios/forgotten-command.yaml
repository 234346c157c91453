# yaml-language-server: $schema=../schema.json
title: A command disappears
about: |
  The leader has written a client's command into its log. Get it out again, without touching a disk.
tags: [challenge, log, election]
sections:
  - title: N-1 has a command
    prose: |
      N-1 leads. A client has asked it to set x to 1, and N-1 has that in its log, as entry 2. The messages to N-2 and
      N-3 are on their way. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - expect:
          leaders: N-1
          log: {N-1: [1 no-op, 1 set x 1], N-2: [1 no-op], N-3: [1 no-op]}
          answers: none
challenge:
  grade: 2
  goal: N-1 has another entry 2 in its log, and `set x 1` is gone.
  parts:
    - words: entry 2 of N-1 is a no-op of term 2
      expect: {log: {N-1: [1 no-op, 2 no-op]}}
  may: {timeout: 1, deliver: any}
  stars: [4, 6, 8]
  hints:
    - Followers make their logs like that of their leader. So N-1 has to follow somebody who lacks the command.
    - N-1 would not vote for such a candidate. Whose vote is there besides?
    - A new leader begins its term with a no-op, and sends it to everybody.
  solved: |
    The entry was on one node of three, so it was not committed, and the client had no answer. Nobody was promised
    anything, and the client can ask again. A leader never deletes an entry of its own log (§5.3), but N-1 does not
    lead any more.
  solution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - deliver: {from: N-2, to: N-1, type: AppendEntries}
  wrong:
    - timeout: N-2
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
