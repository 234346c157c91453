# yaml-language-server: $schema=../schema.json
title: Five servers, and nobody leads
about: |
  The first quarter of a second in the life of a cluster: one of five servers becomes
  the leader. Time runs by itself here, slowed down.
tags: [basics, election]
nodes: 5
timers: {mode: running, election: 150-300, heartbeat: 50}
links: {latency: 12-30}
seed: 3
sections:
  - title: N-3’s timer runs out first, so it stands for election.
    prose: |
      Chance drew how long each waits. N-3 has heard from no leader: it enters term 1, votes for itself, and asks the others.
    steps:
      - timed: {until: {sent: RequestVote}}
      - expect: {roles: {N-3: candidate}}
  - title: N-1 gives N-3 its vote.
    prose: |
      A server votes once in a term, for the first who asks. Nobody else can get this vote in term 1.
    steps:
      - timed: {until: {handled: RequestVote}}
      - expect: {vote: {N-1: N-3}}
      - question:
          words: Five servers. How many votes does N-3 need to lead?
          choices:
            - wrong: Two, because nobody else asks
              why: Somebody else may ask a moment later, and get the other three votes. Then two would lead.
            - right: Three
              why: Three of five are a majority. Two majorities share a server, and a server votes once in a term.
            - wrong: All five
              why: Then one server that is down would keep everybody from having a leader.
  - title: "N-3 has three of five votes. That is a majority: it leads term 1."
    prose: |
      Answers that are still missing no longer matter: nobody else can get three.
    steps:
      - timed: {until: elected}
      - expect: {leaders: N-3, term: {N-3: 1}}
  - title: N-3 lets everyone know that it leads.
    prose: |
      It does so again and again. As long as its heartbeats arrive, no other timer runs out.
    steps:
      - wait: 34
      - expect: {leaders: N-3, follows: N-3, term: 1, violations: none}
