# yaml-language-server: $schema=../schema.json
title: Log replication
about: |
  How a command becomes permanent. Each node keeps its commands in a **log**, a
  numbered list. The leader's log is the model, and the others copy it (§5.3).

  Watch what has to happen before the client gets its answer. A message is lost
  on the way, too. Nobody notices much.
tags: [basics, log]
sections:
  - title: A leader in office
    prose: |
      N-1 is elected, and a heartbeat tells everyone that its first entry is
      committed. That entry is a no-op: it does nothing.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          log: [1 no-op]
          commit: 1
  - title: A command arrives
    prose: |
      The client asks the leader to set `colour` to `blue`. The leader appends
      the command to its log and sends it to both followers.
    tests: [append]
    steps:
      - ask: {node: N-1, command: set colour blue}
      - expect:
          log: {N-1: [1 no-op, 1 set colour blue], N-2: [1 no-op], N-3: [1 no-op]}
          commit: 1
      - question:
          words: The command is in the leader's log. When may the leader tell the client that it is done?
          choices:
            - wrong: "Now: the leader has written it down"
              why: If N-1 failed now, nobody else would know of the command. The client would have been promised something that is gone.
            - right: "When one follower has stored it, too"
              why: Then two of three have it, a majority. One node may fail, and the command is still there.
            - wrong: "When both followers have stored it"
              why: That would be safe, but too strict. One node that is down would stop all clients.
  - title: On its way
    prose: |
      The leader applies nothing yet, and the client still waits. N-2 gets the
      entry, stores it and replies.
    tests: [commitment]
    steps:
      - expect:
          stateMachine: {all: {}}
          answers: none
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - question:
          words: The client waits for its answer. Which message does the leader need for it?
          message: {from: N-2, to: N-1}
          why: N-2 has stored the entry, but only this message tells the leader so.
          wrong: That one takes the entry to N-3. The leader has a majority without N-3, as soon as it hears from N-2.
      - deliver: {from: N-2, to: N-1, type: AppendEntriesReply}
      - expect:
          commit: {N-1: 2}
          answers: result colour = blue
  - title: A message is lost
    prose: |
      The entry is *committed*. The leader has applied the command and answered
      the client. Just now the network loses the message to N-3.
    steps:
      - drop: {from: N-1, to: N-3, type: AppendEntries}
      - expect:
          log: {N-2: [1 no-op, 1 set colour blue], N-3: [1 no-op]}
      - question:
          words: N-2 stores the entry, N-3 does not. Which of the three nodes has applied the command by now?
          node: N-1
          why: It alone knows that a majority stores the entry. What is not known to be committed is not applied.
          wrong:
            N-2: It stores the entry, but it does not know yet that it is committed. So it waits.
            N-3: It has never got the entry.
      - heartbeat: N-1
      - expect:
          commit: {N-1: 2, N-2: 1, N-3: 1}
          stateMachine: {N-1: {colour: blue}, N-2: {}, N-3: {}}
      - question:
          words: A majority has the entry, and the client has its answer. Does N-3 still get it?
          choices:
            - wrong: "No: a majority is enough"
              why: It is enough for the client. But if N-3 stayed behind, the next failure could leave a single copy.
            - wrong: "Only if N-3 asks for it"
              why: N-3 does not know that it misses anything. Followers never ask.
            - right: "Yes: the leader sends it again"
              why: The leader knows how far each follower has come. It sends what is missing until everyone has everything.
  - title: The rest follows
    prose: |
      The heartbeat to N-3 carries the missing entry. Both heartbeats say how
      far the log is committed, too. So the followers apply the command as well.
    tests: [retry, commit index of followers]
    steps:
      - drain
      - expect:
          log: [1 no-op, 1 set colour blue]
          commit: 2
          stateMachine: {all: {colour: blue}}
          violations: none
