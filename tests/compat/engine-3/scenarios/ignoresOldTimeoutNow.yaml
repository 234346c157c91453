title: An order from a former leader
about: |
  TimeoutNow tells a server to start an election at once, whoever leads. Like every message it belongs to a term, and
  is void once that is over (§5.1, diss. §3.10).
tags: [bug, transfer]
profile: paper
rules: { ignoresOldTimeoutNow: false }
sections:
  - title: The order is slow
    prose: |
      N-1 hands its office over to N-2, but the order does not arrive. N-1 gives up. Later N-3 is elected, and all is
      well.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - transfer: { node: N-1, to: N-2 }
      - delay: { type: TimeoutNow, from: N-1, to: N-2 }
      - timeout: N-1
      - timeout: N-3
      - drain
      - expect: { leaders: N-3, term: 2 }
  - title: It arrives
    prose: |
      N-2 obeys, and unseats a leader that works, for somebody who has long ceased to lead.
    tests: [old orders are void]
    steps:
      - release: { type: TimeoutNow, from: N-1, to: N-2 }
      - drain
      - expect: { leaders: N-2, term: 3 }
