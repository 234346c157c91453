# yaml-language-server: $schema=../schema.json
title: Split vote
about: |
  Two nodes stand for election at the same moment, and both ask for the same
  votes. What then? Raft has no referee who could decide (§5.2).
tags: [election]
nodes: 4
seed: 26
sections:
  - title: Two candidates
    prose: |
      The timers of N-1 and N-2 run out together. Both enter term 1, and each
      votes for itself. Then N-3 reads the request of N-1 and votes for it.
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: {from: N-1, to: N-3}
      - expect:
          roles: {N-1: candidate, N-2: candidate, N-3: follower, N-4: follower}
          vote: {N-1: N-1, N-2: N-2, N-3: N-1, N-4: none}
      - question:
          words: Next N-3 reads the request of N-2, for the same term. What will it reply?
          choices:
            - wrong: "Yes: it votes for everyone who asks"
              why: Then both could get a majority, and term 1 would have two leaders.
            - right: "No: it has voted already"
              why: A node has one vote in a term, and the first who asks gets it.
            - wrong: "Yes, and it takes the first vote back"
              why: A vote cannot be taken back. N-1 may have counted it by now.
  - title: The votes come in
    prose: |
      N-3 stays with N-1. The request of N-2 reaches N-4 first, and gets that
      vote. Now N-1 and N-2 have two votes each.
    tests: [one vote per term]
    steps:
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-2, to: N-4}
      - expect:
          vote: {N-3: N-1, N-4: N-2}
      - question:
          words: Two votes of four for N-1, and two for N-2. Who will lead term 1?
          choices:
            - wrong: "N-1: it asked first"
              why: Nobody knows who asked first. Each node only knows what has reached it.
            - wrong: "Both: half of the votes is enough"
              why: Half is not enough, for just this reason. Two leaders in one term could promise different things.
            - right: "Nobody"
              why: A majority of four is three, and nobody has three. A term has *at most* one leader, and this one has none.
      - drain
      - expect:
          leaders: none
          roles: {N-1: candidate, N-2: candidate}
          term: 1
          waiting: 0
      - question:
          words: All votes of term 1 are given, and nobody leads. How does it go on?
          choices:
            - right: "Each node waits for a time drawn by chance, then tries again in a new term"
              why: Whoever draws the shortest time asks first. In the new term everyone has a new vote.
            - wrong: "N-2 gives way, because N-1 has the lower number"
              why: Then somebody would have to know that N-1 is well. If it had just crashed, all would wait in vain.
            - wrong: "The nodes count the votes of term 1 again"
              why: The result would be the same. A vote that is given stays given.
  - title: Another try
    prose: |
      From here on the clock runs. Each node has drawn a time between 150 and
      300 ms. If it hears from no leader for that long, it stands for election.
    tests: [randomized timeouts]
    steps:
      - timers: running
      - expect: {timeout: {N-1: running, N-2: running, N-3: running, N-4: running}}
      - question:
          words: Look at the timers. Who will stand for election first?
          node: N-4
          why: It has drawn the shortest time. Votes are in within 30 ms here, long before the next timer runs out.
          wrong: Its timer runs longer. By the time it ends, somebody else may lead.
      - timed: {until: elected, count: 1000}
      - expect: {leaders: N-4, term: {N-4: 2}}
      - wait: 40
      - expect:
          follows: N-4
          term: 2
          violations: none
      - timers: manual
