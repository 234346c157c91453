# yaml-language-server: $schema=../schema.json
title: Ignoring the term in replies
summary: A leader misses a higher term.
description: |
  A node must adopt a higher term from any message, including a reply (§5.1). A leader that checks only whether its
  entries were accepted never learns from the rejections that it has been replaced.
tags: [bug, terms]
profile: paper
rules: {checkReplyTerm: false}
sections:
  - title: The leader is replaced during a partition
    text: |
      N-1, the leader of term 1, is cut off. N-2 is elected in term 2.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - timeout: N-2
      - drain
      - rejoin: N-1
      - expect: {leaders: [N-1, N-2]}
  - title: The old leader ignores the rejections
    text: |
      N-1 sends heartbeats, and both nodes reject them because they are in term 2. N-1 remains the leader of term 1,
      and any client that contacts it gets no response.
    tests: [terms in replies]
    steps:
      - heartbeat: N-1
      - drain
      - expect: {leaders: [N-1, N-2], term: {N-1: 1}, violations: none}
