# yaml-language-server: $schema=../schema.json
title: Follower reads
summary: A follower serves a safe read.
description: |
  Every node has a copy of the state machine, so followers can take read load off the leader. To keep a read
  linearizable, the follower first asks the leader for its commit index (ReadIndex) and waits until it has applied
  the log up to that index (dissertation §6.4).
tags: [beyond, reads, clients]
rules: {readIndex: true, followerReads: true}
clients: 2
sections:
  - title: The follower asks for a read index
    text: |
      The client sends a read to N-3, which asks N-1 for its commit index. N-1 confirms that it is still the leader
      and replies, and N-3 responds to the client. The leader never handles the query or its result, however large
      they are.
    uses: [leader election, ReadIndex]
    tests: [follower reads]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drain
      - request: {node: N-3, client: C-2, command: get x}
      - drain
      - expect:
          notes: {N-3: read-follower}
          responses: {C-2: result x = 1}
  - title: A lagging follower waits
    text: |
      While N-3 was cut off, x became 3, but N-3 still has 1. It learns that the read index is 4 and waits until it
      has applied entry 4 before responding.
    tests: [a lagging follower waits]
    steps:
      - isolate: N-3
      - request: {node: N-1, command: set x 2}
      - request: {node: N-1, command: set x 3}
      - drain
      - rejoin: N-3
      - expect: {stateMachine: {N-3: {x: 1}}}
      - request: {node: N-3, client: C-2, command: get x}
      - drain
      - expect:
          responses: {C-2: result x = 3}
  - title: An isolated follower cannot serve reads
    text: |
      N-3 is cut off again. Its value happens to be current, but it cannot confirm that without the leader, so it
      does not respond. The client retries at N-2.
    steps:
      - isolate: N-3
      - request: {node: N-3, client: C-2, command: get x}
      - drain: {allowNoEffect: true}
      - expect: {responses: {C-2: none}}
      - retry: {node: N-2, client: C-2}
      - drain
      - expect:
          responses: {C-2: result x = 3}
          violations: none
