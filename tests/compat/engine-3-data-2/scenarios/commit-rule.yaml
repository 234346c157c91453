# yaml-language-server: $schema=schema.json
title: The commit rule (Figure 8)
about: |
  A leader never counts copies of entries from earlier terms (§5.4.2). That
  looks too strict: an entry that a majority stores is safe, one would think.
  Figure 8 of the paper shows what the rule is good for.

  This scenario follows the figure with the rule on, and nothing goes wrong. To
  see what would happen without it, play it again with the rule
  `commitsOwnTermOnly` switched off.
tags: [log, commitment, figures]
nodes: 5
rules: {maxEntries: 1}
sections:
  - title: One entry everywhere
    prose: |
      N-1 leads term 1, and all five nodes store its first entry.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - expect:
          log: [1 no-op]
          commit: {N-1: 1}
  - title: "(a) An entry of term 2 reaches N-2"
    prose: |
      N-1 crashes, returns and is elected once more. Then the network fails,
      and the entry of term 2 reaches only N-2.
    steps:
      - crash: N-1
      - restart: N-1
      - timeout: N-1
      - drain: {until: {elected: N-1}}
      - partition: [N-1, N-2]
      - drain
      - expect:
          leaders: N-1
          log: {N-1: [1, 2], N-2: [1, 2], N-3: [1], N-4: [1], N-5: [1]}
  - title: "(b) N-5 stands for election in term 3"
    prose: |
      N-1 crashes, and N-2 is cut off. N-5 asks for votes. It does not have the
      entry of term 2.
    steps:
      - crash: N-1
      - timeout: N-5
      - question:
          words: N-5 lacks the entry of term 2. Can it be elected?
          choices:
            - wrong: "No: a leader needs all entries that there are"
              why: It needs all that are *committed*. This one is on two nodes of five, so it is not.
            - right: "Yes: N-3 and N-4 lack the entry, too"
              why: For them the log of N-5 is as good as their own. With their votes it has three of five.
            - wrong: "No: N-2 will reject it"
              why: N-2 would, if it could be reached. But three votes of five are enough without it.
      - drain: {until: {elected: N-5}}
      - drop: {from: N-5, all: true}
      - expect:
          leaders: N-5
          log: {N-5: [1, 3], N-4: [1]}
  - title: "(c) N-1 is back, in term 4, and spreads its old entry"
    prose: |
      N-5 has written an entry 2 of its own, of term 3, and crashes before
      anybody gets it. N-1 returns. Nobody hears its first call for votes; with
      the second one it wins term 4.

      N-1 goes on with its entry of term 2, and sends it to N-3 and N-4.
    tests: [commit rule]
    steps:
      - crash: N-5
      - heal
      - restart: N-1
      - timeout: N-1
      - drop: {from: N-1, all: true}
      - timeout: N-1
      - drain: {until: {elected: N-1}}
      - drop: {from: N-1, to: N-2, all: true}
      - deliver: {from: N-1, to: N-3, type: AppendEntries}
      - deliver: {from: N-3, to: N-1, type: AppendEntriesReply}
      - deliver: {from: N-1, to: N-3, type: AppendEntries}
      - deliver: {from: N-3, to: N-1, type: AppendEntriesReply}
      - deliver: {from: N-1, to: N-4, type: AppendEntries}
      - deliver: {from: N-4, to: N-1, type: AppendEntriesReply}
      - deliver: {from: N-1, to: N-4, type: AppendEntries}
      - question:
          words: Four of five nodes store the entry of term 2 now. N-1 leads term 4, and is about to hear of the last copy. What will it do?
          choices:
            - right: "It commits nothing yet"
              why: The entry is of term 2, and it is term 4 now. N-1 waits until an entry of term 4 is on a majority.
            - wrong: "It commits the entry of term 2"
              why: It must not count copies of older entries. The next steps show what such a copy is worth.
            - wrong: "It sends the entry to N-5, too, and then commits it"
              why: N-5 is down. And more copies would change nothing, as long as the entry is of an earlier term.
      - deliver: {from: N-4, to: N-1, type: AppendEntriesReply}
      - expect:
          log: {N-1: [1, 2, 4], N-2: [1, 2], N-3: [1, 2], N-4: [1, 2], N-5: [1, 3]}
          match: {N-1: {N-3: 2, N-4: 2}}
          commit: {N-1: 0}
          notes: {N-1: commit-old-term}
  - title: "(d) N-5 stands for election again"
    prose: |
      N-1 crashes once more, and N-5 returns. It still has its own entry 2, of
      term 3. The three others have the entry 2 of term 2. Nobody hears the
      first call of N-5 for votes, and it calls again.
    tests: [election restriction]
    steps:
      - crash: N-1
      - drop: {from: N-1, all: true}
      - restart: N-5
      - question:
          words: N-5 lacks an entry that four of five nodes store. Can it be elected all the same?
          choices:
            - wrong: "No: a majority stores what N-5 lacks"
              why: Voters do not count copies. Each one only compares the candidate's log with its own.
            - wrong: "No: its log is not longer than theirs"
              why: It need not be longer. The term of the last entry is compared first.
            - right: "Yes: its last entry is of a later term"
              why: Term 3 is later than term 2. So the log of N-5 counts as more up to date, and the others vote for it.
      - timeout: N-5
      - drop: {from: N-5, all: true}
      - timeout: N-5
      - drain: {until: {elected: N-5}}
      - expect:
          leaders: N-5
          term: {N-5: 5}
          log: {N-2: [1, 2], N-3: [1, 2], N-4: [1, 2], N-5: [1, 3, 5]}
      - question:
          words: N-5 leads term 5. What becomes of the entry of term 2, which N-2, N-3 and N-4 store?
          choices:
            - wrong: "It stays: a majority has it"
              why: A follower does not know how many others have an entry. It does what its leader's log says.
            - right: "It is overwritten"
              why: N-5 has another entry 2, and its log is the model for all.
            - wrong: "N-5 takes it over from them"
              why: A leader never changes its own log, and it takes no entries from followers.
  - title: N-5 sends its log
    prose: |
      N-5 replaces the entry of term 2 on all three nodes. That is no harm,
      because nobody had taken it for committed.

      Had N-1 got its entry of term 4 to a majority before it crashed, N-5
      could not have won: that is case (e) of the figure. To see it, go back to
      the end of (c) and deliver the messages that wait.
    tests: [log repair]
    steps:
      - drain
      - expect:
          log: {N-2: [1, 3, 5], N-3: [1, 3, 5], N-4: [1, 3, 5], N-5: [1, 3, 5]}
          commit: {N-5: 3}
      - question:
          words: Suppose that N-1 had committed the entry of term 2 in (c), because a majority had it. What would be wrong now?
          choices:
            - wrong: "Nothing: N-1 is down anyway"
              why: Its promise would still stand. A client would have been told that its command is done.
            - wrong: "N-5 could not have been elected"
              why: It could. The votes depend on the logs alone, not on what N-1 takes for committed.
            - right: "Something committed would be lost"
              why: A client would have its answer, and the command would be gone. That is why a leader counts only entries of its own term.
  - title: N-1 learns of it
    prose: |
      N-1 returns and gives way: its entries of terms 2 and 4 go, and nobody
      misses them. No client had been told that they are done.
    steps:
      - restart: N-1
      - heartbeat: {node: N-5, to: N-1}
      - drain
      - expect:
          log: [1 no-op, 3 no-op, 5 no-op]
          violations: none
