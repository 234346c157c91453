title: Repaired logs (Figure 7)
about: |
  Figure 7 of the paper shows a leader at the start of its term, and six
  followers whose logs differ from its own in every way that is possible:
  entries are missing, entries are too many, or both.

  Here the seven logs come about by crashes and partitions, term by term, as
  the figure's caption says they may. Then the leader repairs them all, and it
  needs nothing for it but the check that every AppendEntries makes (§5.3).

  N-1 is the leader of the figure; N-2 to N-7 are its followers (a) to (f).
  The first entry of each term is the new leader's own.
tags: [log, figures]
nodes: 7
sections:
  - title: 'Term 1: all logs are equal'
    prose: |
      N-7 leads and replicates two commands everywhere.
    uses: [log replication]
    steps:
      - timeout: N-7
      - drain
      - ask: { node: N-7, command: add x 1 }
      - drain
      - ask: { node: N-7, command: add x 1 }
      - drain
      - expect:
          leaders: N-7
          log: [1, 1, 1]
  - title: 'Terms 2 and 3: follower (f)'
    prose: |
      N-7 crashes, returns and is elected again, twice. Both times it is cut
      off as soon as it is elected: what it appends stays with it alone. Its
      log grows to eleven entries that nobody else has.
    steps:
      - crash: N-7
      - restart: N-7
      - timeout: N-7
      - drain: { until: { elected: N-7 } }
      - isolate: N-7
      - ask: { node: N-7, command: add x 2 }
      - ask: { node: N-7, command: add x 2 }
      - crash: N-7
      - restart: N-7
      - rejoin: N-7
      - timeout: N-7
      - drain: { until: { elected: N-7 } }
      - isolate: N-7
      - ask: { node: N-7, command: add x 3 }
      - ask: { node: N-7, command: add x 3 }
      - ask: { node: N-7, command: add x 3 }
      - ask: { node: N-7, command: add x 3 }
      - expect:
          log: { N-7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], N-1: [1, 1, 1] }
  - title: 'Term 4: followers (b) and (e)'
    prose: |
      N-6 leads. Its first entry reaches everyone but N-7. Then N-3 is cut off:
      the next command reaches N-1, N-2, N-4 and N-5 and is committed. After
      that N-6 is cut off as well, with two commands that it keeps to itself.
    steps:
      - timeout: N-6
      - drain
      - partition: [N-1, N-2, N-4, N-5, N-6]
      - ask: { node: N-6, command: add x 4 }
      - drain
      - partition: [N-1, N-2, N-4, N-5]
      - ask: { node: N-6, command: add x 4 }
      - ask: { node: N-6, command: add x 4 }
      - expect:
          log:
            N-1: [1, 1, 1, 4, 4]
            N-3: [1, 1, 1, 4]
            N-6: [1, 1, 1, 4, 4, 4, 4]
          commit: { N-6: 5 }
  - title: 'Terms 5 and 6: followers (a) and (c)'
    prose: |
      The four nodes that are left are a majority of seven. N-2 leads them in
      term 5, N-4 in term 6. The third entry of term 6 does not reach N-2, and
      the fourth does not leave N-4.
    steps:
      - timeout: N-2
      - drain
      - ask: { node: N-2, command: add x 5 }
      - drain
      - timeout: N-4
      - drain
      - ask: { node: N-4, command: add x 6 }
      - drain
      - partition: [N-1, N-4, N-5]
      - ask: { node: N-4, command: add x 6 }
      - drain
      - partition: [N-1, N-5]
      - ask: { node: N-4, command: add x 6 }
      - expect:
          log:
            N-1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
            N-2: [1, 1, 1, 4, 4, 5, 5, 6, 6]
            N-4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]
          commit: { N-4: 9 }
  - title: 'Term 7: follower (d)'
    prose: |
      N-5 is elected by N-1, N-2 and N-3, and is cut off at once with two
      entries of its own.
    steps:
      - partition: [N-1, N-2, N-3, N-5]
      - timeout: N-5
      - drain: { until: { elected: N-5 } }
      - isolate: N-5
      - ask: { node: N-5, command: add x 7 }
      - expect:
          log: { N-5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] }
  - title: Figure 7
    prose: |
      The network is whole again, and N-1 stands for election. It cannot win
      every vote: N-4 and N-5 have logs that are more up to date and reject
      (§5.4.1). The others suffice. The logs now stand as in the figure, and
      N-1 has appended the first entry of term 8.
    tests: [election restriction]
    steps:
      - heal
      - expect:
          log:
            N-1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
            N-2: [1, 1, 1, 4, 4, 5, 5, 6, 6]
            N-3: [1, 1, 1, 4]
            N-4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]
            N-5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]
            N-6: [1, 1, 1, 4, 4, 4, 4]
            N-7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]
      - timeout: N-1
      - drain: { until: { elected: N-1 } }
      - expect:
          term: { N-1: 8 }
          log: { N-1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] }
          next: { N-1: { N-2: 11, N-3: 11, N-7: 11 } }
  - title: The repair
    prose: |
      The leader first offers each follower its newest entry, and names the
      entry before it. A follower whose log differs there rejects, and the
      leader goes one step back, until the two agree. From there on the
      follower deletes what conflicts and stores what it gets. Compare (f): the
      leader steps back over seven entries before it finds common ground.
    tests: [consistency check, log repair]
    steps:
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]
          match: { N-1: { N-2: 11, N-3: 11, N-4: 11, N-5: 11, N-6: 11, N-7: 11 } }
          commit: 11
          violations: none
