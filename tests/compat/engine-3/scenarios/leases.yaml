title: A lease, and what a clock is worth
about: |
  Before it answers a question, a leader asks the others whether it still leads (see `reads`). It could spare
  itself that if it *knew* that nobody else can have been elected. For a while it does: who has heard from a
  leader votes for nobody until an election timeout has passed. That while is a *lease* (dissertation §6.4.1).

  It is the only place in Raft where safety hangs on clocks. Here is how far they may go wrong, and what
  happens when they do worse.
tags: [beyond, reads, timers]
rules: { readsWithoutLog: true, leaseReads: true, leaderStickiness: true }
clients: 2
sections:
  - title: Not one message
    prose: |
      N-1 leads, and both others have replied to its last heartbeat. They will elect nobody for 150 ms. N-1
      allows for clocks that go wrong by a tenth, and trusts its lease for 122 ms. It answers at once.
    uses: [leader election, reads without the log]
    tests: [a read by a lease]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - drain
      - heartbeat: N-1
      - drain
      - ask: { node: N-1, client: C-2, command: get x }
      - expect:
          notes: { N-1: read-lease }
          answers: { C-2: result x = 1 }
          waiting: 0
  - title: It ends by itself
    prose: |
      N-1 is cut off. After 130 ms its lease is over: it asks for replies, and none come. N-2 and N-3 are free
      20 ms later. They elect N-2, and x becomes 2. At no time could both leaders have answered.
    tests: [a lease ends before others are elected]
    steps:
      - isolate: N-1
      - wait: 130
      - ask: { node: N-1, client: C-2, command: get x }
      - wait: 25
      - timeout: N-2
      - drain
      - ask: { node: N-2, command: set x 2 }
      - drain
      - expect:
          leaders: [N-1, N-2]
          answers: { C-1: result x = 2, C-2: none }
      - rejoin: N-1
      - heartbeat: N-2
      - drain
      - expect: { answers: { C-2: redirect N-2 } }
  - title: A slow clock
    prose: |
      The clock of N-2 loses 9 %. N-2 is cut off, too, and trusts its lease for 122 ms, which are really 134.
      That is still less than 150: the tenth was meant for this. After 140 ms N-2 gives no answer, and the
      client gives up.
    tests: [a lease allows for clocks that go wrong]
    steps:
      - set: { node: N-2, clock: 910 }
      - heartbeat: N-2
      - drain
      - isolate: N-2
      - wait: 140
      - ask: { node: N-2, client: C-2, command: get x }
      - expect: { answers: { C-2: none } }
      - forget: C-2
  - title: A clock that stands still
    prose: |
      N-2 is back, and runs in a virtual machine. That is stopped for 200 ms, perhaps to be moved to another
      host, and its clock stops with it. Meanwhile N-3 is elected, and x becomes 3. Then N-2 wakes up. For N-2
      not a moment has passed, its lease is as good as ever, and it answers: x is 2.

      No tenth covers this. Who cannot vouch for the clocks should do without leases, and pay for a round of
      heartbeats.
    tests: [a lease on a clock that stands]
    steps:
      - rejoin: N-2
      - heartbeat: N-2
      - drain
      - pause: { node: N-2, clock: stands }
      - wait: 200
      - timeout: N-3
      - drain
      - ask: { node: N-3, command: set x 3 }
      - drain
      - resume: N-2
      - ask: { node: N-2, client: C-2, command: get x }
      - expect:
          answers: { C-1: result x = 3, C-2: result x = 2 }
          violations: [Linearizable]
