# yaml-language-server: $schema=../schema.json
title: No, and no reason why
about: |
  Pre-votes raise no terms. So a server whose term is behind learns the current one only from those who
  reject it (§5.1). If they do not say it, it goes on asking for a term that is over.
tags: [bug, election, extensions]
profile: paper
rules: {preVote: true, preVoteTellsTerm: false}
sections:
  - title: One has the log, the other the term
    prose: |
      A command is committed by N-1 and N-3. Meanwhile N-2, cut off, is told to stand for election twice, and is
      in term 3. Then N-1 crashes: N-2 and N-3 are the majority that is left, and N-3 has to lead it, for only
      N-3 has the command.
    uses: [pre-vote, elections compare logs]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-2
      - ask: {node: N-1, command: set x 1}
      - drain
      - campaign: N-2
      - campaign: N-2
      - crash: N-1
      - rejoin: N-2
      - expect: {term: {N-2: 3, N-3: 1}, log: {N-2: [1], N-3: [1, 1]}}
  - title: Asking for a term that is over
    prose: |
      N-3 asks for pre-votes for term 2. N-2 rejects it, for term 3 has begun, but does not say so. N-2 asks too,
      and is rejected because of its log. Neither ever learns what it would need to know.
    tests: [terms in replies]
    steps:
      - timers: running
      - wait: 20000
      - expect: {leaders: none, term: {N-3: 1}, violations: none}
