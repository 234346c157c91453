# yaml-language-server: $schema=../schema.json
title: Sending a vote before fsync
summary: A crash erases a vote already sent.
description: |
  A node may vote only once per term, even if it crashes. It must therefore make its vote durable before it sends
  the reply (Figure 2).
tags: [bug, durability, election, crash]
profile: paper
rules: {votesAfterFlush: false}
disk: buffered
sections:
  - title: N-3 votes for N-1
    text: |
      N-3 sends its vote while the disk write is still pending. N-1 becomes the leader of term 1.
    uses: [leader election, disk latency]
    steps:
      - timeout: N-1
      - flush: N-1
      - deliver: {from: N-1, to: N-3}
      - drain: {nodes: [N-1]}
      - expect: {leaders: N-1}
  - title: N-3 votes for N-2
    text: |
      N-3 crashes before its vote reaches the disk. It restarts with no record of term 1 and votes in that term
      again.
    tests: [votes are durable before they are sent]
    steps:
      - crash: N-3
      - restart: N-3
      - timeout: N-2
      - flush: N-2
      - deliver: {from: N-2, to: N-3}
      - flush: N-3
      - deliver: {from: N-3, to: N-2}
      - expect: {violations: [Election Safety]}
