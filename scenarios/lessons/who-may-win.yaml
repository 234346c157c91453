# yaml-language-server: $schema=../schema.json
title: The election restriction
summary: Not every node can be elected.
description: |
  The leader's log overrides all others, so it matters which node wins an election. This lesson shows how a voter
  decides between candidates whose logs differ (§5.4.1).
takeaway: A node votes only for a candidate whose log is at least as up to date as its own, so every leader has all committed entries.
tags: [basics, election, safety]
rules: {maxEntries: 10}
sections:
  - title: Three different logs
    stage: cluster
    text: |
      While N-3 is disconnected, N-1 replicates `set x 1` to N-2 and commits it. N-1 then appends two more commands and
      crashes before they reach any follower. N-3 reconnects, and now no two logs are the same.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - request: {node: N-1, command: set x 1}
      - drain
      - request: {node: N-1, command: set x 2}
      - request: {node: N-1, command: set x 3}
      - drop: {from: N-1, all: true}
      - crash: N-1
      - rejoin: N-3
      - expect:
          log: {N-1: [1, 1 set x 1, 1 set x 2, 1 set x 3], N-2: [1, 1 set x 1], N-3: [1]}
  - title: N-3 starts an election
    stage: cluster
    text: |
      N-3 has timed out first and is a candidate in term 2. Its RequestVote gives the index and term of its last log
      entry: index 1, term 1.
    tests: [election restriction]
    steps:
      - timeout: N-3
      - question:
          prompt: How will N-2 respond?
          choices:
            - incorrect: "It grants the vote: term 2 is higher"
              explanation: N-2 does move to term 2, but a higher term alone is not enough to win its vote.
              outcome: {vote: {N-2: N-3}}
            - correct: "It rejects: N-3's log is behind"
              explanation: N-2 has entry 2 and N-3 does not. That entry might be committed, so N-2 must not help elect a node that lacks it.
              outcome: {notes: {N-2: vote-log-behind}}
            - incorrect: "It ignores it: N-1 is its leader"
              explanation: N-1 was the leader of term 1. The request is for term 2, and the higher term takes precedence.
              outcome: {term: {N-2: 1}}
      - deliver: {from: N-3, to: N-2}
      - expect: {vote: {N-2: none}, term: {N-2: 2}, notes: {N-2: vote-log-behind}}
  - title: The election fails
    stage: diagram
    text: |
      N-2's rejection has reached N-3, and the request to N-1 was lost because N-1 is down. N-3 has only its own vote,
      so term 2 has no leader.
    steps:
      - drain
      - question:
          prompt: Which node can be elected now?
          node: N-2
          outcome: {elected: answer}
          explanation: N-2's log contains everything in N-3's log, so N-3 can vote for it.
          incorrect:
            N-1: N-1 is down, so it cannot request votes.
            N-3: N-2 will keep rejecting N-3 as long as N-3's log is less up to date than its own.
      - timeout: N-2
      - drain
      - expect: {leaders: N-2, log: {N-3: [1, 1, 3]}}
  - title: Comparing logs from different terms
    stage: cluster
    text: |
      N-2 won term 3 and brought N-3 up to date. Now N-2 has crashed, N-1 has restarted, and N-3 is a candidate in term
      4. Compare the logs of N-1 and N-3.
    tests: [last log term]
    steps:
      - crash: N-2
      - restart: N-1
      - timeout: N-3
      - expect:
          log: {N-1: [1, 1, 1, 1], N-3: [1, 1, 3]}
      - question:
          prompt: How will N-1 respond to N-3's RequestVote?
          choices:
            - incorrect: "It rejects: its own log is longer"
              explanation: Length matters only when the last entries of both logs have the same term.
              outcome: {notes: {N-1: vote-log-behind}}
            - correct: "It grants: N-3's last term is higher"
              explanation: Voters compare the last entries' terms first. The leader of term 3 already had every committed entry from term 1.
              outcome: {vote: {N-1: N-3}}
            - incorrect: "It rejects: the logs conflict"
              explanation: Then neither node could ever win. Given any two logs, one is always at least as up to date as the other.
              outcome: {vote: {N-1: none}}
      - drain: {until: {elected: N-3}}
      - expect: {leaders: N-3, vote: {N-1: N-3}}
  - title: The shorter log wins
    stage: cluster
    text: |
      N-3 is the leader of term 4, so its log is authoritative. N-1 is about to lose `set x 2` and `set x 3`, which
      conflict with it.
    steps:
      - question:
          prompt: Does that break a promise to the client?
          outcome: none
          choices:
            - incorrect: Yes, N-1 had accepted them
              explanation: Appending a command guarantees nothing. The client never received a response for either command.
            - correct: No, they were never committed
              explanation: Only one of the three nodes stored them. The client was never told that they succeeded, so it can retry them.
            - incorrect: No, newer commands always win
              explanation: A committed command is never replaced, no matter how old it is. Here, `set x 1` survives.
      - drain
      - expect:
          log: {N-1: [1 no-op, 1 set x 1, 3 no-op, 4 no-op], N-3: [1 no-op, 1 set x 1, 3 no-op, 4 no-op]}
          violations: none
