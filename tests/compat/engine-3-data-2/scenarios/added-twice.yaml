# yaml-language-server: $schema=../schema.json
title: Added twice
about: |
  A client wants to add 5 to x, once. Nobody lies, and nothing breaks. Make x 10 all the same.
tags: [challenge, clients]
rules: {exactlyOnce: false, maxEntries: 10}
sections:
  - title: A client waits
    prose: |
      N-1 leads. A client has asked it to add 5 to x, and has no answer yet. A client that waits too long sends its
      request again, and here you decide when. From here on it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: add x 5}
      - expect:
          leaders: N-1
          stateMachine: {N-1: {}}
          answers: none
challenge:
  grade: 2
  goal: At N-1 x is 10, though the client wanted to add 5 only once.
  parts:
    - words: at N-1 x is 10
      expect: {stateMachine: {N-1: {x: 10}}}
  may: {retry: any, deliver: any, heartbeat: any}
  stars: [4, 5, 8]
  hints:
    - A leader writes down whatever it is asked for. It does not look whether it has read the same before.
    - Both entries must be committed. One follower is enough for that.
    - A heartbeat brings a follower all that it lacks. Send it when there is enough to bring.
  solved: |
    The client did nothing wrong: without an answer it cannot know whether its command was applied. N-1 did nothing
    wrong either: to add 5 twice can be what somebody wants. So requests need numbers. With the rule `exactlyOnce` the
    state machine remembers what it has answered, and applies a repeated request only once (§8).
  solution:
    - retry: N-1
    - heartbeat: N-1
    - deliver: {from: N-1, to: N-2, nth: 2}
    - deliver: {from: N-2, to: N-1}
  wrong:
    - retry: N-2
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
