# yaml-language-server: $schema=../schema.json
title: Catching up a slow follower
description: |
  One of three nodes is disconnected for a while, and the others continue without it. When it reconnects, it needs
  every entry that it missed, in order.

  See how the leader uses heartbeats, matchIndex and nextIndex to bring the follower up to date.
tags: [basics, replication]
rules: {maxEntries: 10}
sections:
  - title: N-3 is disconnected
    text: |
      N-1 is the leader, and all three logs are identical. Then N-3 loses its connection. The client, unaware of
      this, sends two commands.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - request: {node: N-1, command: set x 1}
      - request: {node: N-1, command: set y 2}
      - expect: {log: {N-1: [1 no-op, 1 set x 1, 1 set y 2], N-3: [1 no-op]}}
      - question:
          prompt: N-3 is unreachable. Will the client get its responses?
          choices:
            - incorrect: No, the leader waits for N-3
              explanation: Then a single broken link would stop the whole cluster.
              outcome: {responses: none}
            - correct: Yes, N-1 and N-2 are enough
              explanation: Two of the three nodes will store the commands, and that is a majority.
              outcome: {responses: [result x = 1, result y = 2], matchIndex: {N-1: {N-2: 3}}}
            - incorrect: Yes, the leader does not need any follower
              explanation: A leader cannot commit on its own. If N-2 were also unreachable, the client would have to wait.
              outcome: {responses: [result x = 1, result y = 2], matchIndex: {N-1: {N-2: 1}}}
  - title: The majority continues
    text: |
      N-2 stores both commands, so the leader commits them and responds to the client. N-3's log still has only one
      entry.
    tests: [majority]
    steps:
      - drain
      - expect:
          responses: [result x = 1, result y = 2]
          log: {N-2: [1, 1, 1], N-3: [1]}
      - rejoin: N-3
      - question:
          prompt: N-3 is connected again. How will it get the two commands?
          checkAfter: 2
          choices:
            - incorrect: N-3 notices the gap and requests them
              explanation: N-3 cannot tell that anything is missing. Its log has no gap; it is just shorter than the leader's.
              outcome: {notes: {N-3: prev-missing}}
            - incorrect: The client sends them again
              explanation: The client already has its responses, so it has no reason to retry.
              outcome: {notes: {N-1: appended}}
            - correct: They arrive with the leader's next heartbeat
              explanation: The leader sends AppendEntries at regular intervals and includes any entries that the follower is missing.
              outcome: {notes: {N-1: heartbeat}, log: {N-3: [1, 1 set x 1, 1 set y 2]}}
  - title: N-3 catches up
    text: |
      For each follower, the leader records the last index at which their logs are known to match. This is the
      follower's *matchIndex*: 3 for N-2 and 1 for N-3. The heartbeat to N-2 is therefore empty, while the one to
      N-3 carries two entries.
    tests: [nextIndex, matchIndex]
    steps:
      - heartbeat: N-1
      - expect: {matchIndex: {N-1: {N-2: 3, N-3: 1}}}
      - deliver: {from: N-1, to: N-3}
      - expect:
          log: {N-3: [1 no-op, 1 set x 1, 1 set y 2]}
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 1 set y 2]
          stateMachine: {all: {x: 1, y: 2}}
  - title: A new leader guesses where each follower's log ends
    text: |
      N-3 is disconnected again and misses `set z 3`. Then it reconnects, N-1 crashes and N-2 is elected.

      A new leader knows nothing about the other logs, so it starts by assuming that they match its own. It sets
      *nextIndex*, the next entry to send, to 5 and sends N-3 only its new no-op. The message says that this entry
      follows entry 4.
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
      - question:
          prompt: N-3 does not have entry 4. What will it do with entry 5?
          choices:
            - incorrect: Store it at index 5 and leave a gap
              explanation: A Raft log never has gaps, because entries must be applied in order.
              outcome: {notes: {N-3: stored}}
            - correct: Reject it
              explanation: A follower accepts an entry only if it has the entry before it. This consistency check ensures that its log matches the leader's up to the new entry.
              outcome: {log: {N-3: [1, 1, 1]}, notes: {N-3: prev-missing}}
            - incorrect: Store it at index 4
              explanation: Then N-2 and N-3 would have different entries at index 4. An entry has the same index on every node.
              outcome: {log: {N-3: [1, 1, 1, 2]}}
  - title: The leader backs up and retries
    text: |
      N-3 rejects the message, so N-2 decrements nextIndex and retries with the entries that follow entry 3. N-3 has
      entry 3, so it accepts them.
    tests: [retry]
    steps:
      - deliver: {from: N-2, to: N-3, type: AppendEntries}
      - expect: {log: {N-3: [1, 1, 1]}}
      - drain
      - expect:
          log: {N-2: [1, 1, 1, 1, 2], N-3: [1, 1, 1, 1, 2]}
          violations: none
