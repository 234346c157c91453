# yaml-language-server: $schema=../schema.json
title: Leadership transfer
summary: The leader picks its successor.
description: |
  Sometimes a leader should be replaced, because its machine needs a reboot or another node is closer to the
  clients. If it simply stopped, the cluster would be unavailable for an election timeout. Instead, it can transfer
  leadership to a chosen node with a TimeoutNow message (dissertation §3.10).
tags: [beyond, transfer, election]
rules: {leaderStickiness: true}
sections:
  - title: The target catches up
    text: |
      N-1 starts a transfer to N-2. N-2 has missed an entry and could not win an election without it, so N-1 sends
      that entry first. Meanwhile, N-1 accepts no new commands, because otherwise N-2 might never catch up.
    uses: [leader election, log replication]
    tests: [the target is brought up to date]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drop: {from: N-1, to: N-2}
      - drain
      - transfer: {node: N-1, to: N-2}
      - expect:
          notes: {N-1: target-behind}
          leaders: N-1
      - request: {node: N-1, command: set x 2}
      - expect: {responses: [result x = 1, retry]}
  - title: TimeoutNow starts the election
    text: |
      N-2 is up to date, so N-1 tells it to start an election immediately. N-3 has just heard from N-1 and would
      normally ignore a candidate (`leaderStickiness`). This RequestVote is marked as part of a transfer, so N-3
      grants its vote. The cluster is without a leader only while the election messages are in flight.
    tests: [leadership transfer]
    steps:
      - drain
      - request: {node: N-2, command: set x 2}
      - drain
      - expect:
          leaders: N-2
          term: 2
          responses: result x = 2
  - title: A transfer times out
    text: |
      Next, N-2 starts a transfer to N-3, which is cut off. N-2 cannot know that, and it tells clients to retry
      while it waits. After an election timeout, it aborts the transfer and continues as leader in the same term.
    tests: [aborted transfer]
    steps:
      - isolate: N-3
      - transfer: {node: N-2, to: N-3}
      - request: {node: N-2, command: set x 3}
      - timeout: N-2
      - expect: {notes: {N-2: transfer-aborted}}
      - request: {node: N-2, command: set x 3}
      - drain
      - expect:
          leaders: N-2
          term: {N-2: 2}
          responses: [retry, result x = 3]
          violations: none
