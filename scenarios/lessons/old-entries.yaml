# yaml-language-server: $schema=../schema.json
title: Entries from earlier terms
summary: A leader finds an unfinished entry.
description: |
  A new leader can have entries in its log that an earlier term left uncommitted. This lesson shows when they are
  committed (§5.4.2), and the next lesson shows why.
takeaway: A leader commits entries from earlier terms only indirectly, by committing an entry from its own term.
tags: [replication, commit]
sections:
  - title: An entry is left uncommitted
    stage: cluster
    text: |
      N-1, the leader of term 1, appends `set x 1` and crashes before replicating it. It restarts and is elected in term
      2. The commit index is not saved to disk, so N-1 has to work out again which entries are committed.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drop: {from: N-1, all: true}
      - crash: N-1
      - restart: N-1
      - timeout: N-1
      - drain: {until: {elected: N-1}}
      - expect:
          leaders: N-1
          log: {N-1: [1 no-op, 1 set x 1, 2 no-op], N-2: [1 no-op], N-3: [1 no-op]}
  - title: The old entry reaches N-2
    stage: cluster
    text: |
      N-1 has found where N-2's log ends and sent it `set x 1`. Two of the three nodes now store the entry, and N-2's
      acknowledgment is in flight.
    tests: [commit rule]
    steps:
      - deliver: {from: N-1, to: N-2}
      - deliver: {from: N-2, to: N-1}
      - deliver: {from: N-1, to: N-2}
      - expect: {log: {N-2: [1 no-op, 1 set x 1]}, commit: {N-1: 0}}
      - question:
          prompt: Will N-1 commit the entry when the acknowledgment arrives?
          choices:
            - incorrect: Yes, a majority stores it
              explanation: That is enough only for entries from the leader's current term. This entry is from term 1, and N-1 leads term 2.
              outcome: {commit: {N-1: at least 2}}
            - correct: No, it is from an earlier term
              explanation: A leader commits by counting replicas only for entries from its current term.
              outcome: {commit: {N-1: 0}, notes: {N-1: commit-old-term}}
            - incorrect: No, N-3 must store it too
              explanation: Committing never requires every node. Even if N-3 stored this entry, N-1 would not commit it yet.
              outcome: {commit: {N-1: 0}, never: {notes: {N-1: commit-old-term}}}
      - deliver: {from: N-2, to: N-1}
      - expect: {commit: {N-1: 0}, notes: {N-1: commit-old-term}}
  - title: The no-op reaches N-2
    stage: cluster
    text: |
      N-1 committed nothing, and sent N-2 the next entry, the no-op from term 2. N-2 has stored it, and another
      acknowledgment is in flight.
    steps:
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - expect: {log: {N-2: [1, 1, 2]}}
      - question:
          prompt: What will N-1 commit when it arrives?
          choices:
            - incorrect: Only the no-op
              explanation: Entries are committed in log order. An entry cannot be committed unless all earlier entries are committed too.
              outcome: {commit: {N-1: 3}, stateMachine: {N-1: {}}}
            - incorrect: Still nothing
              explanation: The no-op is from the leader's current term and a majority stores it, so it can be committed.
              outcome: {commit: {N-1: 0}}
            - correct: All three entries
              explanation: Committing the no-op also commits every entry before it, including `set x 1`.
              outcome: {commit: {N-1: 3}, stateMachine: {N-1: {x: 1}}}
      - deliver: {from: N-2, to: N-1}
      - expect: {commit: {N-1: 3}, stateMachine: {N-1: {x: 1}}}
  - title: The purpose of the no-op
    stage: diagram
    text: |
      The diagram shows that N-1 needed three round trips to N-2 before it could commit and apply `set x 1`. A no-op
      does not change the state machine, yet every new leader appends one.
    steps:
      - question:
          prompt: Why does it do that?
          outcome: none
          choices:
            - incorrect: To announce that it is the leader
              explanation: A heartbeat does that without using a log entry.
            - correct: To have an entry from its own term
              explanation: Without the no-op, entries from earlier terms would stay uncommitted until a client happened to send a new command.
            - incorrect: To erase the previous leader's entries
              explanation: A leader never deletes entries from its own log.
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 2 no-op]
          commit: {N-1: 3, N-3: 3}
          violations: none
