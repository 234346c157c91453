title: Elected by itself
about: |
  A candidate leads when a majority of the voters has said yes (§5.2). Here its own vote is enough, and
  nothing keeps a second one from doing the same.
tags: [bug, election]
profile: paper
rules: { electionNeedsMajority: false }
sections:
  - title: Two candidates, two leaders
    prose: |
      N-1 and N-2 time out in the same term. No message has been delivered yet, and both are in office.
    tests: [election by a majority]
    steps:
      - timeout: N-1
      - expect: { violations: none }
      - timeout: N-2
      - expect: { violations: [Election Safety] }
