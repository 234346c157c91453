# yaml-language-server: $schema=../schema.json
title: A candidate that notes no vote
about: |
  A candidate votes for itself, and has to write that down like any other vote (Figure 2). Otherwise a
  crash makes it forget that its vote is given. The library of the reference documents notes only the votes
  of followers.
tags: [bug, election, dialect]
profile: paper
rules: {keepsOldVote: true, termStartEntry: false}
sections:
  - title: Elected, and gone
    prose: |
      N-1 and N-3 stand in term 1. N-2 elects N-1, which crashes at once.
    uses: [leader election]
    steps:
      - timeout: N-1
      - timeout: N-3
      - deliver: {from: N-1, to: N-2, type: RequestVote}
      - deliver: {from: N-2, to: N-1, type: RequestVoteReply}
      - expect: {leaders: N-1}
      - crash: N-1
      - restart: N-1
      - expect: {term: {N-1: 1}, violations: none}
  - title: A second leader of the same term
    prose: |
      On N-1's disk there is a term and no vote. N-3's request arrives, of the same term, and N-1 grants it.
    tests: [votes are persistent]
    steps:
      - deliver: {from: N-3, to: N-1, type: RequestVote}
      - deliver: {from: N-1, to: N-3, type: RequestVoteReply}
      - expect: {violations: [Election Safety]}
