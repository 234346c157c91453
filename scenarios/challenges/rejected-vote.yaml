# yaml-language-server: $schema=../schema.json
title: Get a vote rejected
summary: Ask a node that has already voted.
description: |
  In a fresh cluster, the first RequestVote is always granted. Find the shortest way to get one rejected.
tags: [challenge, election]
sections:
  - title: No leader yet
    text: |
      Three nodes have just started. All logs are empty, and no node has voted. Now it is your turn.
    steps:
      - expect:
          leaders: none
          vote: none
          pending: 0
challenge:
  difficulty: 1
  goal: Make a node reject a RequestVote because it has already voted.
  conditions:
    - description: a node rejects a candidate because it has already voted in this term
      expect: {notes: already-voted}
      when: once
  allowed: {timeout: any, deliver: any}
  stars: [3, 4, 7]
  hints:
    - A node votes once per term, so you need two candidates in the same term.
    - Two nodes can time out at the same moment.
    - Which node is always the first to vote for a candidate?
  successMessage: |
    The voter had already cast its vote in this term, either for itself or for another candidate. Because no node votes
    twice in a term, two candidates can never both win a majority (§5.2). The cost is that sometimes neither wins,
    and the cluster needs another election.
  solution:
    - timeout: N-1
    - timeout: N-2
    - deliver: {from: N-1, to: N-2}
  wrongSolution:
    - timeout: N-1
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-1, to: N-3}
