title: Two changes at once
about: |
  Before and after *one* server has left, any two majorities overlap. After two they need not: so a leader
  begins no change of the servers before the last one is committed (§6, diss. §4.1).
tags: [bug, membership]
profile: paper
rules: { oneChangeAtATime: false, jointConsensus: false }
sections:
  - title: One leaves, and another one
    prose: |
      N-1 leads three servers. N-2 is to leave, and before anybody has heard of it N-3, too. A server goes by
      its log, so N-1 is alone now: its own copy is a majority, and both changes are committed.
    uses: [leader election, membership]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: leave N-2 }
      - ask: { node: N-1, command: leave N-3 }
      - expect:
          servers: { N-1: [N-1] }
          commit: { N-1: 3 }
  - title: The two that have left
    prose: |
      N-2 and N-3 know nothing of all that. They are two of three, and elect N-2.
    tests: [one change at a time]
    steps:
      - isolate: N-1
      - timeout: N-2
      - drain: { until: elected }
      - expect: { violations: [Leader Completeness] }
