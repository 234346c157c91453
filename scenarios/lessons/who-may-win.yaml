# yaml-language-server: $schema=../schema.json
title: The election restriction
description: |
  The leader's log overrides all others, so a node that is missing a committed entry must never become leader. This
  guarantee is called Leader Completeness.

  A voter may not know which entries are committed. It can only check whether the candidate's log is at least as up
  to date as its own. This lesson shows why that is enough (§5.4.1).
tags: [basics, election, safety]
rules: {maxEntries: 10}
sections:
  - title: N-3 misses a command
    text: |
      N-1 is the leader. While N-3 is disconnected, N-1 replicates `set x 1` to N-2 and commits it. N-1 then appends
      two more commands and crashes before they reach any follower.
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
    text: |
      N-3 reconnects and is the first to time out. It moves to term 2 and sends RequestVote messages, which give the
      index and term of its last log entry: index 1, term 1.
    tests: [election restriction]
    steps:
      - timeout: N-3
      - question:
          prompt: N-3 asks N-2 for its vote in term 2. How will N-2 respond?
          choices:
            - incorrect: It grants the vote, because term 2 is higher than its own
              explanation: N-2 does move to term 2, but a higher term alone is not enough to win its vote.
              outcome: {vote: {N-2: N-3}}
            - correct: It rejects the request, because its own log is more up to date
              explanation: N-2 has entry 2 and N-3 does not. That entry might be committed, so N-2 must not help elect a node that lacks it.
              outcome: {notes: {N-2: vote-log-behind}}
            - incorrect: It ignores the request, because it still follows N-1
              explanation: N-1 was the leader of term 1. The request is for term 2, and the higher term takes precedence.
              outcome: {term: {N-2: 1}}
      - deliver: {from: N-3, to: N-2}
      - expect: {vote: {N-2: none}, term: {N-2: 2}, notes: {N-2: vote-log-behind}}
      - drain
      - question:
          prompt: N-3 has lost the election, and N-1 is down. Which node can be elected now?
          node: N-2
          outcome: {elected: answer}
          explanation: N-2's log contains everything in N-3's log, so N-3 can vote for it.
          incorrect:
            N-1: N-1 is down, so it cannot request votes.
            N-3: N-2 will keep rejecting N-3 as long as N-3's log is less up to date than its own.
  - title: Comparing logs from different terms
    text: |
      N-2 starts an election and wins term 3 with N-3's vote. It appends the no-op for term 3 and brings N-3 up to
      date.

      Then N-2 crashes and N-1 restarts, still holding the two commands that it never replicated. N-3 starts an
      election for term 4.
    steps:
      - timeout: N-2
      - drain
      - expect: {leaders: N-2, log: {N-3: [1, 1, 3]}}
      - crash: N-2
      - restart: N-1
      - timeout: N-3
      - expect:
          log: {N-1: [1, 1, 1, 1], N-3: [1, 1, 3]}
      - question:
          prompt: N-3 asks N-1 for its vote. N-3 has 3 entries, and the last is from term 3. N-1 has 4 entries, and the last is from term 1. How will N-1 respond?
          choices:
            - incorrect: It rejects the request, because its own log is longer
              explanation: Length matters only when the last entries of both logs have the same term.
              outcome: {notes: {N-1: vote-log-behind}}
            - correct: It grants the vote, because N-3's last entry has a higher term
              explanation: The terms of the last entries are compared first. An entry from term 3 was written by a leader that already had every committed entry from term 1.
              outcome: {vote: {N-1: N-3}}
            - incorrect: It rejects the request, because each log has entries that the other lacks
              explanation: Then neither node could ever win. Given any two logs, one is always at least as up to date as the other.
              outcome: {vote: {N-1: none}}
  - title: The shorter log wins
    text: |
      N-1 votes for N-3, which becomes the leader of term 4. N-3's log is now authoritative, so N-1 must discard the
      entries that conflict with it.
    tests: [last log term]
    steps:
      - drain: {until: {elected: N-3}}
      - expect: {leaders: N-3, vote: {N-1: N-3}}
      - question:
          prompt: N-1 will lose `set x 2` and `set x 3`. Does that break a guarantee to the client?
          outcome: none
          choices:
            - incorrect: Yes, because N-1 had accepted both commands
              explanation: Appending a command guarantees nothing. The client never received a response for either command.
            - correct: No, because they were never committed
              explanation: Only one of the three nodes stored them. The client was never told that they succeeded, so it can retry them.
            - incorrect: No, because newer commands always replace older ones
              explanation: A committed command is never replaced, no matter how old it is. Here, `set x 1` survives.
      - drain
      - expect:
          log: {N-1: [1 no-op, 1 set x 1, 3 no-op, 4 no-op], N-3: [1 no-op, 1 set x 1, 3 no-op, 4 no-op]}
          violations: none
