title: Split vote
about: |
  Two nodes stand for election at the same moment, and each gets half of the
  votes. Nobody has a majority, so nobody leads: that is a *split vote*. It
  costs time, but it does no harm.

  Raft avoids it by chance. Every node draws its own election timeout, so that
  one of them is usually early enough to win before the next one stirs (§5.2).
tags: [election]
nodes: 4
sections:
  - title: Two candidates
    prose: |
      The timers of N-1 and N-2 run out together. Both enter term 1, and each
      votes for itself. From now on neither can vote for the other in this
      term.
    steps:
      - timeout: N-1
      - timeout: N-2
      - expect:
          roles: { N-1: candidate, N-2: candidate, N-3: follower, N-4: follower }
          vote: { N-1: N-1, N-2: N-2, N-3: none, N-4: none }
  - title: Two votes each
    prose: |
      N-3 hears from N-1 first, N-4 from N-2. A vote goes to whoever asks
      first. All other requests are refused, because the vote is given. Of four
      nodes a majority is three; each candidate has two.
    tests: [one vote per term]
    steps:
      - deliver: { from: N-1, to: N-3 }
      - deliver: { from: N-2, to: N-4 }
      - expect:
          vote: { N-3: N-1, N-4: N-2 }
      - drain
      - expect:
          leaders: none
          roles: { N-1: candidate, N-2: candidate }
          term: 1
          waiting: 0
  - title: Another try
    prose: |
      The candidates wait for a time that each draws anew. This time N-1 is
      alone: it enters term 2, in which nobody has voted yet, and wins.
      Term 1 stays a term without a leader. That is allowed: a term has *at
      most* one.
    tests: [randomized timeouts]
    steps:
      - timeout: N-1
      - drain
      - expect:
          leaders: N-1
          term: 2
          vote: N-1
          violations: none
