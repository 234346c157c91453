# yaml-language-server: $schema=../schema.json
title: A vote that is not given
about: |
  Whoever is asked for a vote in a new cluster says yes. Find the shortest way to a no.
tags: [challenge, election]
sections:
  - title: Nobody leads
    prose: |
      Three nodes have just started, and all logs are empty. Nobody has voted yet. From here on it is your turn.
    steps:
      - expect:
          leaders: none
          vote: none
          waiting: 0
challenge:
  grade: 1
  goal: A server is asked for its vote, and says no because it has given it away.
  parts:
    - words: a server says no, because it has voted in this term already
      expect: {notes: vote-taken}
      when: once
  may: {timeout: any, deliver: any}
  stars: [3, 4, 7]
  hints:
    - A server votes once in a term. For a no, two candidates must want its vote in the same term.
    - Nothing keeps two nodes from losing patience at the same time.
    - Who is the first to vote for a candidate?
  solved: |
    A candidate votes for itself before it asks anybody, so its vote is gone. And nobody votes twice in a term: that
    is why two candidates can never both have a majority (§5.2). The price is that sometimes nobody has one. Then the
    next term has to decide.
  solution:
    - timeout: N-1
    - timeout: N-2
    - deliver: {from: N-1, to: N-2}
  wrong:
    - timeout: N-1
    - deliver: {from: N-1, to: N-2}
    - deliver: {from: N-1, to: N-3}
