# yaml-language-server: $schema=schema.json
title: The same request, asked again
about: |
  A client that hears nothing cannot know whether its command was applied. The leader may have crashed
  before it took the command in, or after it had committed it. All that the client can do is ask again,
  somebody else.

  So what if the command is "add 5 to x", and it was applied the first time? See how the servers tell a request
  that comes twice from a wish that is meant twice (§8).
tags: [clients]
rules: {exactlyOnce: true}
clients: 2
sections:
  - title: A command is applied
    prose: |
      The client asks N-1 to add 5 to x. A majority stores the command, and N-1 commits and applies it: x is 5. N-1
      sends the client its answer, and a heartbeat to the others.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: add x 5, hold: answer}
      - drain
      - heartbeat: N-1
      - expect: {stateMachine: {N-1: {x: 5}}, answers: none, waiting: 3}
      - question:
          words: Three messages are on their way. Without which one will the client not know that x is 5?
          message: {to: client}
          why: This is the answer. If it is lost, the work is done and the client does not know it.
          wrong: That one is a heartbeat. If it is lost, the next one will do.
  - title: N-1 crashes
    prose: |
      N-1 crashes, and its answer is lost. The heartbeats have arrived: N-2 and N-3 have applied the command as well.

      To the client this looks just as if nothing had been done. So it has to ask again.
    steps:
      - drain
      - crash: N-1
      - drop: {to: client, all: true}
      - timeout: N-2
      - drain
      - expect: {leaders: N-2, answers: none, stateMachine: {N-2: {x: 5}, N-3: {x: 5}}}
      - question:
          words: N-2 leads now, and x is 5. The client sends it the same request once more, "add 5 to x". What will x be?
          choices:
            - wrong: "10: the command is applied again"
              why: That would be a mistake that the client could not even notice. It wanted to add 5 once.
            - right: "5, as before"
              why: Each request has a number, and the servers remember which ones were applied. N-2 knows this one.
            - wrong: "5, because N-2 rejects the request"
              why: Then the client would still have no answer, and would ask for ever.
  - title: Asked again, at the next leader
    prose: |
      N-2 finds the request's number among those that were applied, and gives the answer that N-1 could not give.
      Nothing is added a second time.
    tests: [exactly once]
    steps:
      - retry: N-2
      - drain
      - expect: {answers: result x = 5, stateMachine: {N-2: {x: 5}}}
      - question:
          words: Now a second client asks for "add 5 to x", too. What will x be?
          choices:
            - wrong: "5: this command was applied already"
              why: The words are the same, but not the request. What counts is who asks, and the number of the request.
            - right: "10"
              why: This is another client with a request of its own. It is meant to count as well.
  - title: Another client, the same words
    prose: |
      The request of the second client has a number that N-2 has not seen. So it goes the usual way: into the log, to a
      majority, and then into x.

      (Play this lesson with the rule `exactlyOnce` off, and x goes wrong in the step before.)
    tests: [exactly once]
    steps:
      - ask: {node: N-2, client: C-2, command: add x 5}
      - drain
      - expect: {answers: {C-2: result x = 10}, stateMachine: {N-2: {x: 10}}}
