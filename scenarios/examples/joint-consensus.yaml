# yaml-language-server: $schema=../schema.json
title: Joint consensus
summary: Replace two of three nodes at once.
description: |
  This membership change replaces two of the three nodes. The nodes cannot all switch configurations at the same
  instant, so for a while some use the old one and some use the new one. If either could decide alone, there could
  be two leaders. Joint consensus adds a transitional configuration in which every decision needs a majority of
  *both* (§6).
tags: [beyond, membership]
sections:
  - title: The joint configuration needs both majorities
    text: |
      N-1 is changing the membership from N-1, N-2 and N-3 to N-3, N-4 and N-5. Once the new nodes have caught up,
      it appends the *joint* configuration, and N-4 and N-5 store it. That makes three of all five nodes and two of
      the three new members. It is still not committed, because N-1 is the only *old* member that has it.
    uses: [leader election, catch-up]
    tests: [the old majority is needed]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - request: {node: N-1, command: members N-3 N-4 N-5}
      - drain: {nodes: [N-1, N-4, N-5]}
      - expect:
          members: {N-1: {old: [N-1, N-2, N-3], new: [N-3, N-4, N-5]}, N-2: [N-1, N-2, N-3]}
          matchIndex: {N-1: {N-4: 2, N-5: 2}}
          commit: {N-1: 1}
  - title: The new configuration needs the new majority
    text: |
      N-4 and N-5 are cut off. N-2 and N-3 store the joint configuration, which now has both majorities and is
      committed. N-1 then appends the new configuration of N-3, N-4 and N-5, and N-3 stores it. N-1 and N-2 no
      longer count, so this entry has only one of the three members.
    tests: [the new majority is needed, a leader does not count itself]
    steps:
      - partition: [N-4, N-5]
      - drain
      - expect:
          log: {N-3: [1 no-op, 1 servers N-1 N-2 N-3 + N-3 N-4 N-5, 1 servers N-3 N-4 N-5]}
          members: {N-1: [N-3, N-4, N-5], N-3: [N-3, N-4, N-5]}
          commit: {N-1: 2}
          leaders: N-1
  - title: The removed leader steps down
    text: |
      N-4 and N-5 reconnect and store the new configuration, which is now committed. Until this point, N-1 has been
      leading a cluster that it is no longer a member of. Now it steps down (dissertation §4.2.2).
    tests: [a removed leader steps down]
    steps:
      - heal
      - heartbeat: N-1
      - drain
      - expect:
          responses: result servers N-3 N-4 N-5
          notes: {N-1: leader-removed}
          leaders: none
  - title: The new members elect a leader
    text: |
      The new members elect N-4. N-1 and N-2 take no part and should be shut down. This matters most for N-2, which
      never learned that it was removed. The `removed-server` scenario shows how such a node can disrupt the
      cluster.
    steps:
      - timeout: N-4
      - drain
      - request: {node: N-4, command: set x 1}
      - drain
      - expect:
          leaders: N-4
          responses: result x = 1
          log: {N-1: [1, 1, 1], N-2: [1, 1]}
          violations: none
