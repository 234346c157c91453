title: The commit rule (Figure 8)
about: |
  An entry that a majority stores is safe, one would think. Figure 8 of the
  paper shows that this holds only for entries of the leader's *own* term: an
  older entry can be on a majority and still be overwritten later.

  So a leader never counts copies of older entries (§5.4.2). It commits an
  entry of its own term, and the older ones before it are committed with it.

  This scenario follows the figure with the rule on, and nothing goes wrong. To
  see what would happen without it, play it again with the rule
  `commitsOwnTermOnly` switched off.
tags: [log, commitment, figures]
nodes: 5
rules: { maxEntries: 1 }
sections:
  - title: One entry everywhere
    prose: |
      N-1 leads term 1, and its first entry is committed at all five nodes.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          log: [1 start]
          commit: 1
  - title: '(a) An entry of term 2 reaches N-2'
    prose: |
      N-1 crashes, returns and is elected once more. Its entry of term 2
      reaches N-2; then the network fails.
    steps:
      - crash: N-1
      - restart: N-1
      - timeout: N-1
      - drain: { until: { elected: N-1 } }
      - partition: [N-1, N-2]
      - drain
      - expect:
          leaders: N-1
          log: { N-1: [1, 2], N-2: [1, 2], N-3: [1], N-4: [1], N-5: [1] }
  - title: '(b) N-5 is elected in term 3'
    prose: |
      N-1 crashes. N-5 wins with the votes of N-3 and N-4 and appends an entry
      of its own at the same place, index 2. Nobody gets it.
    steps:
      - crash: N-1
      - timeout: N-5
      - drain: { until: { elected: N-5 } }
      - drop: { from: N-5, all: true }
      - expect:
          leaders: N-5
          log: { N-5: [1, 3], N-4: [1] }
  - title: '(c) N-1 is back, in term 4, and spreads its old entry'
    prose: |
      N-5 crashes and N-1 returns. Its first try fails, because N-3 and N-4
      have voted in term 3 already; the second one succeeds, in term 4. It goes
      on with its entry of term 2 and knows of copies at N-3 and N-4. With its
      own that is a majority, and N-2 has it, too.

      Still its commit index, which a restart sets to 0, does not move. The
      leader says why: the entry is of term 2, and it is term 4 now.
    tests: [commit rule]
    steps:
      - crash: N-5
      - heal
      - restart: N-1
      - timeout: N-1
      - drain
      - timeout: N-1
      - drain: { until: { elected: N-1 } }
      - drop: { from: N-1, to: N-2, all: true }
      - deliver: { from: N-1, to: N-3, type: AppendEntries }
      - deliver: { from: N-3, to: N-1, type: AppendEntriesReply }
      - deliver: { from: N-1, to: N-3, type: AppendEntries }
      - deliver: { from: N-3, to: N-1, type: AppendEntriesReply }
      - deliver: { from: N-1, to: N-4, type: AppendEntries }
      - deliver: { from: N-4, to: N-1, type: AppendEntriesReply }
      - deliver: { from: N-1, to: N-4, type: AppendEntries }
      - deliver: { from: N-4, to: N-1, type: AppendEntriesReply }
      - expect:
          log: { N-1: [1, 2, 4], N-2: [1, 2], N-3: [1, 2], N-4: [1, 2], N-5: [1, 3] }
          match: { N-1: { N-3: 2, N-4: 2 } }
          commit: { N-1: 0 }
  - title: '(d) N-5 overwrites it'
    prose: |
      N-1 crashes again, and N-5 returns. Its last entry is of term 3, later
      than any of the others', so they vote for it. As leader of term 5 it
      replaces the entry of term 2 everywhere, although a majority had it. That
      is no harm, because nobody had taken it for committed.

      Had N-1 got its entry of term 4 to a majority before it crashed, N-5
      could not have won: that is case (e) of the figure. To see it, go back to
      the end of (c) and deliver the messages that wait.
    tests: [election restriction, log repair]
    steps:
      - crash: N-1
      - drop: { from: N-1, all: true }
      - restart: N-5
      - timeout: N-5
      - drain
      - timeout: N-5
      - drain
      - expect:
          leaders: N-5
          term: { N-5: 5 }
          log: { N-2: [1, 3, 5], N-3: [1, 3, 5], N-4: [1, 3, 5], N-5: [1, 3, 5] }
          commit: { N-5: 3 }
  - title: N-1 learns of it
    prose: |
      N-1 returns and gives way. All five logs are equal in the end.
    steps:
      - restart: N-1
      - heartbeat: N-5
      - drain
      - heartbeat: N-5
      - drain
      - expect:
          log: [1 start, 3 start, 5 start]
          commit: 3
          violations: none
