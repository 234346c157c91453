# yaml-language-server: $schema=../schema.json
title: Repairing conflicting logs
description: |
  Two successive leaders have written different entries at the same log indexes. How do the nodes detect the
  conflict, and whose entries survive?

  The AppendEntries consistency check answers both questions. The leader repeatedly asks, "Do we agree on the entry
  before this one?" until the follower says yes (§5.3).
tags: [replication, recovery]
sections:
  - title: An isolated leader appends entries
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
    text: |
      N-2 is elected in term 2 and commits different entries at the same indexes. Then N-2 crashes, N-1 reconnects
      and N-3 starts an election.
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
      - timeout: N-3
      - question:
          prompt: N-3 has its own vote and needs one more. Which node will grant it?
          node: N-1
          outcome: {vote: {answer: N-3}, notes: {answer: vote-granted}}
          explanation: Both logs have three entries, but N-3's last entry has the higher term, so N-1 grants its vote.
          incorrect:
            N-2: N-2 is down, so it cannot vote.
            N-3: N-3 has already voted for itself and has only one vote.
      - drain: {until: {elected: N-3}}
      - expect: {leaders: N-3, vote: {N-1: N-3}}
  - title: The consistency check
    text: |
      N-3 is now the leader. It appends a no-op at index 4 and sends it to N-1. The AppendEntries message also
      identifies the preceding entry: index 3 (`prevLogIndex`), term 2 (`prevLogTerm`).
    tests: [consistency check]
    steps:
      - question:
          prompt: N-1 has an entry at index 3, but it is from term 1. How will N-1 respond?
          choices:
            - incorrect: It accepts, because it has an entry at index 3
              explanation: The index alone is not enough. N-1 would append the new entry after different entries, and the conflict would go undetected.
              outcome: {notes: {N-1: stored}}
            - correct: It rejects, because its entry 3 is a different entry
              explanation: An index and a term together identify an entry. If two logs agree on both, they are identical up to that entry. This is the Log Matching property.
              outcome: {notes: {N-1: prev-conflict}}
            - incorrect: It rejects, because entries from term 1 take priority
              explanation: Raft does not prefer an entry because it is from an earlier term. N-1 rejects the message only because the two logs have different terms at index 3.
              outcome: {notes: {N-1: append-stale-term}}
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - expect: {log: {N-1: [1, 1, 1]}, notes: {N-1: prev-conflict}}
      - question:
          prompt: N-1 has rejected entry 4. What will N-3 try next?
          checkAfter: 1
          choices:
            - incorrect: Send the same message again
              explanation: N-1 would reject it again, so the leader would never make progress.
              outcome: {nextIndex: {N-3: {N-1: 4}}}
            - incorrect: Erase N-1's log and send every entry
              explanation: That would be wasteful. A log can hold millions of entries, and usually only the last few differ.
              outcome: {nextIndex: {N-3: {N-1: 1}}}
            - correct: Retry one entry earlier
              explanation: N-3 decrements nextIndex and checks entry 2. It keeps backing up until it finds an entry on which the logs agree.
              outcome: {nextIndex: {N-3: {N-1: 3}}}
  - title: The leader backs up
    text: |
      N-3 checks entry 2 next. The terms differ there too, so N-1 rejects again and the leader backs up one more
      entry.
    tests: [log repair]
    steps:
      - deliver: {from: N-1, to: N-3, type: AppendEntriesReply}
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - deliver: {from: N-1, to: N-3, type: AppendEntriesReply}
      - expect: {log: {N-1: [1, 1, 1]}, nextIndex: {N-3: {N-1: 2}}}
      - question:
          prompt: The logs agree on entry 1 but conflict at index 2. Which node must delete its entry?
          node: N-1
          outcome: {notes: {answer: conflict}}
          explanation: The leader's log is authoritative. N-1 can safely delete its conflicting entries, because they were never committed.
          incorrect:
            N-3: N-3 is the leader. A leader only appends to its log and never deletes or overwrites its own entries.
            N-2: N-2 is down, so its log does not change.
  - title: The follower truncates its log
    text: |
      N-3 sends entry 2 and says that it follows entry 1 from term 1. This time the check succeeds. N-1 deletes its
      own entries 2 and 3 and appends the leader's entry. It then receives the remaining entries one at a time,
      until the two logs are identical.
    tests: [log repair]
    steps:
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - expect: {log: {N-1: [1, 2]}}
      - drain
      - expect:
          log: {N-1: [1 no-op, 2 no-op, 2 set x 7, 3 no-op], N-3: [1 no-op, 2 no-op, 2 set x 7, 3 no-op]}
          violations: none
