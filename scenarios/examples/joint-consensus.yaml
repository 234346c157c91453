# yaml-language-server: $schema=../schema.json
title: Two majorities
about: |
  Of three servers two are to go, and two new ones come in their place. They cannot all change over at the
  same moment: for a while some go by the old list and some by the new one. If each list could decide alone,
  there could be two leaders. So there is a time between, in which *both* must agree. That is joint consensus
  (§6).
tags: [beyond, membership]
sections:
  - title: Both must agree
    prose: |
      N-1 leads N-1, N-2 and N-3. They are to become N-3, N-4 and N-5. The two new ones have caught up, and
      N-1 appends the *joint* configuration. N-4 and N-5 store it: three of five servers have it, and two of
      the new three. Yet it is not committed, for of the *old* three only N-1 has it.
    uses: [leader election, catching up]
    tests: [the old majority is needed]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: members N-3 N-4 N-5}
      - drain: {nodes: [N-1, N-4, N-5]}
      - expect:
          servers: {N-1: {old: [N-1, N-2, N-3], new: [N-3, N-4, N-5]}, N-2: [N-1, N-2, N-3]}
          match: {N-1: {N-4: 2, N-5: 2}}
          commit: {N-1: 1}
  - title: Only the new ones
    prose: |
      N-4 and N-5 are cut off. N-2 and N-3 store the joint configuration, and it has both majorities:
      committed. So N-1 goes on to the next one, which names N-3, N-4 and N-5 alone. N-3 stores that. N-2 is
      no longer asked, and N-1 no longer counts itself. That leaves one of three.
    tests: [the new majority is needed, a leader does not count itself]
    steps:
      - partition: [N-4, N-5]
      - drain
      - expect:
          log: {N-3: [1 no-op, 1 servers N-1 N-2 N-3 + N-3 N-4 N-5, 1 servers N-3 N-4 N-5]}
          servers: {N-1: [N-3, N-4, N-5], N-3: [N-3, N-4, N-5]}
          commit: {N-1: 2}
          leaders: N-1
  - title: N-1 makes itself redundant
    prose: |
      N-4 and N-5 are back, and store the new configuration, too. It is committed. N-1 has led a cluster to
      which it does not belong, for just as long as it took to get there. Now it steps down (dissertation
      §4.2.2).
    tests: [a leader that is removed steps down]
    steps:
      - heal
      - heartbeat: N-1
      - drain
      - expect:
          answers: result servers N-3 N-4 N-5
          notes: {N-1: leader-removed}
          leaders: none
  - title: Somebody new
    prose: |
      N-4 is elected by the new servers alone. N-1 and N-2 are not asked, and should be switched off. N-2
      above all: nobody has told it that it is out, and what a server does then is the subject of
      `removed-server`.
    steps:
      - timeout: N-4
      - drain
      - ask: {node: N-4, command: set x 1}
      - drain
      - expect:
          leaders: N-4
          answers: result x = 1
          log: {N-1: [1, 1, 1], N-2: [1, 1]}
          violations: none
