# yaml-language-server: $schema=../schema.json
title: Split votes
summary: Two candidates compete in one term.
description: |
  Two of four nodes become candidates at the same moment. This lesson shows how the other nodes vote, and how the
  cluster ends up with a leader (§5.2).
takeaway: When a vote is split, randomized timeouts let one node start the next election ahead of the others.
tags: [election]
nodes: 4
seed: 26
sections:
  - title: Two candidates
    stage: diagram
    text: |
      N-1 and N-2 have timed out at the same moment. Both are candidates in term 1, and each has voted for itself. N-3
      received N-1's request first and voted for N-1.
    tests: [one vote per term]
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: {from: N-1, to: N-3}
      - expect:
          roles: {N-1: candidate, N-2: candidate, N-3: follower, N-4: follower}
          vote: {N-1: N-1, N-2: N-2, N-3: N-1, N-4: none}
      - question:
          prompt: How will N-3 respond to N-2's request?
          choices:
            - incorrect: It grants a second vote
              explanation: Then both candidates could collect a majority, and term 1 would have two leaders.
              outcome: {notes: {N-3: vote-granted}}
            - correct: It rejects the request
              explanation: N-3 has already voted. Each node has one vote per term, and the first suitable candidate gets it.
              outcome: {notes: {N-3: already-voted}, vote: {N-3: N-1}}
            - incorrect: It moves its vote to N-2
              explanation: A vote cannot be withdrawn, because N-1 may already have counted it.
              outcome: {vote: {N-3: N-2}}
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-2, to: N-4}
      - expect:
          vote: {N-3: N-1, N-4: N-2}
  - title: Every node has voted
    stage: cluster
    text: |
      N-4 heard from N-2 first and voted for it. So N-1 and N-2 have two votes each, although some replies are still in
      flight.
    steps:
      - question:
          prompt: Which node will be the leader of term 1?
          choices:
            - incorrect: N-1, because it asked first
              explanation: No node knows which candidate asked first. Each node sees only the order in which its own messages arrive.
              outcome: {leaders: N-1}
            - incorrect: Both, with half of the votes each
              explanation: A candidate needs more than half, because two leaders in one term could commit conflicting commands.
              outcome: {leaders: [N-1, N-2]}
            - correct: Neither of them
              explanation: A majority of four is three. A term has *at most* one leader, and this term has none.
              outcome: {leaders: none}
      - drain
      - expect:
          leaders: none
          roles: {N-1: candidate, N-2: candidate}
          term: 1
          pending: 0
  - title: A term without a leader
    stage: cluster
    text: |
      All messages have arrived, and N-1 and N-2 are still candidates. The cluster cannot accept any commands until it
      has a leader.
    tests: [randomized timeouts]
    steps:
      - question:
          prompt: What happens next?
          checkAfter: 2
          choices:
            - correct: A node times out and starts a new term
              explanation: Each node waits for a random time. In the new term, every node can vote again.
              outcome: {notes: election-started, term: {leader: 2}}
            - incorrect: N-2 withdraws in favor of N-1
              explanation: N-2 cannot know whether N-1 is still running. If N-1 had crashed, the cluster would wait forever.
              outcome: {leaders: N-1, term: {N-1: 1}}
            - incorrect: The nodes recount the votes of term 1
              explanation: The result would be the same, because a node never changes its vote within a term.
              outcome: {term: {leader: 1}}
      - timers: running
      - expect: {electionTimer: {N-1: running, N-2: running, N-3: running, N-4: running}}
  - title: Randomized timeouts
    stage: cluster
    text: |
      The timers now run in simulated time. Each node has picked a random election timeout between 150 and 300 ms. The
      arc around a node shows how much of its time is left.
    steps:
      - question:
          prompt: Which node will start the next election?
          checkAfter: 1
          node: N-4
          outcome: {notes: {answer: election-started}}
          explanation: N-4 has the shortest timeout. Collecting the votes takes at most 30 ms, so it wins before another timer expires.
          incorrect: That node has a longer timeout. Another node will start an election before its timer expires.
      - timed: {until: elected, count: 1000}
      - expect: {leaders: N-4, term: {N-4: 2}}
  - title: The tie is broken
    stage: cluster
    text: |
      N-4 had a head start, so its requests arrived before any other node became a candidate. Its AppendEntries messages
      now announce the new leader and reset the other timers. Another tie was possible, but each new round makes it less
      likely.
    steps:
      - wait: 40
      - expect:
          leaderId: N-4
          term: 2
          violations: none
      - timers: manual
