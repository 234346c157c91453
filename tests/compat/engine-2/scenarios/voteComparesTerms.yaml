title: The longer log wins
about: |
  Which of two logs is more up to date? The one whose last entry has the later term; length decides only
  between equal terms (§5.4.1). A voter that looks at the length alone is fooled by a long log of an old term.
tags: [bug, election]
profile: paper
rules: { voteComparesTerms: false }
sections:
  - title: A long log that nobody shares
    prose: |
      N-1 leads term 1 and is cut off. It goes on taking requests that it can never commit, and its log grows.
    uses: [leader election, network partition]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - ask: { node: N-1, command: set x 1 }
      - ask: { node: N-1, command: set x 2 }
      - expect: { violations: none }
  - title: A short log that is committed
    prose: |
      N-2 and N-3 elect N-2 in term 2 and commit its first entry. Their logs are shorter than N-1's, and newer.
    uses: [leader election, log replication]
    steps:
      - timeout: N-2
      - drain
      - expect: { violations: none }
  - title: N-1 comes back
    prose: |
      The others reject N-1's heartbeat, and so it learns of term 2 and steps down. Then it campaigns for term 3.
      The voters compare lengths, find that N-1's log is the longer one, and elect a leader that lacks the
      committed entry of term 2.
    tests: [election restriction]
    steps:
      - rejoin: N-1
      - heartbeat: N-1
      - drain
      - expect: { violations: none, roles: { N-1: follower } }
      - timeout: N-1
      - drain: { until: elected }
      - expect: { violations: [Leader Completeness] }
