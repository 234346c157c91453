# yaml-language-server: $schema=../schema.json
title: Committing entries from earlier terms
description: |
  So far, a leader has committed an entry as soon as a majority stored it. There is one more condition, which is
  easy to overlook: the entry must be from the leader's current term (§5.4.2).

  This lesson shows how the rule works and why a new leader appends a no-op. The next lesson shows why the rule is
  necessary.
tags: [replication, commit]
sections:
  - title: An entry is left uncommitted
    text: |
      N-1, the leader of term 1, appends a command and crashes before replicating it. It restarts and is elected
      again, this time in term 2.

      Its log now ends with `set x 1` from term 1, followed by the no-op from term 2.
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
  - title: The old entry reaches a majority
    text: |
      N-1 finds where N-2's log ends and sends it `set x 1`, which N-2 stores.

      The commit index is not saved to disk, so N-1's was reset to 0 by the crash. N-1 has to work out again which
      entries are committed.
    tests: [commit rule]
    steps:
      - deliver: {from: N-1, to: N-2}
      - deliver: {from: N-2, to: N-1}
      - deliver: {from: N-1, to: N-2}
      - expect: {log: {N-2: [1 no-op, 1 set x 1]}, commit: {N-1: 0}}
      - question:
          prompt: Two of the three nodes now store `set x 1`. Will N-1 commit the entry when N-2's acknowledgment arrives?
          choices:
            - incorrect: Yes, because a majority stores it
              explanation: That is enough only for entries from the leader's current term. This entry is from term 1, and N-1 is the leader of term 2.
              outcome: {commit: {N-1: at least 2}}
            - correct: No, because the entry is from an earlier term
              explanation: A leader commits by counting replicas only for entries from its current term.
              outcome: {commit: {N-1: 0}, notes: {N-1: commit-old-term}}
            - incorrect: No, because N-3 must store it too
              explanation: Committing never requires every node. Even if N-3 stored this entry, N-1 would not commit it yet.
              outcome: {commit: {N-1: 0}, never: {notes: {N-1: commit-old-term}}}
  - title: The no-op reaches a majority
    text: |
      N-1 receives the acknowledgment but commits nothing. It immediately sends N-2 the next entry, the no-op from
      term 2.
    tests: [commit rule]
    steps:
      - deliver: {from: N-2, to: N-1}
      - expect: {commit: {N-1: 0}, notes: {N-1: commit-old-term}}
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - expect: {log: {N-2: [1, 1, 2]}}
      - question:
          prompt: N-2 has now stored the no-op from term 2. What will N-1 commit when the acknowledgment arrives?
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
  - title: The no-op commits the earlier entries
    text: |
      N-1 commits the no-op from term 2, which indirectly commits the earlier entries. It then applies `set x 1`.
    steps:
      - deliver: {from: N-2, to: N-1}
      - expect: {commit: {N-1: 3}, stateMachine: {N-1: {x: 1}}}
      - question:
          prompt: A no-op does not change the state machine. Why does every new leader append one immediately?
          outcome: none
          choices:
            - incorrect: To announce that it is the leader
              explanation: A heartbeat does that without using a log entry.
            - correct: To have an entry from its own term to commit
              explanation: Without the no-op, entries from earlier terms would stay uncommitted until a client happened to send a new command.
            - incorrect: To delete the previous leader's entries
              explanation: A leader never deletes entries from its own log.
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 2 no-op]
          commit: {N-1: 3, N-3: 3}
          violations: none
