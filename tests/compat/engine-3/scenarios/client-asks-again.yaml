title: The same request, asked again
about: |
  A client that hears nothing cannot know whether its command was applied. The leader may have crashed
  before it took the command in, or after it had committed it. All that the client can do is ask again,
  somebody else.

  So the *request* has to be told from the *command*: "add 5 to x" may be meant twice, but a request that
  comes a second time is meant once. Each has a number, and the servers remember what they have answered
  (§8). Replay this with `exactlyOnce` off, and x is 10.
tags: [clients]
rules: { exactlyOnce: true }
clients: 2
sections:
  - title: An answer that never comes
    prose: |
      The client asks N-1 to add 5 to x. A majority stores the command, and N-1 commits it. Then N-1 crashes,
      and its answer is lost with it.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: add x 5, hold: answer }
      - drain
      - heartbeat: N-1
      - drain
      - crash: N-1
      - drop: { to: client, all: true }
      - expect: { answers: none, commit: { N-2: 2, N-3: 2 } }
  - title: Asked again, at the next leader
    prose: |
      N-2 is elected. The client sends it the same request. N-2 finds its number among those that were
      applied, and gives the answer that N-1 could not give. Nothing is added a second time.
    tests: [exactly once]
    steps:
      - timeout: N-2
      - drain
      - retry: N-2
      - drain
      - expect: { answers: result x = 5, stateMachine: { N-2: { x: 5 } } }
  - title: Another client, the same words
    prose: |
      A second client asks for the same thing in the same words. This is another request, and x grows.
    tests: [exactly once]
    steps:
      - ask: { node: N-2, client: C-2, command: add x 5 }
      - drain
      - expect: { answers: { C-2: result x = 10 }, stateMachine: { N-2: { x: 10 } } }
