# yaml-language-server: $schema=../schema.json
title: One slow link and one slow disk
summary: A slow minority delays nothing.
description: |
  A command is committed as soon as a majority has stored it, so "a minority of slow servers need not impact overall
  system performance" (§2). A second slow node changes that.
tags: [beyond, replication, durability]
disk: buffered
sections:
  - title: A slow link does not delay commits
    text: |
      Messages from N-1 to N-3 now take 100 ms instead of about 10. N-1 and N-2 are a majority, so the client gets its
      response before N-3 has received the entry.
    uses: [leader election, log replication]
    tests: [link latency]
    steps:
      - timeout: N-1
      - wait: 150
      - network: {from: N-1, to: N-3, latency: 100}
      - request: {node: N-1, command: set x 1}
      - wait: 60
      - expect:
          responses: result x = 1
          log: {N-3: [1]}
      - wait: 100
  - title: A slow disk makes the slow link matter
    text: |
      N-2 now needs a second for each write, and it cannot acknowledge an entry before then. The fastest majority is
      N-1 and N-3, so the next commit waits for the slow link.
    tests: [disk latency]
    steps:
      - override: {node: N-2, disk: {latency: 1000}}
      - request: {node: N-1, command: set x 2}
      - wait: 60
      - expect: {commit: {N-1: 2}}
      - wait: 100
      - expect:
          commit: {N-1: 3}
          pendingWrites: {N-2: 1}
  - title: The defaults are restored
    text: |
      The link and the disk return to the cluster's settings, and commits are fast again.
    steps:
      - network: {from: N-1, to: N-3}
      - override: {node: N-2}
      - request: {node: N-1, command: set x 3}
      - wait: 60
      - expect: {commit: {N-1: 4}}
