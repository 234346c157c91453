title: A candidate that nobody may elect
about: |
  A leader can hand its office over to another server (diss. §3.10). It has to bring that one up to date first:
  nobody votes for a candidate whose log is behind.
tags: [bug, transfer]
profile: paper
rules: { waitsForTarget: false }
sections:
  - title: N-2 has missed an entry
    prose: |
      `set x 1` is committed with N-3. N-2 has not got it yet when N-1 tells it to start an election. N-1 and N-3
      have to reject it, and now nobody leads.
    uses: [leader election]
    tests: [the target of a transfer is up to date]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - drop: { from: N-1, to: N-2 }
      - drain
      - transfer: { node: N-1, to: N-2 }
      - drain
      - expect: { leaders: none, term: 2 }
