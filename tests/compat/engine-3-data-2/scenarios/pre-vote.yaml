# yaml-language-server: $schema=schema.json
title: Pre-vote
about: |
  The cure for the trouble in `disruptive-server`: before a node enters a new
  term, it asks whether it *could* win there (dissertation, §9.6). As long as
  the others hear from a leader, or nobody answers, it cannot, and its term
  stays what it is.
tags: [election, partition, extensions]
rules: {preVote: true}
sections:
  - title: An election in two rounds
    prose: |
      N-1 asks for pre-votes first. Nobody's term changes by that. When N-2
      agrees, N-1 enters term 1 and holds the real election.
    tests: [pre-vote]
    steps:
      - timeout: N-1
      - expect:
          roles: {N-1: pre-candidate}
          term: 0
      - handle: N-2
      - expect:
          term: 0
          vote: none
      - deliver: {from: N-2, to: N-1}
      - expect:
          roles: {N-1: candidate}
          term: {N-1: 1}
      - drain
      - expect: {leaders: N-1}
  - title: Alone, and harmless
    prose: |
      N-3 is cut off and loses patience three times. It asks for pre-votes that
      nobody hears, and stays in term 1.
    steps:
      - isolate: N-3
      - timeout: N-3
      - timeout: N-3
      - timeout: N-3
      - expect:
          roles: {N-3: pre-candidate}
          term: 1
  - title: Back without a stir
    prose: |
      N-3 is reachable again and asks once more. N-1 leads and N-2 has just
      heard from it, so both reject. The next heartbeat makes N-3 a follower.
      The leader never noticed a thing.
    tests: [rejected pre-vote]
    steps:
      - rejoin: N-3
      - timeout: N-3
      - drain
      - expect:
          leaders: N-1
          roles: {N-3: pre-candidate}
          term: 1
      - heartbeat: N-1
      - drain
      - expect:
          follows: N-1
          term: 1
          log: [1 no-op]
          violations: none
