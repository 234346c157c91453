# yaml-language-server: $schema=schema.json
title: A change that has to wait
about: |
  If only one server comes or goes at a time, any majority before and any majority after have a server in
  common, and no joint consensus is needed (dissertation §4.1). In July 2015 its author found a hole in that.
  Two leaders, one after the other, can each begin a change of their own, and then two majorities may have
  nobody in common.

  This is the same story with the rule that mends it. `commitsBeforeChanges` tells it without.
tags: [beyond, membership]
nodes: 4
rules: {jointConsensus: false}
sections:
  - title: N-1 counts to five
    prose: |
      N-1 leads four servers, and N-5 is to join. The entry that says so reaches N-5 and nobody else. Then N-1
      is cut off. By its own log there are five servers now. The others know of four.
    uses: [leader election, catching up]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: {node: N-1, command: join N-5}
      - drain: {nodes: [N-1, N-5]}
      - isolate: N-1
      - expect:
          servers: {N-1: [N-1, N-2, N-3, N-4, N-5], N-2: [N-1, N-2, N-3, N-4], N-5: [N-1, N-2, N-3, N-4, N-5]}
          commit: {N-1: 1}
  - title: N-2 is in a hurry
    prose: |
      N-2 is elected, and is asked at once to remove N-1. Of three servers two would be a majority, and N-1
      could still find three of its five without meeting either of them. So N-2 says no, for now: nothing of
      its own term is committed yet.
    tests: [no change before an entry of the own term is committed]
    steps:
      - timeout: N-2
      - drain: {until: elected}
      - ask: {node: N-2, command: leave N-1}
      - expect:
          leaders: [N-1, N-2]
          notes: {N-2: nothing-committed-yet}
          answers: retry
  - title: First things first
    prose: |
      The entry with which N-2 began its term is stored by three of four, and committed. Whoever wants to be
      elected from now on needs it, or has to do without three servers. The client asks again, and N-1 is
      removed.
    steps:
      - drain
      - ask: {node: N-2, command: leave N-1}
      - drain
      - expect:
          answers: result servers N-2 N-3 N-4
          servers: {N-2: [N-2, N-3, N-4]}
  - title: N-1 counts again
    prose: |
      N-1 restarts, and wants to lead its five servers. N-5 votes for it, which makes two. The third vote
      would have to come from somebody who has an entry of term 2, and they all reject a log without one. N-1
      unseats N-2, and that is all: a nuisance, but no danger. `removed-server` tells what helps.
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
          notes: {N-4: vote-log, N-5: vote-granted}
          never: {roles: {N-1: leader}}
      - timeout: N-2
      - drain
      - expect:
          leaders: N-2
          violations: none
