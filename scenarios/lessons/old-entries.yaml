# yaml-language-server: $schema=../schema.json
title: An entry of an earlier term
about: |
  A leader commits an entry when a majority stores it. So far that was the whole rule. There is one more condition,
  and it is easily overlooked (§5.4.2).

  This lesson shows what the rule does. The next one shows why it has to be.
tags: [log, commitment]
sections:
  - title: A command stays behind
    prose: |
      N-1 leads term 1 and takes a command. It crashes before the command reaches anybody, starts again, and is elected
      once more. Now it leads term 2.

      Its log has an entry of each term: `set x 1` of term 1, and behind it the no-op of term 2.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drop: {from: N-1, all: true}
      - crash: N-1
      - restart: N-1
      - timeout: N-1
      - drain: {until: {elected: N-1}}
      - expect:
          leaders: N-1
          log: {N-1: [1 no-op, 1 set x 1, 2 no-op], N-2: [1 no-op], N-3: [1 no-op]}
  - title: The command reaches N-2
    prose: |
      N-1 finds out how far the log of N-2 goes, and sends it `set x 1`. N-2 stores it.

      N-1 has forgotten by its crash what was committed. It begins with 0, and has to find out anew.
    tests: [commit rule]
    steps:
      - deliver: {from: N-1, to: N-2}
      - deliver: {from: N-2, to: N-1}
      - deliver: {from: N-1, to: N-2}
      - expect: {log: {N-2: [1 no-op, 1 set x 1]}, commit: {N-1: 0}}
      - question:
          words: N-1 and N-2 both store `set x 1` now, two of three nodes. When N-1 hears of it, will it commit the entry?
          choices:
            - wrong: "Yes: a majority stores it"
              why: That is enough for entries of the leader's own term. This one is of term 1, and N-1 leads term 2.
            - right: "No: the entry is of an earlier term"
              why: A leader counts copies only of entries of its own term.
            - wrong: "No: N-3 has to store it, too"
              why: All nodes are never needed. Even if N-3 stored it as well, N-1 would not commit it yet.
  - title: The next entry
    prose: |
      N-1 hears that N-2 stores the entry, and commits nothing. It sends N-2 the next entry at once: the no-op of term 2.
    tests: [commit rule]
    steps:
      - deliver: {from: N-2, to: N-1}
      - expect: {commit: {N-1: 0}, notes: {N-1: commit-old-term}}
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - expect: {log: {N-2: [1, 1, 2]}}
      - question:
          words: N-2 has stored the no-op, too. That one is of term 2. What will N-1 commit when it hears of it?
          choices:
            - wrong: "Only the no-op"
              why: Entries are committed in their order. Nothing can be committed while something before it is not.
            - wrong: "Still nothing"
              why: The no-op is of the leader's own term, and two of three nodes store it. So it can be committed.
            - right: "All three entries"
              why: The no-op is committed, and with it all that comes before it. So `set x 1` is committed at last.
  - title: The no-op counts
    prose: |
      The no-op of term 2 takes the older entries with it. N-1 applies `set x 1`.
    steps:
      - deliver: {from: N-2, to: N-1}
      - expect: {commit: {N-1: 3}, stateMachine: {N-1: {x: 1}}}
      - question:
          words: A no-op does nothing. Why does each new leader write one at once?
          choices:
            - wrong: "To tell the others that it leads"
              why: Any heartbeat tells them that. It needs no place in the log.
            - right: "To have an entry of its own term"
              why: Without one, older entries would have to wait until some client sends the next command.
            - wrong: "To delete what the last leader wrote"
              why: It deletes nothing. A leader keeps all that is in its own log.
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 2 no-op]
          commit: {N-1: 3, N-3: 3}
          violations: none
