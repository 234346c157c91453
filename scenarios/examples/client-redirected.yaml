# yaml-language-server: $schema=../schema.json
title: How clients find the leader
summary: A follower redirects the client.
description: |
  A client can contact any node, but only the leader can process its request. There are three possible responses: a
  *redirect* to the leader, an instruction to *retry* later, or the *result* (§8).
tags: [basics, clients]
sections:
  - title: No leader yet
    text: |
      The cluster has just started. N-2 does not know of a leader, so it tells the client to retry later.
    tests: [retry]
    steps:
      - request: {node: N-2, command: set x 1}
      - expect: {responses: retry}
  - title: A follower redirects the client
    text: |
      N-1 is now the leader. The client tries N-2 again, and N-2 redirects it to the leader that it last heard from.
      The command is not appended to any log.
    tests: [redirect]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-2, command: set x 1}
      - expect:
          leaderId: N-1
          responses: redirect N-1
          log: [1 no-op]
  - title: The leader returns the result
    text: |
      The client follows the redirect. The leader appends the command and responds once the command is committed and
      applied.
    tests: [result]
    steps:
      - request: {node: N-1, command: set x 1}
      - expect: {responses: none}
      - drain
      - expect: {responses: result x = 1}
  - title: A stale leader does not respond
    text: |
      N-1 is cut off, and N-3 is elected. A client that contacts N-1 gets no response, because N-1 still thinks it
      is the leader and waits for a majority that it cannot reach. Eventually the client tries another node, which
      redirects it to the new leader.
    tests: [stale leader, redirect]
    steps:
      - isolate: N-1
      - timeout: N-3
      - drain
      - request: {node: N-1, command: add x 1}
      - drain: {allowNoEffect: true}
      - expect: {responses: none}
      - request: {node: N-2, command: add x 1}
      - expect: {responses: redirect N-3}
      - request: {node: N-3, command: add x 1}
      - drain
      - expect:
          responses: [redirect N-3, result x = 2]
          leaders: [N-1, N-3]
          violations: none
