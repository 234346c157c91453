# yaml-language-server: $schema=../schema.json
title: Split votes and randomized timeouts
description: |
  When two nodes become candidates at the same moment, they can split the votes so that neither wins. Raft has no
  tiebreaker. Instead, it uses randomized election timeouts to make a second tie unlikely (§5.2).
tags: [election]
nodes: 4
seed: 26
sections:
  - title: Two candidates
    text: |
      N-1 and N-2 time out at the same moment. Both move to term 1, and each votes for itself. N-3 receives N-1's
      RequestVote first and votes for N-1.
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: {from: N-1, to: N-3}
      - expect:
          roles: {N-1: candidate, N-2: candidate, N-3: follower, N-4: follower}
          vote: {N-1: N-1, N-2: N-2, N-3: N-1, N-4: none}
      - question:
          prompt: Next, N-3 receives N-2's RequestVote for the same term. How will it respond?
          choices:
            - incorrect: It grants the vote, as it does for every candidate
              explanation: Then both candidates could collect a majority, and term 1 would have two leaders.
              outcome: {notes: {N-3: vote-granted}}
            - correct: It rejects the request, because it has already voted
              explanation: Each node has one vote per term and grants it on a first-come, first-served basis.
              outcome: {notes: {N-3: already-voted}, vote: {N-3: N-1}}
            - incorrect: It withdraws its first vote and votes for N-2
              explanation: A vote cannot be withdrawn, because N-1 may already have counted it.
              outcome: {vote: {N-3: N-2}}
  - title: The vote is split
    text: |
      N-3 rejects N-2's request. N-4 hears from N-2 first and votes for it. N-1 and N-2 now have two votes each.
    tests: [one vote per term]
    steps:
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-2, to: N-4}
      - expect:
          vote: {N-3: N-1, N-4: N-2}
      - question:
          prompt: N-1 and N-2 each have two of the four votes. Which node will be the leader of term 1?
          choices:
            - incorrect: N-1, because it asked first
              explanation: No node knows which candidate asked first. Each node sees only the order in which its own messages arrive.
              outcome: {leaders: N-1}
            - incorrect: Both, because half of the votes is enough
              explanation: A candidate needs more than half, precisely to rule this out. Two leaders in one term could commit conflicting commands.
              outcome: {leaders: [N-1, N-2]}
            - correct: Neither
              explanation: A majority of four is three, and neither candidate has three votes. A term has *at most* one leader, and this term has none.
              outcome: {leaders: none}
      - drain
      - expect:
          leaders: none
          roles: {N-1: candidate, N-2: candidate}
          term: 1
          pending: 0
      - question:
          prompt: Every node has voted in term 1, and there is no leader. What happens next?
          checkAfter: 2
          choices:
            - correct: After a random timeout, a node starts an election in a new term
              explanation: The node with the shortest timeout starts first. In the new term, every node can vote again.
              outcome: {notes: election-started, term: {leader: 2}}
            - incorrect: N-2 withdraws, because N-1 has the lower number
              explanation: N-2 cannot know whether N-1 is still running. If N-1 had just crashed, the cluster would be waiting for a leader that never comes.
              outcome: {leaders: N-1, term: {N-1: 1}}
            - incorrect: The nodes recount the votes of term 1
              explanation: The result would be the same, because a node never changes its vote within a term.
              outcome: {term: {leader: 1}}
  - title: Randomized timeouts break the tie
    text: |
      From here on, the timers run in simulated time. Each node has picked a random election timeout between 150 and
      300 ms. If it does not hear from a leader within that time, it starts a new election.
    tests: [randomized timeouts]
    steps:
      - timers: running
      - expect: {electionTimer: {N-1: running, N-2: running, N-3: running, N-4: running}}
      - question:
          prompt: Look at the election timers. Which node will start the next election?
          checkAfter: 1
          node: N-4
          outcome: {notes: {answer: election-started}}
          explanation: N-4 has the shortest timeout. Collecting the votes takes at most 30 ms here, so it wins before the next timer expires.
          incorrect: That node has a longer timeout. Another node will start an election before its timer expires.
      - timed: {until: elected, count: 1000}
      - expect: {leaders: N-4, term: {N-4: 2}}
      - wait: 40
      - expect:
          leaderId: N-4
          term: 2
          violations: none
      - timers: manual
