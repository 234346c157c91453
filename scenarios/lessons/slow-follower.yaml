# yaml-language-server: $schema=../schema.json
title: A slow follower
summary: A follower misses several entries.
description: |
  One of three nodes is disconnected for a while. This lesson shows what the other nodes do in the meantime, and what
  happens when it reconnects with an incomplete log (§5.3).
takeaway: The leader tracks each follower's log and backs up until the two logs match, so a follower never has a gap.
tags: [basics, replication]
rules: {maxEntries: 10}
sections:
  - title: N-3 is disconnected
    stage: cluster
    text: |
      N-1 is the leader, and N-3 has lost its connection. The client, unaware of this, has sent two commands, which N-1
      has appended to its log.
    uses: [leader election, log replication]
    tests: [majority]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - request: {node: N-1, command: set x 1}
      - request: {node: N-1, command: set y 2}
      - expect: {log: {N-1: [1 no-op, 1 set x 1, 1 set y 2], N-3: [1 no-op]}}
      - question:
          prompt: Will the client get its responses?
          choices:
            - incorrect: No, the leader waits for N-3
              explanation: Then a single broken link would stop the whole cluster.
              outcome: {responses: none}
            - correct: Yes, once N-2 stores the commands
              explanation: Two of the three nodes store the commands, and that is a majority.
              outcome: {responses: [result x = 1, result y = 2], matchIndex: {N-1: {N-2: 3}}}
            - incorrect: Yes, the leader needs no follower
              explanation: A leader cannot commit on its own. If N-2 were also unreachable, the client would have to wait.
              outcome: {responses: [result x = 1, result y = 2], matchIndex: {N-1: {N-2: 1}}}
      - drain
      - expect:
          responses: [result x = 1, result y = 2]
          log: {N-2: [1, 1, 1], N-3: [1]}
  - title: N-3 reconnects
    stage: cluster
    text: |
      N-1 and N-2 have committed both commands without N-3. Now N-3 is connected again, but its log still has only one
      entry.
    tests: [nextIndex, matchIndex]
    steps:
      - rejoin: N-3
      - question:
          prompt: How will N-3 get the two commands?
          checkAfter: 2
          choices:
            - incorrect: It notices the gap and requests them
              explanation: N-3 cannot tell that anything is missing. Its log has no gap; it is just shorter than the leader's.
              outcome: {notes: {N-3: prev-missing}}
            - incorrect: The client sends them again
              explanation: The client already has its responses, so it has no reason to retry.
              outcome: {notes: {N-1: appended}}
            - correct: They come with the next heartbeat
              explanation: The leader sends AppendEntries at regular intervals and includes any entries that the follower is missing.
              outcome: {notes: {N-1: heartbeat}, log: {N-3: [1, 1 set x 1, 1 set y 2]}}
      - heartbeat: N-1
      - expect: {matchIndex: {N-1: {N-2: 3, N-3: 1}}}
      - deliver: {from: N-1, to: N-3}
      - expect:
          log: {N-3: [1 no-op, 1 set x 1, 1 set y 2]}
  - title: How the leader knew
    stage: diagram
    text: |
      For each follower, the leader records *matchIndex*, the last index at which their logs are known to match. It was
      3 for N-2 and 1 for N-3. So the last message to N-2 was empty, while the one to N-3 carried two entries.
    steps:
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 1 set y 2]
          stateMachine: {all: {x: 1, y: 2}}
  - title: A new leader has to guess
    stage: cluster
    text: |
      N-3 is disconnected again and misses `set z 3`. Then it reconnects, N-1 crashes and N-2 is elected. A new leader
      knows nothing about the other logs, so it assumes that they match its own. It sets *nextIndex*, the next entry to
      send, to 5.
    tests: [consistency check]
    steps:
      - isolate: N-3
      - request: {node: N-1, command: set z 3}
      - drain
      - rejoin: N-3
      - crash: N-1
      - timeout: N-2
      - drain: {until: {elected: N-2}}
      - expect:
          leaders: N-2
          log: {N-2: [1, 1, 1, 1, 2], N-3: [1, 1, 1]}
  - title: The guess is wrong
    stage: cluster
    text: |
      N-2 has sent N-3 only entry 5, its new no-op. The message says that this entry follows entry 4. But N-3's log ends
      at index 3.
    tests: [retry]
    steps:
      - question:
          prompt: What will N-3 do with entry 5?
          choices:
            - incorrect: Store it at index 5 and leave a gap
              explanation: A Raft log never has gaps, because entries must be applied in order.
              outcome: {notes: {N-3: stored}}
            - correct: Reject it and store nothing
              explanation: A follower accepts an entry only if it has the entry before it. This is the *consistency check*.
              outcome: {log: {N-3: [1, 1, 1]}, notes: {N-3: prev-missing}}
            - incorrect: Store it at index 4
              explanation: Then N-2 and N-3 would have different entries at index 4. An entry has the same index on every node.
              outcome: {log: {N-3: [1, 1, 1, 2]}}
      - deliver: {from: N-2, to: N-3, type: AppendEntries}
      - expect: {log: {N-3: [1, 1, 1]}}
  - title: The leader backs up and retries
    stage: diagram
    text: |
      N-3's rejection reaches N-2, which decrements nextIndex and tries again with the entries that follow entry 3. N-3
      has entry 3, so it accepts them. The repair took one extra round trip.
    steps:
      - drain
      - expect:
          log: {N-2: [1, 1, 1, 1, 2], N-3: [1, 1, 1, 1, 2]}
          violations: none
