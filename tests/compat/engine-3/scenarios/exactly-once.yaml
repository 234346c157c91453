title: Once, though nobody remembers the command
about: |
  A client that gets no answer sends its request again, and the servers know it by its number (see
  `client-asks-again`). But the number stands in the log, next to the command, and one day a snapshot takes
  the log's place. So the state machine has to remember the numbers, and what it answered, and all that is in
  the snapshot, too (§8, dissertation §6.3).

  Play it with the rule `exactlyOnce` off, and x is 10 in the end.
tags: [beyond, clients, snapshots]
rules: { exactlyOnce: true }
sections:
  - title: An answer is lost
    prose: |
      The client asks N-1 to add 5 to x. N-1 and N-2 store that, and it is committed. N-3 is cut off and hears
      nothing of it. The client does not either: the answer is lost.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: { node: N-1, command: add x 5, hold: answer }
      - drain
      - drop: { to: client, all: true }
      - expect:
          commit: { N-1: 2 }
          answers: none
  - title: The entry is gone
    prose: |
      N-1 takes a snapshot, and sends it to N-3. That holds `x = 5`, and one thing more: the first request of
      the client was answered, and how. The entry with the command never comes to N-3.
    tests: [answers are in the snapshot]
    steps:
      - compact: N-1
      - rejoin: N-3
      - heartbeat: N-1
      - drain
      - expect:
          log: { N-1: [snapshot 2/t1], N-3: [snapshot 2/t1] }
          stateMachine: { N-3: { x: 5 } }
  - title: Asked again
    prose: |
      N-1 crashes, N-3 is elected, and the client asks again. N-3 has never seen the command, and yet knows
      the answer. It gives it once more, and adds nothing.
    tests: [exactly once across a snapshot]
    steps:
      - crash: N-1
      - timeout: N-3
      - drain
      - retry: N-3
      - drain
      - expect:
          leaders: N-3
          notes: { N-3: applied-before }
          during: section
          answers: result x = 5
          stateMachine: { N-3: { x: 5 } }
          violations: none
