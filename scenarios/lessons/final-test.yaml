# yaml-language-server: $schema=../schema.json
title: Final test
summary: Sixteen questions and a finale.
description: |
  The test has 16 questions about the whole course, and then a task as an ungraded finale. Only your first answer to each question counts, and you
  need 12 to pass. It starts with five puzzles, in which each row is a node's log.
takeaway: If each node follows every rule, Raft keeps every committed entry, whatever the network does to the messages.
tags: [replication, election, safety]
rules: {maxEntries: 10}
sections:
  - title: Three logs
    text: |
      Each cell shows the term of an entry.
    steps:
      - question: {puzzle: "1,1,2 1,2,2 1,1", ask: occurrence}
  - title: Long or recent
    text: |
      The logs differ in their lengths and in their last terms.
    steps:
      - question: {puzzle: "1,1,1,1 1,2 1,2,2", ask: election}
  - title: Five candidates
    text: |
      Any node may time out first.
    steps:
      - question: {puzzle: "1,1,2,2 1,1,2 1,1,1,1,1 1,1,3 1,1", ask: election}
  - title: Figure 8 (c)
    text: |
      These logs are from Figure 8 of the Raft paper.
    steps:
      - question: {puzzle: "figure-8c", ask: safety}
  - title: Figure 8 (e)
    text: |
      This time, N-1 has sent entry 3 to two followers.
    steps:
      - question: {puzzle: "figure-8e", ask: safety}
  - title: Two candidates
    highlight: [N-2]
    text: |
      N-1 and N-3 are candidates in term 1. N-2 has voted for N-1.
    steps:
      - timeout: N-1
      - timeout: N-3
      - deliver: {from: N-1, to: N-2}
      - question:
          prompt: What does N-2 do with the request from N-3?
          choices:
            - correct: It rejects it, as it has already voted
              explanation: A node votes once per term, so a term has at most one leader.
              outcome: {notes: {N-2: already-voted}}
            - incorrect: It grants it, as the logs are equal
              explanation: An up-to-date log is not enough. A second vote could elect a second leader.
              outcome: {vote: {N-2: N-3}}
            - incorrect: It starts a new term to break the tie
              explanation: Only a timeout starts a new term.
              outcome: {term: {N-2: 2}}
      - deliver: {from: N-3, to: N-2}
      - expect: {vote: {N-2: N-1}}
  - title: A crash after a vote
    highlight: [N-2]
    text: |
      N-2 has voted for N-1 in term 1, and is now down.
    steps:
      - crash: N-2
      - question:
          prompt: What does N-2 know when it restarts?
          choices:
            - correct: Its term and its vote
              explanation: It saved currentTerm and votedFor before it replied, so it cannot vote twice.
              outcome: {term: {N-2: 1}, vote: {N-2: N-1}}
            - incorrect: Its term, but not its vote
              explanation: It could then vote twice in term 1, and elect two leaders.
              outcome: {term: {N-2: 1}, vote: {N-2: none}}
            - incorrect: Nothing about term 1
              explanation: A reply is a promise, so the node saves its term and vote first.
              outcome: {term: {N-2: 0}}
      - restart: N-2
      - expect: {vote: {N-2: N-1}}
  - title: Three candidates
    highlight: [N-2]
    startOver:
      steps:
        - timeout: [N-1, N-2, N-3]
        - drain
    text: |
      Each node has voted for itself in term 1, and has rejected the other two.
    steps:
      - question:
          prompt: N-2 times out first. What does it do?
          choices:
            - correct: It asks for votes in term 2
              explanation: A new term frees every vote. Random timeouts make another tie unlikely.
              outcome: {leaders: N-2, term: 2}
            - incorrect: It asks again in term 1
              explanation: Every vote of term 1 is already cast.
              outcome: {term: {N-2: 1}}
            - incorrect: It gives its own vote to N-1
              explanation: A node never changes its vote within a term.
              outcome: {vote: {N-2: N-1}}
      - timeout: N-2
      - drain
      - expect: {leaders: N-2}
  - title: Two nodes are down
    highlight: [{node: N-1, index: 2}]
    startOver:
      nodes: 5
      steps:
        - timeout: N-1
        - drain
        - heartbeat: N-1
        - drain
        - crash: [N-4, N-5]
        - request: {node: N-1, command: set x 1}
    text: |
      N-1 leads five nodes, of which two are down. Its messages with entry 2 are in flight.
    steps:
      - question:
          prompt: What happens to entry 2 now?
          choices:
            - correct: It commits with three copies
              explanation: Three of five nodes are a majority.
              outcome: {commit: {N-1: 2}}
            - incorrect: It waits for a fourth copy
              explanation: A majority of five is three, and the leader's own copy counts.
              outcome: {commit: {N-1: 1}, log: {N-1: [1, 1]}}
            - incorrect: N-1 deletes it after a while
              explanation: A leader never deletes its own entries.
              outcome: {log: {N-1: [1]}}
      - drain
      - expect: {commit: {N-1: 2}}
  - title: An entry arrives
    highlight: [N-2]
    startOver:
      steps:
        - timeout: N-1
        - drain
        - heartbeat: N-1
        - drain
        - request: {node: N-1, command: set x 1}
    text: |
      N-1 has appended `set x 1` as entry 2, and sent it to both followers.
    steps:
      - question:
          prompt: What does N-2 do when the entry arrives?
          choices:
            - correct: It stores it, and applies it later
              explanation: A follower applies an entry only once it learns that the entry is committed.
              outcome: {log: {N-2: [1, 1]}, applied: {N-2: 1}}
            - incorrect: It stores it, and applies it at once
              explanation: N-2 does not know yet that the entry is committed.
              outcome: {applied: {N-2: 2}}
            - incorrect: It waits until N-3 has stored it
              explanation: Followers do not hear from each other.
              outcome: {log: {N-2: [1]}}
      - deliver: {from: N-1, to: N-2}
      - expect: {applied: {N-2: 1}}
  - title: Two leaders
    highlight: [N-1]
    startOver:
      steps:
        - timeout: N-1
        - drain
        - heartbeat: N-1
        - drain
        - isolate: N-1
        - request: {node: N-1, command: set x 1}
        - timeout: N-2
        - drain
        - rejoin: N-1
        - heartbeat: {node: N-1, to: N-3}
    text: |
      N-1 still leads term 1, while N-2 leads term 2. An AppendEntries from N-1 is in flight to N-3.
    steps:
      - question:
          prompt: What happens when N-3 replies?
          choices:
            - correct: N-1 steps down in term 2
              explanation: The reply carries a higher term, which makes any node a follower.
              outcome: {roles: {N-1: follower}, term: {N-1: 2}}
            - incorrect: N-1 stays leader of term 1
              explanation: N-3 rejects the AppendEntries, and its reply tells N-1 about term 2.
              outcome: {roles: {N-1: leader}}
            - incorrect: N-1 campaigns for term 3
              explanation: N-1 campaigns only when its election timer expires.
              outcome: {term: {N-1: 3}}
      - drain
      - expect: {leaders: N-2}
  - title: Different entries
    highlight: [{node: N-1, index: 2}]
    text: |
      N-2 leads term 2. N-1 holds an uncommitted entry 2 from term 1, and N-2's AppendEntries is on its way to N-1.
    steps:
      - heartbeat: N-2
      - question:
          prompt: What will happen to N-1's entry 2?
          choices:
            - correct: It is replaced by the leader's
              explanation: A follower deletes an entry that conflicts with the leader's.
              outcome: {log: {N-1: [1, 2]}}
            - incorrect: It is moved to index 3
              explanation: An entry never changes its index.
              outcome: {log: {N-1: [1, 2, 1]}}
            - incorrect: It is copied to the other nodes
              explanation: Entries flow only from the leader to its followers.
              outcome: {log: {N-3: [1, 1]}}
      - drain
      - expect: {log: {N-1: [1, 2]}}
  - title: A lost response
    highlight: [N-1]
    startOver:
      rules: {exactlyOnce: true}
      steps:
        - timeout: N-1
        - drain
        - heartbeat: N-1
        - drain
        - request: {node: N-1, command: add x 5, hold: response}
        - drain: {nodes: [N-1, N-2, N-3]}
        - drop: {to: client}
    text: |
      N-1 has applied `add x 5`, but its response was lost. The nodes remember request IDs.
    steps:
      - question:
          prompt: The client retries with the same ID. What does it get?
          choices:
            - correct: The saved result, x = 5
              explanation: The state machine knows the ID, so it does not apply the command again.
              outcome: {responses: result x = 5}
            - incorrect: A new result, x = 10
              explanation: That happens only without request IDs.
              outcome: {responses: result x = 10}
            - incorrect: No response from N-1
              explanation: The client would then never learn that its command was applied.
              outcome: {responses: none}
      - retry: N-1
      - expect: {stateMachine: {N-1: {x: 5}}}
  - title: A read at a new leader
    highlight: [N-2]
    startOver:
      rules: {readIndex: true}
      steps:
        - timeout: N-1
        - drain
        - heartbeat: N-1
        - drain
        - request: {node: N-1, command: set x 1}
        - drain
        - timeout: N-2
        - drain: {until: {elected: N-2}}
    text: |
      N-2 has just won term 2, and its first messages are in flight. A client now asks it for x.
    steps:
      - question:
          prompt: When may N-2 serve the read?
          choices:
            - correct: Once its own entry commits
              explanation: Only then is its commitIndex current. It must also confirm that it still leads.
              outcome: {notes: {N-2: read-deferred}, responses: result x = 1}
            - incorrect: At once, as it has just won
              explanation: It has every committed entry, but does not know yet which ones are committed.
              outcome: {never: {notes: {N-2: read-deferred}}}
            - incorrect: Once every follower has replied
              explanation: A majority is enough, or one crash would block all reads.
              outcome: none
      - request: {node: N-2, command: get x}
      - drain
      - expect: {commit: {N-2: 3}}
  - title: A follower far behind
    highlight: [N-3]
    startOver:
      steps:
        - timeout: N-1
        - drain
        - heartbeat: N-1
        - drain
        - isolate: N-3
        - request: {node: N-1, command: set x 1}
        - drain
        - compact: N-1
        - rejoin: N-3
    text: |
      N-1 has replaced its entries with a snapshot. N-3 lacks entry 2, and a heartbeat is due.
    steps:
      - question:
          prompt: How does N-3 catch up?
          choices:
            - correct: N-1 sends its snapshot
              explanation: The snapshot holds the result of every entry that it replaced.
              outcome: {log: {N-3: [snapshot 2]}}
            - incorrect: N-2 sends it entry 2
              explanation: Only the leader sends entries.
              outcome: {log: {N-3: [1, 1]}}
            - incorrect: N-1 rebuilds entry 2 for it
              explanation: A snapshot keeps the state, but not the commands that led to it.
              outcome: none
      - heartbeat: N-1
      - drain
      - expect: {applied: {N-3: 2}}
  - title: Old and new voters
    highlight: [{node: N-1, index: 2}]
    startOver:
      steps:
        - timeout: N-1
        - drain
    text: |
      N-4 and N-5 are replacing N-2 and N-3. Entry 2 is the joint configuration, and only N-1, N-2 and N-3 store it.
    steps:
      - request: {node: N-1, command: members N-1 N-4 N-5}
      - drain: {nodes: [N-4, N-5]}
      - deliver: {from: [N-4, N-5], to: N-1}
      - drain: {nodes: [N-1, N-2, N-3]}
      - expect: {members: {N-3: {old: [N-1, N-2, N-3], new: [N-1, N-4, N-5]}}, matchIndex: {N-1: {N-2: 2, N-3: 2}}, commit: {N-1: 1}}
      - question:
          prompt: Which other copies does entry 2 need to commit?
          choices:
            - correct: One, on either N-4 or N-5
              explanation: It needs a majority of the old voters and a majority of the new ones. N-1 counts in both.
              outcome: {commit: {N-1: 2}, log: {N-5: [1]}}
            - incorrect: None, as three of five are enough
              explanation: Each group needs its own majority, and only one of the three new voters has the entry.
              outcome: none
            - incorrect: Two, on N-4 and N-5
              explanation: A majority of the new voters is enough, and N-1 is one of them.
              outcome: {commit: {N-1: 1}}
      - deliver: {from: N-1, to: N-4}
      - deliver: {from: N-4, to: N-1}
      - expect: {notes: joint-committed}
  - title: One rule is missing
    show: [logComparison]
    startOver:
      rules: {keepsMatchingEntries: false}
      steps:
        - timeout: N-1
        - drain
        - heartbeat: N-1
        - drain
    text: |
      This finale is ungraded but required. These followers delete everything after the last entry of each AppendEntries, even if nothing conflicts.
      N-1 has just sent entry 2.
    steps:
      - request: {node: N-1, command: set x 1}
      - expect: {leaders: N-1, log: {N-1: [1, 1], N-2: [1], N-3: [1]}, pending: 2}
      - task:
          goal: Make N-1 commit entry 3 or a later one. Then elect a leader that lacks it.
          conditions:
            - description: N-1 has committed entry 3
              expect: {commit: {N-1: at least 3}}
              successMessage: N-1 has committed entry 3, because a majority stored it.
            - description: A later leader lacks a committed entry
              expect: {violations: Leader Completeness}
              successMessage: A late message deleted an entry that a follower had acknowledged. That is why followers truncate only at a conflict.
          allowed: {timeout: any, deliver: any, heartbeat: any, request: any}
          solution:
            - request: {node: N-1, command: set y 2}
            - heartbeat: N-1
            - deliver: {from: N-1, to: N-2, nth: 2}
            - deliver: {from: N-2, to: N-1}
            - deliver: {from: N-1, to: N-2}
            - timeout: N-2
            - deliver: {from: N-2, to: N-3}
            - deliver: {from: N-3, to: N-2}
          mistakes:
            - expect: {roles: {N-1: leader}, commit: {N-1: at least 3}, log: {N-2: same as N-1}, pending: {N-2: 0}}
              text: Entry 3 is committed, but N-2 has no earlier AppendEntries left to receive, so it will keep the entry.
              steps:
                - deliver: {from: N-1, to: N-2}
                - deliver: {from: N-2, to: N-1}
                - request: {node: N-1, command: set y 2}
                - deliver: {from: N-1, to: N-2}
                - deliver: {from: N-2, to: N-1}
            - expect: {roles: {N-1: leader}, commit: {N-1: at least 3}, log: {N-3: same as N-1}, pending: {N-3: 0}}
              text: Entry 3 is committed, but N-3 has no earlier AppendEntries left to receive, so it will keep the entry.
              steps:
                - deliver: {from: N-1, to: N-3}
                - deliver: {from: N-3, to: N-1}
                - request: {node: N-1, command: set y 2}
                - deliver: {from: N-1, to: N-3}
                - deliver: {from: N-3, to: N-1}
      - expect: {violations: Leader Completeness}
