# yaml-language-server: $schema=../schema.json
title: Not stepping down on a higher term
summary: A node leads a term it never won.
description: |
  A node that sees a higher term adopts it and becomes a follower (§5.1). This leader adopts the term but does not
  step down, so it leads a term in which it was never elected.
tags: [bug, election]
profile: paper
rules: {stepsDown: false}
sections:
  - title: N-1 is the leader of term 1
    text: |
      N-1 is elected unanimously in term 1.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - expect: {violations: none}
  - title: Two leaders in term 2
    text: |
      N-2 starts an election in term 2, and N-1 casts the deciding vote. N-2 is the legitimate leader of term 2, but
      N-1 also claims to be.
    tests: [stepping down]
    steps:
      - timeout: N-2
      - deliver: {from: N-2, to: N-1, type: RequestVote}
      - expect: {violations: none}
      - deliver: {from: N-1, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Election Safety]}
