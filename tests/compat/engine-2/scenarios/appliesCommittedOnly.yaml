title: Applied too soon
about: |
  Only committed entries are final. A server that applies an entry as soon as it has it may have to take back
  what its state machine has already done, and its clients have already seen (§5.3).
tags: [bug, replication]
profile: paper
rules: { appliesCommittedOnly: false }
sections:
  - title: Applied before anyone else has it
    prose: |
      N-1 is elected, appends its first entry and applies it. Then it is cut off, and the entry gets nowhere.
    uses: [leader election, network partition]
    tests: [only committed entries are applied]
    steps:
      - timeout: N-1
      - drain: { until: elected }
      - isolate: N-1
      - expect: { violations: none }
  - title: Another entry in its place
    prose: |
      N-2 and N-3 elect N-2, which applies an entry 1 of its own. Two state machines have taken different first steps.
    steps:
      - timeout: N-2
      - drain: { until: elected }
      - expect: { violations: [State Machine Safety] }
