# yaml-language-server: $schema=../schema.json
title: Log repair
summary: Two leaders wrote different entries.
description: |
  Two successive leaders have written different entries at the same log indexes. This lesson shows how the AppendEntries
  consistency check detects the conflict, and whose entries survive (§5.3).
takeaway: The leader backs up to the last entry on which two logs agree, and the follower replaces everything after it.
tags: [replication, recovery]
sections:
  - title: An isolated leader appends entries
    stage: cluster
    text: |
      N-1, the leader of term 1, is cut off from the other nodes. It does not notice and appends two more commands,
      which it cannot replicate.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - request: {node: N-1, command: set x 1}
      - request: {node: N-1, command: set x 2}
      - expect: {log: {N-1: [1 no-op, 1 set x 1, 1 set x 2], N-3: [1 no-op]}}
  - title: The logs diverge
    stage: cluster
    text: |
      N-2 is elected in term 2 and commits different entries at the same indexes. Then N-2 crashes and N-1 reconnects.
      The logs now conflict at indexes 2 and 3.
    steps:
      - timeout: N-2
      - drain
      - request: {node: N-2, command: set x 7}
      - drain
      - crash: N-2
      - rejoin: N-1
      - expect:
          log: {N-1: [1 no-op, 1 set x 1, 1 set x 2], N-3: [1 no-op, 2 no-op, 2 set x 7]}
          responses: result x = 7
      - question:
          prompt: Which entries in N-1's log can never be overwritten?
          puzzle: 1,1,1 1,2,2 1,2,2 crashed=2
          ask: safety
  - title: Another election
    stage: cluster
    text: |
      N-3 has timed out and is a candidate in term 3. It has voted for itself and needs one more vote.
    steps:
      - timeout: N-3
      - question:
          prompt: Which node will grant that vote?
          node: N-1
          outcome: {vote: {answer: N-3}, notes: {answer: vote-granted}}
          explanation: Both logs have three entries, but N-3's last entry has the higher term, so N-1 grants its vote.
          incorrect:
            N-2: N-2 is down, so it cannot vote.
            N-3: N-3 has already voted for itself and has only one vote.
      - drain: {until: {elected: N-3}}
      - expect: {leaders: N-3, vote: {N-1: N-3}}
  - title: The consistency check
    stage: cluster
    text: |
      N-3 is the leader and has sent N-1 a no-op for index 4. An AppendEntries message also identifies the entry before
      the new one. Here, that is index 3 (`prevLogIndex`) from term 2 (`prevLogTerm`).
    tests: [consistency check]
    steps:
      - question:
          prompt: How will N-1 respond?
          choices:
            - incorrect: "It accepts: it has an entry 3"
              explanation: The index alone is not enough. N-1 would append after different entries, and the conflict would go undetected.
              outcome: {notes: {N-1: stored}}
            - correct: "It rejects: its entry 3 differs"
              explanation: An index and a term identify an entry. Logs that agree on both are identical up to that entry (Log Matching).
              outcome: {notes: {N-1: prev-conflict}}
            - incorrect: "It rejects: older terms take priority"
              explanation: Older entries have no priority. N-1 rejects the message only because the logs have different terms at index 3.
              outcome: {notes: {N-1: append-stale-term}}
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - expect: {log: {N-1: [1, 1, 1]}, notes: {N-1: prev-conflict}}
  - title: The follower rejects the entry
    stage: diagram
    text: |
      N-1 has rejected entry 4, and its reply is in flight. N-3 has never seen N-1's log, so the rejection is all that
      it has to go on.
    tests: [log repair]
    steps:
      - question:
          prompt: What will N-3 try next?
          checkAfter: 1
          choices:
            - incorrect: Send the same message again
              explanation: N-1 would reject it again, so the leader would never make progress.
              outcome: {nextIndex: {N-3: {N-1: 4}}}
            - incorrect: Send its whole log
              explanation: That would be wasteful. A log can hold millions of entries, and usually only the last few differ.
              outcome: {nextIndex: {N-3: {N-1: 1}}}
            - correct: Retry one entry earlier
              explanation: N-3 decrements nextIndex and checks entry 2. It keeps backing up until it finds an entry on which the logs agree.
              outcome: {nextIndex: {N-3: {N-1: 3}}}
      - deliver: {from: N-1, to: N-3, type: AppendEntriesReply}
      - expect: {nextIndex: {N-3: {N-1: 3}}}
  - title: The leader backs up
    stage: diagram
    text: |
      N-3 checks entry 2 next. The terms differ there too, so N-1 rejects again and N-3 backs up once more. In the
      diagram, each attempt is one round trip between the two lines.
    steps:
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - deliver: {from: N-1, to: N-3, type: AppendEntriesReply}
      - expect: {log: {N-1: [1, 1, 1]}, nextIndex: {N-3: {N-1: 2}}}
  - title: The logs agree on entry 1
    stage: cluster
    text: |
      N-3 has now sent entry 2 and says that it follows entry 1 from term 1. This time the check will succeed, but the
      two logs have different entries at index 2.
    tests: [log repair]
    steps:
      - question:
          prompt: Which node must delete its entry?
          node: N-1
          outcome: {notes: {answer: conflict}}
          explanation: The leader's log is authoritative. N-1 can safely delete its conflicting entries, because they were never committed.
          incorrect:
            N-3: N-3 is the leader. A leader only appends to its log and never deletes or overwrites its own entries.
            N-2: N-2 is down, so its log does not change.
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - expect: {log: {N-1: [1, 2]}}
  - title: The logs converge
    stage: cluster
    text: |
      N-1 has deleted its entries 2 and 3 and stored the leader's entry 2. It receives the remaining entries one at a
      time, until the two logs are identical.
    steps:
      - drain
      - expect:
          log: {N-1: [1 no-op, 2 no-op, 2 set x 7, 3 no-op], N-3: [1 no-op, 2 no-op, 2 set x 7, 3 no-op]}
          violations: none
