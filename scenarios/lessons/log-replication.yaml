# yaml-language-server: $schema=../schema.json
title: Log replication
description: |
  Each node stores commands in a **log**, a numbered list of entries. The leader's log is authoritative, and the
  leader replicates it to the followers with AppendEntries messages (§5.3).

  Follow one command from the client's request until it is committed and applied on every node, even though a
  message is lost along the way.
tags: [basics, replication]
sections:
  - title: A stable leader
    text: |
      N-1 is elected and appends a no-op, an entry without a command. Its next heartbeat tells the followers that
      this first entry is committed.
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
  - title: The leader appends a command
    text: |
      A client asks the leader to set `colour` to `blue`. The leader appends the command to its log and sends the
      new entry to both followers in AppendEntries messages.
    tests: [append]
    steps:
      - request: {node: N-1, command: set colour blue}
      - expect:
          log: {N-1: [1 no-op, 1 set colour blue], N-2: [1 no-op], N-3: [1 no-op]}
          commit: 1
      - question:
          prompt: The command is in the leader's log. When can the leader report success to the client?
          checkAfter: 2
          choices:
            - incorrect: Now, because the leader has stored it
              explanation: If N-1 failed now, no other node would have the command. The client would have been told that a lost write had succeeded.
              outcome: {responses: result colour = blue, matchIndex: {N-1: {N-2: 1, N-3: 1}}}
            - correct: When one follower has also stored it
              explanation: Then two of the three nodes, a majority, have the command. It survives the failure of any one node.
              outcome: {responses: result colour = blue, matchIndex: {N-1: {N-2: 2, N-3: 1}}}
            - incorrect: When both followers have stored it
              explanation: That would be safe but too strict, because a single failed node would block every client.
              outcome: {responses: none}
  - title: A follower stores the entry
    text: |
      The leader has not applied the command yet, and the client is still waiting. N-2 receives the entry, appends
      it to its log and sends an acknowledgment.
    tests: [commitment]
    steps:
      - expect:
          stateMachine: {all: {}}
          responses: none
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - question:
          prompt: Which message does the leader need before it can respond to the client?
          message: {from: N-2, to: N-1}
          outcome: {responses: result colour = blue}
          explanation: N-2 has stored the entry, but the leader does not know that until this acknowledgment arrives.
          incorrect: That message carries the entry to N-3. The leader does not need N-3, because N-1 and N-2 already form a majority.
      - deliver: {from: N-2, to: N-1, type: AppendEntriesReply}
      - expect:
          commit: {N-1: 2}
          responses: result colour = blue
  - title: The entry is committed
    text: |
      The entry is now *committed*. The leader has *applied* the command to its state machine, here a key-value
      store, and responded to the client. Meanwhile, the network drops the message to N-3.
    steps:
      - drop: {from: N-1, to: N-3, type: AppendEntries}
      - expect:
          log: {N-2: [1 no-op, 1 set colour blue], N-3: [1 no-op]}
      - question:
          prompt: N-2 stores the entry, but N-3 does not. Which node has applied the command so far?
          node: N-1
          outcome: {applied: {answer: 2}}
          explanation: Only the leader knows that a majority stores the entry. A node applies an entry only when it knows that the entry is committed.
          incorrect:
            N-2: N-2 stores the entry but does not yet know that it is committed, so it cannot apply it.
            N-3: N-3 never received the entry.
      - heartbeat: N-1
      - expect:
          commit: {N-1: 2, N-2: 1, N-3: 1}
          stateMachine: {N-1: {colour: blue}, N-2: {}, N-3: {}}
      - question:
          prompt: A majority has the entry, and the client has its response. Will N-3 still receive the entry?
          choices:
            - incorrect: No, because a majority is enough
              explanation: A majority is enough to respond to the client. But if N-3 stayed behind, the next failure could leave only one copy.
              outcome: {log: {N-3: [1]}}
            - incorrect: Only if N-3 asks for it
              explanation: N-3 does not know that it is missing anything. Followers never request entries.
              outcome: none
            - correct: Yes, the leader sends it again
              explanation: The leader tracks each follower's progress and retries until every follower has every entry.
              outcome: {log: {N-3: [1, 1 set colour blue]}}
  - title: The followers catch up
    text: |
      The heartbeat to N-3 carries the missing entry. Both heartbeats also carry the leader's *commit index*, the
      index of the last committed entry, so the followers apply the command too.
    tests: [retry, follower commit index]
    steps:
      - drain
      - expect:
          log: [1 no-op, 1 set colour blue]
          commit: 2
          stateMachine: {all: {colour: blue}}
          violations: none
