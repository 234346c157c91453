# yaml-language-server: $schema=../schema.json
title: An office is handed over
about: |
  A leader has to go: its machine is to be restarted, or another one is closer to the clients. It could just
  stop, and the others would notice after an election timeout. It is kinder to name a successor (dissertation
  §3.10).
tags: [beyond, transfer, election]
rules: {leaderStickiness: true}
sections:
  - title: Ready?
    prose: |
      N-1 wants N-2 to lead. But N-2 has missed an entry, and nobody may vote for a log that lacks one. So N-1
      sends that first, and takes no new commands meanwhile: else N-2 would never be ready.
    uses: [leader election, log replication]
    tests: [the target is brought up to date]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - drop: {from: N-1, to: N-2}
      - drain
      - transfer: {node: N-1, to: N-2}
      - expect:
          notes: {N-1: target-behind}
          leaders: N-1
      - ask: {node: N-1, command: set x 2}
      - expect: {answers: [result x = 1, retry]}
  - title: Go!
    prose: |
      N-2 has all there is, and N-1 tells it to start an election *now*. N-3 has just heard from N-1, and
      would ignore any other candidate (`leaderStickiness`). But this request says that it is meant, and N-3
      votes. The cluster was without a leader for as long as one message takes.
    tests: [leadership transfer]
    steps:
      - drain
      - ask: {node: N-2, command: set x 2}
      - drain
      - expect:
          leaders: N-2
          term: 2
          answers: result x = 2
  - title: No reply
    prose: |
      Now N-2 wants to hand over to N-3, which is cut off. N-2 cannot know that, and its clients are told to
      retry. After an election timeout it gives up and leads on, in the same term, as if nothing had been.
    tests: [a transfer that is given up]
    steps:
      - isolate: N-3
      - transfer: {node: N-2, to: N-3}
      - ask: {node: N-2, command: set x 3}
      - timeout: N-2
      - expect: {notes: {N-2: transfer-given-up}}
      - ask: {node: N-2, command: set x 3}
      - drain
      - expect:
          leaders: N-2
          term: {N-2: 2}
          answers: [retry, result x = 3]
          violations: none
