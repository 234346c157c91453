# yaml-language-server: $schema=../schema.json
title: Why a new leader delays membership changes
summary: See the fix for the bug of 2015.
description: |
  If nodes are added or removed one at a time, the old and new majorities always overlap, so joint consensus is not
  needed (dissertation §4.1). In July 2015, Diego Ongaro reported a flaw in this argument: two successive leaders
  can each start a different change, and then two majorities may have no node in common.

  This scenario shows the fix. The `commitsBeforeConfigChange` scenario shows the bug.
tags: [beyond, membership]
nodes: 4
rules: {jointConsensus: false}
sections:
  - title: N-1 starts to remove N-2
    text: |
      N-1 leads a four-node cluster and is asked to remove N-2. It is cut off, so the new configuration entry
      reaches no other node. N-1 now uses a three-node configuration, while the others still use the four-node one.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - isolate: N-1
      - request: {node: N-1, command: leave N-2}
      - drain: {allowNoEffect: true}
      - expect:
          members: {N-1: [N-1, N-3, N-4], N-2: [N-1, N-2, N-3, N-4]}
          commit: {N-1: 1}
  - title: N-2 defers a second change
    text: |
      N-2 is elected and is immediately asked to remove N-1. Each leader would then need only two of its own three
      nodes, and those two majorities might not overlap. N-2 tells the client to retry, because it has not yet
      committed an entry from its own term.
    tests: [membership changes wait for the leader's no-op]
    steps:
      - timeout: N-2
      - drain: {until: elected}
      - request: {node: N-2, command: leave N-1}
      - expect:
          leaders: [N-1, N-2]
          notes: {N-2: nothing-committed-yet}
          responses: retry
  - title: N-2 commits its no-op first
    text: |
      Three of the four nodes store N-2's no-op, so it is committed. None of them will vote for a candidate that
      lacks it. The client retries, and N-1 is removed.
    steps:
      - drain
      - request: {node: N-2, command: leave N-1}
      - drain
      - expect:
          responses: result servers N-2 N-3 N-4
          members: {N-2: [N-2, N-3, N-4]}
  - title: N-1 cannot be elected
    text: |
      N-1 restarts and starts an election using its own three-node configuration. It needs only one more vote, but
      N-3 and N-4 have entries from term 2 and reject it. Its higher term does force another election, which is
      disruptive but safe. The `removed-server` scenario shows how to prevent that.
    tests: [leader completeness across a change]
    steps:
      - crash: N-1
      - restart: N-1
      - rejoin: N-1
      - timeout: N-1
      - drain
      - expect: {roles: {N-1: candidate}, term: {N-1: 2}}
      - timeout: N-1
      - drain
      - expect:
          notes: {N-3: vote-log-behind, N-4: vote-log-behind}
          never: {roles: {N-1: leader}}
          violations: none
