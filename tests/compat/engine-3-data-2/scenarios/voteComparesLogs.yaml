# yaml-language-server: $schema=../schema.json
title: A vote for an empty log
about: |
  Whoever wants to lead must have every committed entry, and voters see to that: they reject a
  candidate whose log is less up to date than their own (§5.4.1). Without that comparison a server that
  has missed everything can win.
tags: [bug, election]
profile: paper
rules: {voteComparesLogs: false}
sections:
  - title: N-3 misses an entry
    prose: |
      N-1 is elected, but N-3 is cut off before the first entry reaches it. N-1 and N-2 are a majority and
      commit without it.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - isolate: N-3
      - drain
      - expect: {violations: none}
  - title: N-3 becomes leader
    prose: |
      N-1 crashes, N-3 comes back with an empty log and asks N-2 for its vote. N-2 holds the committed
      entry and should reject; it does not look. The leader of term 2 knows nothing of what term 1 committed.
    tests: [election restriction]
    steps:
      - crash: N-1
      - rejoin: N-3
      - expect: {violations: none}
      - timeout: N-3
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
