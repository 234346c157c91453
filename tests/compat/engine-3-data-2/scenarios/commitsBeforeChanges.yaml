# yaml-language-server: $schema=../schema.json
title: The bug of 2015
about: |
  Changing one server at a time needs no joint consensus: any majority before a change and any after it have a
  server in common. So says Ongaro's dissertation, and for a year everybody believed it. In July 2015 he wrote
  to raft-dev that it is not so across two terms, and added the rule that is missing here: no change before an
  entry of the leader's own term is committed.
tags: [bug, membership]
profile: paper
nodes: 4
rules: {commitsBeforeChanges: false, jointConsensus: false}
sections:
  - title: Five servers, says N-1
    prose: |
      N-1 leads, and N-5 is to join. The entry that says so reaches N-5 alone. N-1 is cut off: by its log there
      are five servers, by those of the others still four.
    uses: [leader election, membership]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: join N-5}
      - deliver: {from: N-1, to: N-5}
      - deliver: {from: N-5, to: N-1}
      - deliver: {from: N-1, to: N-5}
      - isolate: N-1
      - expect:
          servers: {N-1: [N-1, N-2, N-3, N-4, N-5], N-2: [N-1, N-2, N-3, N-4]}
  - title: Three servers, says N-2
    prose: |
      N-2 is elected by three of four, and removes N-1 at once, before it has committed anything. Now three
      servers are left, and two are a majority: N-2 and N-3 have the entry, so it is committed.
    steps:
      - timeout: N-2
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-2, to: N-4}
      - deliver: {from: N-3, to: N-2}
      - deliver: {from: N-4, to: N-2}
      - drop: {from: N-2, to: N-4}
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-3, to: N-2}
      - ask: {node: N-2, command: leave N-1}
      - drain: {nodes: [N-2, N-3]}
      - expect:
          servers: {N-2: [N-2, N-3, N-4]}
          commit: {N-2: 3}
          answers: result servers N-2 N-3 N-4
  - title: Two majorities that never met
    prose: |
      N-1 has restarted, and is back. It counts five servers: N-4, which has none of the new entries, and N-5 are enough. Three of
      five here, two of three there, and nobody was asked by both. N-1 leads and knows nothing of what is
      committed.
    tests: [changes of the servers across terms]
    steps:
      - crash: N-1
      - restart: N-1
      - rejoin: N-1
      - timeout: N-1
      - drop: {from: N-1, all: true}
      - timeout: N-1
      - deliver: {from: N-1, to: N-4}
      - deliver: {from: N-1, to: N-5}
      - deliver: {from: N-4, to: N-1}
      - deliver: {from: N-5, to: N-1}
      - expect: {violations: [Leader Completeness]}
