title: The server that nobody told
about: |
  A server is removed while it is cut off. When it comes back, no leader sends it anything, and it does what
  every server does then: it stands for election. Nobody votes for it, and still it keeps the others from
  their work (§6, dissertation §4.2.3). logcabin#56 and hashicorp/raft#524 are about that.
tags: [beyond, membership, election]
rules: { jointConsensus: false }
sections:
  - title: N-3 is removed
    prose: |
      N-3 is cut off, so the entry that removes it never gets there. By its own log it is one of three.
    uses: [leader election, membership]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: { node: N-1, command: leave N-3 }
      - drain
      - expect:
          answers: result servers N-1 N-2
          servers: { N-1: [N-1, N-2], N-3: [N-1, N-2, N-3] }
  - title: A ghost at the door
    prose: |
      N-3 is back, and asks for votes in term 2. It gets none, because its log is too old. But its term is
      newer, so N-1 steps down. N-1 is elected again, in term 3, and N-3 tries term 4. This can go on for
      ever.
    tests: [a removed server disrupts]
    steps:
      - rejoin: N-3
      - timeout: N-3
      - drain
      - expect: { leaders: none, term: 2 }
      - timeout: N-1
      - drain
      - expect: { leaders: N-1, term: { N-1: 3 } }
      - timeout: N-3
      - timeout: N-3
      - drain
      - expect: { leaders: none, term: 4 }
  - title: Do not listen
    prose: |
      The paper's remedy: who has just heard from a leader does not even look at a vote request. That is the
      rule `leaderStickiness`, and N-1 and N-2 follow it from now on. N-3 counts up to term 6, and nobody
      cares.
    tests: [leader stickiness]
    steps:
      - set: { node: N-1, rules: { leaderStickiness: true } }
      - set: { node: N-2, rules: { leaderStickiness: true } }
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - timeout: N-3
      - timeout: N-3
      - drain
      - expect:
          notes: { N-2: vote-sticky }
          leaders: N-1
          term: { N-1: 5, N-2: 5, N-3: 6 }
  - title: Ask before you shout
    prose: |
      The other remedy is with N-3 itself. With `preVote` it asks first whether it *could* win, and enters no
      new term if not (dissertation §9.6). N-1 and N-2 have gone back to the plain rules. They say no, and
      that is all.
    tests: [pre-vote]
    steps:
      - set: { node: N-1 }
      - set: { node: N-2 }
      - set: { node: N-3, rules: { preVote: true } }
      - timeout: N-3
      - drain
      - expect:
          notes: { N-2: pre-vote-contact }
          leaders: N-1
          term: { N-1: 5, N-2: 5, N-3: 6 }
  - title: Welcome back
    prose: |
      N-3 is to be a server again. It still has its disk, and on it term 6. N-1 sends it the log, N-3 rejects
      a leader of term 5, and N-1 steps down once more. Neither remedy helps, for this time it was N-1 who
      asked. But it is the last time: now all are in the same term, and the second try succeeds.
    tests: [a server that returns with a higher term]
    steps:
      - ask: { node: N-1, command: join N-3 }
      - drain
      - expect: { leaders: none, answers: retry }
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: join N-3 }
      - drain
      - expect:
          leaders: N-1
          answers: [retry, result servers N-1 N-2 N-3]
          violations: none
