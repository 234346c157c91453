# yaml-language-server: $schema=../schema.json
title: Log replication
summary: Follow a command until it commits.
description: |
  The leader replicates its log to the followers with AppendEntries messages (§5.3). This lesson follows one command
  from the client's request until every node has applied it, although a message is lost on the way.
takeaway: A leader commits an entry and responds to the client once a majority stores it, and keeps sending it until every follower does.
tags: [basics, replication]
sections:
  - title: A stable leader
    stage: cluster
    text: |
      N-1 is elected and replicates its no-op. In the logs, each row belongs to a node and each column is an *index*.
      The number in an entry is the term in which it was created. An entry is filled in once its node knows that it is
      committed.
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
    stage: cluster
    text: |
      A client has sent `set colour blue`. The leader has appended the command at index 2 and sent it to both followers
      in AppendEntries messages. The client is waiting.
    tests: [append, commitment]
    steps:
      - request: {node: N-1, command: set colour blue}
      - expect:
          log: {N-1: [1 no-op, 1 set colour blue], N-2: [1 no-op], N-3: [1 no-op]}
          commit: 1
      - question:
          prompt: When can the leader report success?
          checkAfter: 2
          choices:
            - incorrect: Now, since the leader has stored it
              explanation: If N-1 failed now, no other node would have the command, and the client would believe in a write that was lost.
              outcome: {responses: result colour = blue, matchIndex: {N-1: {N-2: 1, N-3: 1}}}
            - correct: When one follower has stored it too
              explanation: Then two of the three nodes, a majority, have the command. It survives the failure of any one node.
              outcome: {responses: result colour = blue, matchIndex: {N-1: {N-2: 2, N-3: 1}}}
            - incorrect: When both followers have stored it
              explanation: That would be safe but too strict, because a single failed node would block every client.
              outcome: {responses: none}
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - expect:
          log: {N-2: [1 no-op, 1 set colour blue]}
          stateMachine: {all: {}}
          responses: none
  - title: The client is still waiting
    stage: diagram
    text: |
      The sequence diagram shows the order of events so far. The client's request reached N-1, N-1 sent two messages,
      and N-2 stored the entry. Two messages are in flight.
    steps:
      - question:
          prompt: Which message does the leader need before it responds?
          message: {from: N-2, to: N-1}
          outcome: {responses: result colour = blue}
          explanation: N-2 has stored the entry, but the leader does not know that until this acknowledgment arrives.
          incorrect: That message carries the entry to N-3. The leader does not need N-3, because N-1 and N-2 form a majority.
      - deliver: {from: N-2, to: N-1, type: AppendEntriesReply}
      - expect:
          commit: {N-1: 2}
          responses: result colour = blue
  - title: A message is lost
    stage: diagram
    text: |
      The client has its response, but the network has dropped the message to N-3. A node *applies* a command by running
      it on its *state machine*, here a key-value store.
    steps:
      - drop: {from: N-1, to: N-3, type: AppendEntries}
      - expect:
          log: {N-2: [1 no-op, 1 set colour blue], N-3: [1 no-op]}
      - question:
          prompt: When will N-2 apply the command?
          checkAfter: 2
          choices:
            - incorrect: It did when it stored the entry
              explanation: An uncommitted entry can still be replaced, but applying a command cannot be undone. So N-2 has to wait.
              outcome: {always: {applied: {N-2: 2}}}
            - correct: When it learns of the commit
              explanation: So far, only the leader knows that the entry is committed. Its next heartbeat tells N-2.
              outcome: {applied: {N-2: 2}, notes: {N-2: commit-learned}}
            - incorrect: Never, only the leader applies it
              explanation: Every node applies every committed command, so that any of them can take over with the same data.
              outcome: {applied: {N-2: 1}}
      - heartbeat: N-1
      - expect:
          commit: {N-1: 2, N-2: 1, N-3: 1}
          stateMachine: {N-1: {colour: blue}, N-2: {}, N-3: {}}
  - title: One follower is behind
    stage: cluster
    text: |
      N-1 and N-2 store the entry, but N-3's log ends at index 1. The client has its response, and the leader has just
      sent its next round of AppendEntries messages.
    tests: [retry, follower commit index]
    steps:
      - question:
          prompt: Will N-3 ever get the entry?
          choices:
            - incorrect: No, a majority is enough
              explanation: A majority is enough to respond. But if N-3 stayed behind, the next failure could leave only one copy.
              outcome: {log: {N-3: [1]}}
            - incorrect: Only if N-3 asks for it
              explanation: N-3 does not know that it is missing anything. Followers never request entries.
              outcome: none
            - correct: Yes, the leader sends it again
              explanation: The leader tracks each follower's progress and retries until every follower has every entry.
              outcome: {log: {N-3: [1, 1 set colour blue]}}
      - drain
      - expect:
          log: [1 no-op, 1 set colour blue]
          commit: 2
          stateMachine: {all: {colour: blue}}
          violations: none
  - title: The followers catch up
    stage: diagram
    text: |
      Follow the last four arrows. The message to N-3 carried the missing entry. Both messages also carried the leader's
      *commit index*, the index of its last committed entry, so both followers applied the command before they replied.
    steps:
      - expect: {applied: 2}
