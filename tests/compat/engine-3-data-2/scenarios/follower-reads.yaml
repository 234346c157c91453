# yaml-language-server: $schema=schema.json
title: Followers can answer, too
about: |
  All servers have the same state machine, and only one of them answers: a waste. A follower can answer a
  question itself, if it first asks the leader one thing: up to where must I have applied the log
  (dissertation §6.4)?
tags: [beyond, reads, clients]
rules: {readsWithoutLog: true, followersRead: true}
clients: 2
sections:
  - title: Up to where?
    prose: |
      The client asks N-3. N-3 asks N-1 for its commit index, N-1 makes sure that it still leads, and N-3
      answers. The leader never sees the question, nor the answer, however long that may be.
    uses: [leader election, reads without the log]
    tests: [a follower answers a read]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drain
      - ask: {node: N-3, client: C-2, command: get x}
      - drain
      - expect:
          notes: {N-3: read-follower}
          answers: {C-2: result x = 1}
  - title: One moment, please
    prose: |
      N-3 was cut off, and x has become 3 meanwhile. N-3 still holds 1. It learns that the answer needs the
      log up to entry 4, and waits until it has applied that.
    tests: [a follower that is behind waits]
    steps:
      - isolate: N-3
      - ask: {node: N-1, command: set x 2}
      - ask: {node: N-1, command: set x 3}
      - drain
      - rejoin: N-3
      - expect: {stateMachine: {N-3: {x: 1}}}
      - ask: {node: N-3, client: C-2, command: get x}
      - drain
      - expect:
          answers: {C-2: result x = 3}
  - title: No leader, no answer
    prose: |
      N-3 is cut off again. It holds the right value, as it happens. But it cannot know that, and an honest
      server says nothing then. The client asks N-2 instead.
    steps:
      - isolate: N-3
      - ask: {node: N-3, client: C-2, command: get x}
      - drain
      - expect: {answers: {C-2: none}}
      - retry: {node: N-2, client: C-2}
      - drain
      - expect:
          answers: {C-2: result x = 3}
          violations: none
