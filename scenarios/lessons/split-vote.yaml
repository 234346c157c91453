# yaml-language-server: $schema=../schema.json
title: Split votes and timeouts
summary: Random timeouts break a tie.
description: |
  Two of four nodes become candidates and tie. This lesson shows how a cluster recovers from a split vote,
  what resets an election timer, and how to choose the election timeout and heartbeat interval (§5.2, §5.6).
takeaway: Election timeouts must be random and much longer than a round trip, but bad timing costs only liveness, and never puts two leaders in one term.
intro: false
tags: [election, timers]
nodes: 4
seed: 36
show: [quorums]
sections:
  - title: An election without a winner
    stage: cluster
    text: |
      This cluster has four nodes and no leader yet. You can cause two timeouts and choose the order in which messages
      arrive, but you cannot lose any.
    tests: [one vote per term]
    steps:
      - task:
          goal: Let every node vote and every message arrive, but elect nobody.
          conditions:
            - description: Every node has voted, and nothing is in flight
              expect: {term: at least 1, pending: 0, leaders: none}
              successMessage: This is a *split vote*. Each candidate has half of the votes. If half were enough, both would win.
            - description: No node becomes the leader
              expect: {leaders: some}
              when: never
          allowed: {timeout: 2, deliver: any, drain: any}
          solution:
            - timeout: N-1
            - timeout: N-2
            - deliver: {from: N-2, to: N-3}
            - drain
          hints:
            - A winner needs three of the four votes.
            - With two candidates in one term, each of the other two nodes votes for the request that reaches it first.
            - Start two candidates before any message arrives. Then let each voter hear from a different one first.
          mistakes:
            - expect: {some: [A, B], roles: {A: leader}, vote: {B: B}, term: {A: same as B}}
              text: Both voters heard from the same candidate first, which gave it three votes. Even a small head start breaks a tie.
              steps:
                - timeout: N-1
                - timeout: N-2
                - drain
            - expect: {leaders: some}
              text: The winner had no rival in its term, so nothing kept it from collecting three votes.
              steps:
                - timeout: N-1
                - drain
      - expect: {leaders: none, term: 1, vote: {N-3: N-2, N-4: N-1}}
  - title: Randomized timeouts
    stage: cluster
    text: |
      Only a new term can end a split vote. Each arc is an *election timer*, counting down to a timeout. Equal timeouts
      could tie forever, so at every reset a node picks a random one, here 150 to 300 ms.
    tests: [randomized timeouts]
    steps:
      - timers: running
      - wait: 100
      - expect: {electionTimer: {first: N-4}}
      - question:
          prompt: Which node will start the next election?
          node: N-4
          outcome: {notes: {answer: election-started}}
          explanation: N-4 has the least time left. With that head start, its requests arrive before any other timer expires.
          incorrect: That node's timer is not the closest to running out. Having been a candidate gives a node no priority.
      - timed: {until: elected, count: 1000}
      - expect: {leaders: N-4, term: {N-4: 2}}
  - title: What resets the timer
    stage: cluster
    startOver:
      steps:
        - timeout: [N-1, N-2]
        - deliver: {from: N-2, to: N-3}
        - deliver: {from: N-1, to: N-4}
        - delay: {from: N-1, to: N-3}
        - timers: running
        - wait: 100
        - release: {from: N-1, to: N-3}
    show: [quorums, timers]
    text: |
      In this split vote, N-3 has voted for N-2, and its election timer is running down. A late request from N-1 is about to
      arrive, and N-3 will reject it.
    highlight: [{from: N-1, to: N-3}]
    tests: [election timer resets]
    steps:
      - question:
          prompt: Will N-3's timer keep running down?
          choices:
            - incorrect: No, any message resets it
              explanation: Then a candidate that cannot win could keep asking, and so stop every other node from starting an election.
              outcome: {electionTimer: {N-3: restarted}}
            - correct: Yes, a rejection does not reset it
              explanation: A follower resets its timer when it grants a vote or hears from the current leader. A candidate does so on starting a term.
              outcome: {notes: {N-3: already-voted}, electionTimer: {N-3: 1-200}}
            - incorrect: Yes, only a leader can reset it
              explanation: Granting a vote resets the timer too, which gives that candidate time to win.
              outcome: none
      - deliver: {from: N-1, to: N-3}
      - expect: {vote: {N-3: N-2}, electionTimer: {N-3: 1-200}}
  - title: Timing out too soon
    stage: diagram
    startOver:
      nodes: 3
      steps:
        - timeout: N-1
        - deliver: {from: N-1, to: [N-2, N-3]}
    text: |
      N-1's election timeout is shorter than a *round trip*, the time for a request and its reply. It has already started
      term 2, while two votes from term 1 are still on their way.
    highlight: [{to: N-1}]
    steps:
      - timeout: N-1
      - question:
          prompt: Will these votes make N-1 the leader?
          choices:
            - incorrect: Yes, of term 1, which it has won
              explanation: N-1 gave up on term 1 when it timed out, and a node's term never goes back.
              outcome: {leaders: N-1, term: {N-1: 1}}
            - incorrect: Yes, of term 2, its current term
              explanation: N-2 and N-3 have not voted in term 2 yet. They could still vote for another candidate in that term.
              outcome: {leaders: N-1, term: {N-1: 2}}
            - correct: No, N-1 will ignore both
              explanation: A vote counts only in the term for which it was cast. Each term is a separate election.
              outcome: {leaders: none, notes: {N-1: vote-old-term}}
      - deliver: {from: [N-2, N-3], to: N-1}
      - expect: {leaders: none, term: {N-1: 2}}
  - title: Choosing the timeout
    stage: diagram
    text: |
      The timeout should be much longer than a round trip and the heartbeat interval. But a leader's crash costs about one
      timeout, so it should be much shorter than the time between crashes. Here, it stays too short.
    highlight: [N-1]
    steps:
      - drain: {nodes: [N-2, N-3]}
      - timeout: N-1
      - question:
          prompt: What is the worst that can happen?
          choices:
            - incorrect: Two leaders win in the same term
              explanation: That would take a node that votes twice in one term, and no timer makes a node do that.
              outcome: {violations: Election Safety}
            - incorrect: Committed entries are lost
              explanation: A timeout changes a node's term, role and vote. It does not touch the log.
              outcome: {violations: Leader Completeness}
            - correct: No node ever wins an election
              explanation: The service is unavailable, but nothing incorrect happens. Elections need good timing for liveness, not for safety.
              outcome: {leaders: none, violations: none}
      - deliver: {from: [N-2, N-3], to: N-1}
      - expect: {leaders: none, term: {N-1: 3}}
