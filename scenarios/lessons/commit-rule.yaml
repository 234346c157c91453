# yaml-language-server: $schema=../schema.json
title: The commit rule (Figure 8)
description: |
  A leader never commits an entry from an earlier term by counting replicas (§5.4.2). That may seem too strict,
  since an entry stored on a majority looks safe. Figure 8 of the Raft paper shows that such an entry can still be
  overwritten.

  This lesson follows the figure with the rule enabled, so safety is preserved. To see it fail, replay the lesson
  with the `commitsOwnTermOnly` rule turned off.
tags: [replication, commit, figures]
nodes: 5
rules: {maxEntries: 1}
sections:
  - title: All logs start out identical
    text: |
      N-1 is the leader of term 1, and all five nodes store its first entry.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - expect:
          log: [1 no-op]
          commit: {N-1: 1}
  - title: (a) An entry from term 2 reaches N-2
    text: |
      N-1 crashes, restarts and is elected in term 2. Then the network is partitioned, and its entry from term 2
      reaches only N-2.
    steps:
      - crash: N-1
      - restart: N-1
      - timeout: N-1
      - drain: {until: {elected: N-1}}
      - partition: [N-1, N-2]
      - drain
      - expect:
          leaders: N-1
          log: {N-1: [1, 2], N-2: [1, 2], N-3: [1], N-4: [1], N-5: [1]}
  - title: (b) N-5 starts an election in term 3
    text: |
      N-1 crashes, and N-2 is still cut off. N-5, which does not have the entry from term 2, requests votes.
    steps:
      - crash: N-1
      - timeout: N-5
      - question:
          prompt: N-5 lacks the entry from term 2. Can it be elected?
          choices:
            - incorrect: No, because a leader must have every entry
              explanation: A leader must have every *committed* entry. This entry is on only two of the five nodes, so it is not committed.
              outcome: {never: {elected: N-5}}
            - correct: Yes, because N-3 and N-4 lack the entry too
              explanation: N-5's log is as up to date as theirs. With their votes and its own, it has three of five.
              outcome: {elected: N-5}
            - incorrect: No, because N-2 will reject it
              explanation: N-2 would reject the request if it were reachable, but N-5 can get three of the five votes without it.
              outcome: {never: {elected: N-5}}
      - drain: {until: {elected: N-5}}
      - drop: {from: N-5, all: true}
      - expect:
          leaders: N-5
          log: {N-5: [1, 3], N-4: [1]}
  - title: (c) N-1 wins term 4 and replicates its old entry
    text: |
      N-5 appends its own entry at index 2, in term 3, and crashes before replicating it. N-1 restarts. Its first
      round of vote requests is lost, but it wins term 4 with the second.

      N-1 resumes replicating its entry from term 2 and sends it to N-3 and N-4.
    tests: [commit rule]
    steps:
      - crash: N-5
      - heal
      - restart: N-1
      - timeout: N-1
      - drop: {from: N-1, all: true}
      - timeout: N-1
      - drain: {until: {elected: N-1}}
      - drop: {from: N-1, to: N-2, all: true}
      - deliver: {from: N-1, to: N-3, type: AppendEntries}
      - deliver: {from: N-3, to: N-1, type: AppendEntriesReply}
      - deliver: {from: N-1, to: N-3, type: AppendEntries}
      - deliver: {from: N-3, to: N-1, type: AppendEntriesReply}
      - deliver: {from: N-1, to: N-4, type: AppendEntries}
      - deliver: {from: N-4, to: N-1, type: AppendEntriesReply}
      - deliver: {from: N-1, to: N-4, type: AppendEntries}
      - question:
          prompt: Four of the five nodes now store the entry from term 2. What will N-1, the leader of term 4, do when the last acknowledgment arrives?
          choices:
            - correct: Commit nothing yet
              explanation: The entry is from term 2, and the current term is 4. N-1 must wait until a majority stores an entry from term 4.
              outcome: {commit: {N-1: 0}, notes: {N-1: commit-old-term}}
            - incorrect: Commit the entry from term 2
              explanation: A leader must not commit entries from earlier terms by counting replicas. The next section shows why.
              outcome: {commit: {N-1: at least 2}}
            - incorrect: Send the entry to N-5 and then commit it
              explanation: N-5 is down. Besides, no number of replicas lets a leader directly commit an entry from an earlier term.
              outcome: {commit: {N-1: at least 2}, matchIndex: {N-1: {N-5: at least 2}}}
      - deliver: {from: N-4, to: N-1, type: AppendEntriesReply}
      - expect:
          log: {N-1: [1, 2, 4], N-2: [1, 2], N-3: [1, 2], N-4: [1, 2], N-5: [1, 3]}
          matchIndex: {N-1: {N-3: 2, N-4: 2}}
          commit: {N-1: 0}
          notes: {N-1: commit-old-term}
  - title: (d) N-5 starts another election
    text: |
      N-1 crashes again, and N-5 restarts. At index 2, N-5 still has its entry from term 3, while the other three
      running nodes have the entry from term 2. N-5's first round of vote requests is lost, so it tries again.
    tests: [election restriction]
    steps:
      - crash: N-1
      - drop: {from: N-1, all: true}
      - restart: N-5
      - question:
          prompt: N-5 lacks an entry that four of the five nodes store. Can it still be elected?
          choices:
            - incorrect: No, because a majority stores an entry that N-5 lacks
              explanation: Voters do not count replicas. Each voter only compares the candidate's log with its own.
              outcome: {never: {elected: N-5}}
            - incorrect: No, because its log is not longer than theirs
              explanation: Its log does not have to be longer. The terms of the last entries are compared first.
              outcome: {never: {elected: N-5}}
            - correct: Yes, because its last entry has a higher term
              explanation: Term 3 is higher than term 2, so N-5's log counts as more up to date and the other nodes vote for it.
              outcome: {elected: N-5}
      - timeout: N-5
      - drop: {from: N-5, all: true}
      - timeout: N-5
      - drain: {until: {elected: N-5}}
      - expect:
          leaders: N-5
          term: {N-5: 5}
          log: {N-2: [1, 2], N-3: [1, 2], N-4: [1, 2], N-5: [1, 3, 5]}
      - question:
          prompt: N-5 is the leader of term 5. What happens to the entry from term 2 that N-2, N-3 and N-4 store?
          choices:
            - incorrect: It stays, because a majority has it
              explanation: A follower does not know how many other nodes have an entry. It always makes its log match the leader's.
              outcome: {never: {notes: conflict}}
            - correct: It is overwritten
              explanation: N-5 has a different entry at index 2, and the leader's log is authoritative.
              outcome: {log: {N-2: [1, 3, 5], N-3: [1, 3, 5], N-4: [1, 3, 5]}}
            - incorrect: N-5 copies it from them
              explanation: A leader never overwrites its own log and never takes entries from followers.
              outcome: {notes: {N-5: stored}}
  - title: N-5 overwrites the entry
    text: |
      N-5 overwrites the entry from term 2 on all three nodes. That is safe, because the entry was never committed.

      If N-1 had replicated its entry from term 4 to a majority before crashing, N-5 could not have won. That is
      case (e) of the figure. To see it, go back to the end of (c) and deliver the pending messages.
    tests: [log repair]
    steps:
      - drain
      - expect:
          log: {N-2: [1, 3, 5], N-3: [1, 3, 5], N-4: [1, 3, 5], N-5: [1, 3, 5]}
          commit: {N-5: 3}
      - question:
          prompt: Suppose N-1 had committed the entry from term 2 in (c), because a majority stored it. What would be wrong now?
          outcome: none
          choices:
            - incorrect: Nothing, because N-1 is down anyway
              explanation: A commit must outlast the leader that made it. A client could already have been told that its command succeeded.
            - incorrect: N-5 could not have been elected
              explanation: N-5 would still have won. Votes depend on the logs, not on N-1's commit index.
            - correct: A committed entry would have been lost
              explanation: A client could have received a response for a command that no longer exists. That is why a leader counts replicas only for entries from its current term.
  - title: N-1 rejoins
    text: |
      N-1 restarts and replaces its entries from terms 2 and 4 with the leader's. Neither entry was committed, so no
      client is affected.
    steps:
      - restart: N-1
      - heartbeat: {node: N-5, to: N-1}
      - drain
      - expect:
          log: [1 no-op, 3 no-op, 5 no-op]
          violations: none
