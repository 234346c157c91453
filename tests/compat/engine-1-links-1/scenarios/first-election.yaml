title: First election
about: |
  Three nodes start. None of them leads, and none knows of a leader. One of
  them loses patience first and asks the others for their votes.

  Watch three things: the **term**, a number that only grows; the **vote**,
  which a node gives once in a term; and the **majority**, two of three.
tags: [basics, election]
sections:
  - title: Everyone follows
    prose: |
      A node starts as a follower, in term 0, with an empty log. Followers only
      answer; they never speak first. As long as nobody's patience ends, nothing
      happens at all.
    steps:
      - expect:
          roles: follower
          term: 0
          leaders: none
          waiting: 0
  - title: N-1 stands for election
    prose: |
      The election timer of N-1 runs out. N-1 enters a new term, becomes a
      candidate, votes for itself and sends a vote request to both others
      (§5.2). The requests are on their way; nobody has read them yet.
    tests: [election timeout, candidate]
    steps:
      - timeout: N-1
      - expect:
          roles: { N-1: candidate, N-2: follower, N-3: follower }
          term: { N-1: 1, N-2: 0, N-3: 0 }
          vote: { N-1: N-1 }
          waiting: 2
  - title: One vote is enough
    prose: |
      N-2 reads the request. The term is later than its own, so N-2 enters it;
      it has not voted in that term, so it votes for N-1. With its own vote
      that makes two of three, a majority. N-1 leads, before N-3 has even
      heard of the election.
    tests: [voting, majority]
    steps:
      - handle: N-2
      - expect:
          vote: { N-2: N-1 }
          term: { N-2: 1 }
      - deliver: { from: N-2, to: N-1 }
      - expect:
          leaders: N-1
          roles: { N-3: follower }
          term: { N-3: 0 }
  - title: The leader makes itself known
    prose: |
      The new leader appends an entry of its own term, which holds no command,
      and sends it to everyone. The message says who leads; when a majority
      stores the entry, it is *committed*. The next heartbeat tells the
      followers that too.
    uses: [log replication]
    steps:
      - drain
      - expect:
          follows: N-1
          log: [1 start]
          commit: { N-1: 1, N-2: 0, N-3: 0 }
      - heartbeat: N-1
      - drain
      - expect:
          commit: 1
          term: 1
          violations: none
