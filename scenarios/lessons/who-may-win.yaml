# yaml-language-server: $schema=../schema.json
title: The election restriction
summary: Not every node can be elected.
description: |
  The leader's log overrides all others, so it matters which node wins an election. This lesson shows how a voter
  decides whether a candidate's log is up to date, and why that gives Leader Completeness (§5.4.1).
takeaway: A node votes only for a candidate whose log is at least as up to date as its own, so every new leader has all committed entries.
intro: false
tags: [basics, election, safety]
nodes: 5
rules: {maxEntries: 10}
show: [quorums]
steps:
  - timeout: N-1
  - drain
  - heartbeat: N-1
  - drain
  - request: {node: N-1, command: set x 1}
sections:
  - title: A leader without the entry
    stage: cluster
    text: |
      N-1 has sent `set x 1` to its four followers. Followers adopt their leader's log, so a new leader without this entry
      could erase it.
    uses: [leader election, log replication]
    tests: [election restriction]
    steps:
      - task:
          goal: Let `set x 1` reach as many nodes as you can, and still elect N-4 without it.
          conditions:
            - description: N-4 wins without the entry, which as many nodes as possible store
              expect: {some: [A, B], log: {A: [1, 1], B: [1, 1], N-4: [1, at least 2]}, roles: {N-4: leader}}
              successMessage: Two nodes is the limit. A node with the entry rejects N-4, so N-4 needed the three nodes without it, counting itself.
            - description: N-4 does not store the entry
              expect: {log: {N-4: [1, 1]}}
              when: never
            - description: A majority with the entry does not defeat N-4
              expect: &defeated {some: [A, B, C], log: {A: [1, 1], B: [1, 1], C: [1, 1], N-4: [1]}, roles: {N-4: candidate}, pending: 0}
              when: never
            - description: The entry is not erased first
              expect: {notes: conflict}
              when: never
            - description: No other node wins first
              expect: &otherLeader {some: A, roles: {A: leader, N-4: follower}, term: {A: at least 2}}
              when: never
          allowed: {drop: any, timeout: any, heartbeat: any, drain: any}
          solution:
            - drop: {to: N-3}
            - drop: {to: N-4}
            - drop: {to: N-5}
            - drain
            - timeout: N-4
            - drain: {until: elected}
          hints:
            - You decide which followers get the entry. Try a number, and see who votes for N-4.
            - A node that stores the entry rejects a candidate that lacks it. How many votes does N-4 need?
            - N-4 needs three nodes without the entry, counting itself. N-1 has it already, so only one more node may get it.
          mistakes:
            - expect: {log: {N-4: [1, 1]}}
              text: The entry reached N-4 itself, but N-4 has to win without ever storing it.
              steps: [drain]
            - expect: *defeated
              text: A majority stores the entry. N-4 needs a vote from one of those nodes, and each rejects a log that is behind its own.
              steps: [{drop: {to: N-3}}, {drop: {to: N-4}}, drain, {timeout: N-4}, drain]
            - expect: {roles: {N-4: leader}, log: {N-1: [1, 1], N-2: [1], N-3: [1], N-5: [1]}}
              text: N-4 has won, but only N-1 had stored the entry. It could have reached more nodes.
              steps: [{drop: {from: N-1, all: true}}, {timeout: N-4}, drain]
            - expect: *otherLeader
              text: Another node has won, and has made the logs match its own. The next leader has to be N-4.
              steps: [{drop: {from: N-1, all: true}}, {timeout: N-3}, drain]
      - expect: {leaders: N-4, log: {N-1: [1, 1 set x 1], N-2: [1, 1 set x 1], N-4: [1, 2 no-op]}}
  - title: A command is lost
    stage: cluster
    text: |
      Two of the five nodes store `set x 1`. But N-4 has won term 2, and its no-op is about to replace both copies.
    show: []
    highlight: [{node: N-1, index: 2}, {node: N-2, index: 2}]
    steps:
      - question:
          prompt: Does that break a promise to the client?
          outcome: none
          choices:
            - incorrect: Yes, N-1 had accepted it
              explanation: Appending a command promises nothing. Consider what the client has been told.
            - correct: No, it was never committed
              explanation: No majority stored it, so the client was never told that it succeeded. Raft protects only committed entries.
            - incorrect: No, a new leader may replace any entry
              explanation: If a leader replaced a committed entry, a client that was told of success would have been misled.
      - drain: {nodes: [N-1, N-2]}
      - expect: {log: {N-1: [1, 2 no-op], N-2: [1, 2 no-op]}, stateMachine: {all: {}}, violations: none}
  - title: This time, a majority
    stage: cluster
    startOver:
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 1}
        - drop: {from: N-1, to: [N-4, N-5]}
        - drain
        - request: {node: N-1, command: set x 2}
        - drop: {from: N-1, to: N-3}
        - drain
        - crash: N-1
        - timeout: N-5
        - drain: {nodes: [N-1, N-4, N-5]}
    text: |
      Entry 2 is committed, but N-3 does not know that. N-5 lacks the entry and needs one more vote in term 2. Its
      RequestVote describes its last entry: index 1, term 1.
    show: [quorums, logComparison]
    highlight: [{node: N-3, index: 2}, N-5, {from: N-5, to: N-3}]
    tests: [election restriction]
    steps:
      - expect: {commit: {N-3: 1}, vote: {N-4: N-5}}
      - question:
          prompt: Will N-3 vote for N-5?
          choices:
            - incorrect: Yes, term 2 is higher
              explanation: A higher term makes N-3 adopt that term. It says nothing about what is in the candidate's log.
              outcome: {vote: {N-3: N-5}}
            - incorrect: Yes, N-3 never heard of the commit
              explanation: N-1 has confirmed `set x 1` to the client, so the entry must survive whether or not any follower has heard of the commit.
              outcome: {vote: {N-3: N-5}}
            - correct: No, N-5's log is behind
              explanation: This is the *election restriction*. A node votes only for a candidate whose log is at least as *up to date* as its own.
              outcome: {notes: {N-3: vote-log-behind}}
      - deliver: {from: N-5, to: N-3}
      - expect: {vote: {N-3: none}, term: {N-3: 2}}
  - title: Who can win?
    stage: cluster
    text: |
      N-1 is down and cannot vote. Of the running nodes, only N-2 has entry 3, which is not committed.
    show: []
    highlight: [{node: N-2, index: 3}]
    steps:
      - question:
          prompt: Which running nodes could win an election?
          choices:
            - correct: N-2 or N-3, though their logs differ
              explanation: A winner needs a log that a majority accepts, not the best one. N-4 and N-5 accept either, so watch N-3 win.
              outcome: {elected: N-3}
            - incorrect: None, until N-1 restarts
              explanation: A candidate needs only three of the five votes, and four nodes are running.
              outcome: {never: {elected: N-3}}
            - incorrect: Only N-2, whose log is longer
              explanation: N-2 would reject N-3, but no voter has a veto. Entry 3 is not committed, so a leader may lack it.
              outcome: {never: {elected: N-3}}
      - timeout: N-3
      - drain: {until: elected}
      - expect: {leaders: N-3, vote: {N-2: none, N-4: N-3, N-5: N-3}}
  - title: Leader Completeness
    stage: cluster
    text: |
      A majority stored entry 2 *in the term that created it*. Two majorities always overlap, so every winner's voters include a node like N-3, which
      rejects candidates without it. This gives *Leader Completeness*: every later leader has every committed entry.
      (Lesson 11 shows why the term matters.)
    highlight: [{node: N-3, index: 2}, N-3]
    steps:
      - expect: {leaders: N-3, log: {N-3: [1, 1 set x 1, 3 no-op], N-4: [1], N-5: [1]}}
  - title: Logs that end in different terms
    stage: cluster
    startOver:
      nodes: 3
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 1}
        - request: {node: N-1, command: set x 2}
        - request: {node: N-1, command: set x 3}
        - isolate: N-1
        - timeout: N-2
        - drain
        - crash: N-2
        - rejoin: N-1
        - crash: N-1
        - restart: N-1
        - timeout: N-3
        - drain: {nodes: [N-2]}
    text: |
      N-3 is a candidate in term 3 and needs N-1's vote. N-1's log is longer and ends in term 1, while N-3's ends in term 2.
    show: [logComparison]
    highlight: [{from: N-3, to: N-1}]
    tests: [last log term]
    steps:
      - expect: {log: {N-1: [1, 1, 1, 1], N-3: [1, 2]}}
      - question:
          prompt: Will N-1 vote for N-3?
          choices:
            - incorrect: No, the longest log wins
              explanation: A leader can append any number of entries that it never commits. N-1's log is longer, yet it lacks the committed no-op of term 2.
              outcome: {notes: {N-1: vote-log-behind}}
            - correct: Yes, the last term counts first
              explanation: The log whose last entry has the higher term is more up to date. Only if those terms are equal does the longer log win.
              outcome: {vote: {N-1: N-3}}
            - incorrect: No, the two logs differ at index 2
              explanation: A RequestVote describes only the candidate's last entry. Logs do not have to agree, because the winner will repair them.
              outcome: {vote: {N-1: none}}
      - deliver: {from: N-3, to: N-1}
      - expect: {vote: {N-1: N-3}, violations: none}
