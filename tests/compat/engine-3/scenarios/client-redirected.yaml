title: A client finds the leader
about: |
  Clients may ask any node, but only the leader can serve them. The three
  answers that a client can get: a *redirect* to the leader, a plea to *retry*
  later, or the *result* (§8).
tags: [basics, client]
sections:
  - title: Nobody knows
    prose: |
      The cluster has just started. N-2 knows no leader, so it can only ask the
      client to try again later.
    tests: [retry]
    steps:
      - ask: { node: N-2, command: set x 1 }
      - expect: { answers: retry }
  - title: Asking a follower
    prose: |
      Now N-1 leads. The client tries N-2 again, and N-2 names the leader from
      which it last heard. The command enters no log.
    tests: [redirect]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-2, command: set x 1 }
      - expect:
          follows: N-1
          answers: redirect N-1
          log: [1 start]
  - title: Asking the leader
    prose: |
      The client follows the advice. The leader appends the command, and
      answers when it is committed and applied.
    tests: [result]
    steps:
      - ask: { node: N-1, command: set x 1 }
      - expect: { answers: none }
      - drain
      - expect: { answers: result x = 1 }
  - title: Advice can be out of date
    prose: |
      N-1 is cut off and N-3 is elected. A client that asks N-1 gets no answer
      at all: N-1 still believes that it leads, and waits for a majority that
      it cannot reach. After a while the client asks another node and finds the
      new leader.
    tests: [stale leader, redirect]
    steps:
      - isolate: N-1
      - timeout: N-3
      - drain
      - ask: { node: N-1, command: add x 1 }
      - drain
      - expect: { answers: none }
      - ask: { node: N-2, command: add x 1 }
      - expect: { answers: redirect N-3 }
      - ask: { node: N-3, command: add x 1 }
      - drain
      - expect:
          answers: [redirect N-3, result x = 2]
          leaders: [N-1, N-3]
          violations: none
