# yaml-language-server: $schema=../schema.json
title: Reproduce the 2015 membership bug
summary: Lose a committed membership change.
description: |
  Changing membership one node at a time looks safe, because the old and new majorities must overlap. That argument
  stood for a year. Find the case that it missed.
tags: [challenge, membership, safety]
nodes: 4
rules: {commitsBeforeConfigChange: false, jointConsensus: false, maxEntries: 10}
show: [quorums, commitIndex]
sections:
  - title: N-1 starts to add a fifth node
    text: |
      N-1 leads a four-node cluster and is adding N-5. A node uses the latest configuration in its log, whether or
      not it is committed. Only N-1 and N-5 have the five-node configuration entry.
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - request: {node: N-1, command: join N-5}
      - deliver: {from: N-1, to: N-5}
      - deliver: {from: N-5, to: N-1}
      - deliver: {from: N-1, to: N-5}
      - drop: {from: N-1, all: true}
      - drop: {from: N-5, all: true}
      - expect:
          members: {N-1: [N-1, N-2, N-3, N-4, N-5], N-5: [N-1, N-2, N-3, N-4, N-5], N-2: [N-1, N-2, N-3, N-4]}
  - title: N-2 is elected by the old configuration
    text: |
      N-3 and N-4 have elected N-2 in term 2, and N-1 has learned of that term. N-2 has not committed anything yet,
      but it can still change the membership, because the `commitsBeforeConfigChange` rule is off. Now it is your turn.
    steps:
      - timeout: N-2
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-3, to: N-2}
      - deliver: {from: N-2, to: N-4}
      - deliver: {from: N-4, to: N-2}
      - deliver: {from: N-2, to: N-1}
      - drop: {from: N-1, all: true}
      - drop: {from: N-2, all: true}
      - expect:
          leaders: N-2
          term: {N-1: 2, N-2: 2, N-3: 2, N-4: 2, N-5: 1}
          pending: 0
challenge:
  difficulty: 4
  goal: Make N-2 commit a membership change, then elect a leader that does not have it.
  conditions:
    - description: N-2 has committed entry 3
      expect: {commit: {N-2: at least 3}}
    - description: a later leader lacks a committed entry
      expect: {violations: Leader Completeness}
  allowed: {timeout: any, deliver: any, heartbeat: any, request: any}
  stars: [9, 11, 15]
  hints:
    - A majority of four is three, but a majority of three is only two. Which change could you request from N-2?
    - "`leave N-1` shrinks the cluster from four nodes to three. N-2 and N-3 can commit that on their own."
    - N-1 still uses the five-node configuration. Which two nodes would vote for it?
  successMessage: |
    The majority that committed N-2's change and the majority that elected the new leader do not overlap. That is
    possible because the two leaders used configurations that differ by more than one node. Diego Ongaro reported this in
    July 2015, along with the fix: a leader must commit an entry from its own term before it changes the membership.
  solution:
    - request: {node: N-2, command: leave N-1}
    - heartbeat: N-2
    - deliver: {from: N-2, to: N-3}
    - deliver: {from: N-3, to: N-2}
    - timeout: N-1
    - deliver: {from: N-1, to: N-4}
    - deliver: {from: N-4, to: N-1}
    - deliver: {from: N-1, to: N-5}
    - deliver: {from: N-5, to: N-1}
  wrongSolution:
    - timeout: N-1
    - deliver: {from: N-1, to: N-4}
    - deliver: {from: N-4, to: N-1}
    - deliver: {from: N-1, to: N-5}
    - deliver: {from: N-5, to: N-1}
