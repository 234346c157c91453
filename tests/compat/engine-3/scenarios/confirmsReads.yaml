title: A leader that only thinks that it leads
about: |
  A read changes nothing, so it needs no entry in the log. But a leader that was cut off does not know whether
  another one has been elected since. Before it answers, it has to ask a majority (§8, diss. §6.4). d-engine#381
  and consul#54 are about that.
tags: [bug, reads, partition]
profile: paper
rules: { confirmsReads: false, readsWithoutLog: true }
sections:
  - title: x is 1
    prose: |
      N-1 leads, and answers a read without any message: nobody else leads, so this time the answer is right.
    uses: [leader election, reads without the log]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - drain
      - ask: { node: N-1, command: get x }
      - expect: { answers: [result x = 1, result x = 1] }
  - title: x is 2, and 1
    prose: |
      N-1 is cut off and hears of nothing. N-2 is elected, and x becomes 2. Who now asks N-1 gets an old value,
      although somebody else was told the new one before.
    tests: [a leader confirms that it leads before it answers a read]
    steps:
      - isolate: N-1
      - timeout: N-2
      - drain
      - ask: { node: N-2, command: set x 2 }
      - drain
      - ask: { node: N-1, command: get x }
      - expect:
          answers: [result x = 2, result x = 1]
          violations: [Linearizable]
