# yaml-language-server: $schema=../schema.json
title: Apply a command twice
summary: Make one request count twice.
description: |
  A client wants to add 5 to x exactly once. Without crashing any node, make x equal 10.
tags: [challenge, clients]
rules: {exactlyOnce: false, maxEntries: 10}
sections:
  - title: A client is waiting
    text: |
      N-1 is the leader. A client has asked it to add 5 to x and has no response yet. A client that waits too long
      retries its request, and you decide when that happens. Now it is your turn.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - request: {node: N-1, command: add x 5}
      - expect:
          leaders: N-1
          stateMachine: {N-1: {}}
          responses: none
challenge:
  difficulty: 2
  goal: Make x equal 10 on N-1, although the client meant to add 5 only once.
  conditions:
    - description: x is 10 on N-1
      expect: {stateMachine: {N-1: {x: 10}}}
  allowed: {retry: any, deliver: any, heartbeat: any}
  stars: [4, 5, 8]
  hints:
    - The leader appends every request that it receives, without checking for duplicates.
    - Both entries must be committed. One follower is enough for that.
    - A heartbeat carries all the entries that a follower is missing. Send one after the leader has appended both.
  successMessage: |
    A client that gets no response has to retry, because it cannot know whether its command was applied. N-1 had to
    accept the retry, because a client might really want to add 5 twice. A command that is unsafe to apply twice
    therefore needs a request ID. With the `exactlyOnce` rule, the state machine remembers its results and applies a repeated
    request only once (§8).
  solution:
    - retry: N-1
    - heartbeat: N-1
    - deliver: {from: N-1, to: N-2, nth: 2}
    - deliver: {from: N-2, to: N-1}
  wrongSolution:
    - retry: N-2
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-2, to: N-1}
