# yaml-language-server: $schema=../schema.json
title: Sending the wrong lastLogTerm in RequestVote
summary: An outdated log looks up to date.
description: |
  RequestVote carries the index and term of the candidate's last log *entry*. Here it carries the candidate's
  current term instead. That term has just been incremented, so even an outdated log looks up to date (§5.4.1).
tags: [bug, election]
profile: paper
rules: {sendsLastEntryTerm: false}
sections:
  - title: N-3 falls behind
    text: |
      All three nodes have the first entry. Then N-3 is cut off, and a client's command is committed without it.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - request: {node: N-1, command: set x 1}
      - drain
      - expect: {violations: none}
  - title: N-3 wins with an outdated log
    text: |
      N-1 crashes. N-3's log ends at index 1 in term 1, but its request reports term 2, the term of the election.
      N-2's log ends at index 2 in term 1. A higher term beats a longer log, so N-2 grants its vote.
    tests: [election restriction]
    steps:
      - crash: N-1
      - rejoin: N-3
      - expect: {violations: none}
      - timeout: N-3
      - drain: {until: elected}
      - expect: {violations: [Leader Completeness]}
