# yaml-language-server: $schema=../schema.json
title: Committed, but who knows it?
about: |
  An entry is committed once a majority *stores* it. That majority need not know it yet. A voter that
  compares a candidate's log with its own commit index lets entries go that were promised to a client
  (§5.4.1). The library of the reference documents votes like this.
tags: [bug, election, dialect]
profile: paper
rules: {votesByCommit: true}
sections:
  - title: Committed by two
    prose: |
      N-3 is cut off. N-1 and N-2 store a command, N-1 commits it and answers. N-2 has the entry, and has not
      heard yet that it is committed.
    uses: [the commit rule]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: {node: N-1, command: set x 1}
      - drain
      - expect: {answers: result x = 1, commit: {N-1: 2, N-2: 1}}
  - title: A leader without it
    prose: |
      N-1 crashes, and N-3 stands for election without the entry. By N-2's commit index it lacks nothing.
    tests: [elections compare logs]
    steps:
      - crash: N-1
      - rejoin: N-3
      - timeout: N-3
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
