# yaml-language-server: $schema=../schema.json
title: Client retries and exactly-once semantics
description: |
  A client that gets no response cannot know whether its command was applied. The leader may have crashed before
  receiving the command or after committing it. The client can only retry at another node.

  But "add 5 to x" is not idempotent: applying it twice gives the wrong result. See how request IDs let the nodes
  tell a duplicate from a new, identical command (§8).
tags: [clients]
rules: {exactlyOnce: true}
clients: 2
sections:
  - title: A command is applied
    text: |
      The client asks N-1 to add 5 to x. A majority stores the command, and N-1 commits and applies it, so x is 5.
      N-1 sends a response to the client and a heartbeat to each follower.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: add x 5, hold: response}
      - drain
      - heartbeat: N-1
      - expect: {stateMachine: {N-1: {x: 5}}, responses: none, pending: 3}
      - question:
          prompt: Three messages are in flight. Which one must arrive for the client to learn that x is 5?
          message: {to: client}
          outcome: {responses: result x = 5}
          explanation: This is the response. If it is lost, the command has taken effect but the client does not know it.
          incorrect: That is a heartbeat. If it is lost, the next heartbeat carries the same information.
  - title: The response is lost
    text: |
      N-1 crashes, and its response is lost. The heartbeats did arrive, so N-2 and N-3 have also applied the
      command.

      The client cannot distinguish this from a request that never arrived, so it has to retry.
    steps:
      - drain
      - crash: N-1
      - drop: {to: client, all: true}
      - timeout: N-2
      - drain
      - expect: {leaders: N-2, responses: none, stateMachine: {N-2: {x: 5}, N-3: {x: 5}}}
      - question:
          prompt: N-2 is now the leader, and x is 5. The client retries the same request, "add 5 to x", at N-2. What will x be?
          choices:
            - incorrect: 10, because the command is applied again
              explanation: The client meant to add 5 only once. Applying the command twice would silently corrupt its data.
              outcome: {stateMachine: {N-2: {x: 10}}}
            - correct: 5, because N-2 returns the saved result
              explanation: Each request has a unique ID, and every node records the IDs and results of the requests that it has applied. N-2 recognizes this one.
              outcome: {stateMachine: {N-2: {x: 5}}, responses: result x = 5}
            - incorrect: 5, because N-2 rejects the request
              explanation: Then the client would still have no result and would retry forever.
              outcome: {stateMachine: {N-2: {x: 5}}, never: {notes: {N-2: duplicate-request}}}
  - title: The new leader detects the duplicate
    text: |
      N-2 finds the request's ID among those it has already applied and returns the saved result. It does not apply
      the command again.
    tests: [exactly-once semantics]
    steps:
      - retry: N-2
      - drain: {allowNoEffect: true}
      - expect: {responses: result x = 5, stateMachine: {N-2: {x: 5}}}
      - question:
          prompt: Now a second client also sends "add 5 to x". What will x be?
          choices:
            - incorrect: 5, because this command was already applied
              explanation: The command is the same, but the request is not. A request is identified by its client and its sequence number.
              outcome: {stateMachine: {N-2: {x: 5}}}
            - correct: "10"
              explanation: This is a new request from a different client, so it must be applied too.
              outcome: {stateMachine: {N-2: {x: 10}}}
  - title: The same command from another client
    text: |
      N-2 has not seen the second client's request ID, so it appends, replicates and applies the command as usual.

      (Replay this lesson with the `exactlyOnce` rule turned off, and the retry in the previous section adds 5 a
      second time.)
    tests: [exactly-once semantics]
    steps:
      - request: {node: N-2, client: C-2, command: add x 5}
      - drain
      - expect: {responses: {C-2: result x = 10}, stateMachine: {N-2: {x: 10}}}
