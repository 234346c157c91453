title: An old log in new clothes
about: |
  A vote request says how the candidate's log ends: index and term of the last *entry*. Here it carries the
  candidate's current term instead. That term has just been raised, so every log looks brand-new (§5.4.1).
tags: [bug, election]
profile: paper
rules: { sendsLastEntryTerm: false }
sections:
  - title: N-3 falls behind
    prose: |
      All three share the first entry. Then N-3 is cut off, and a client's command is committed without it.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: { node: N-1, command: set x 1 }
      - drain
      - expect: { violations: none }
  - title: The request that lies
    prose: |
      N-1 crashes. N-3's log ends at 1/t1, but its request says term 2, the term of the campaign. N-2, whose
      log ends at 2/t1, believes it: a later term wins over a longer log.
    tests: [election restriction]
    steps:
      - crash: N-1
      - rejoin: N-3
      - expect: { violations: none }
      - timeout: N-3
      - drain: { until: elected }
      - expect: { violations: [Leader Completeness] }
