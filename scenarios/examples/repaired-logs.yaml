# yaml-language-server: $schema=../schema.json
title: Repairing six inconsistent logs (Figure 7)
summary: One leader repairs six followers.
description: |
  Figure 7 of the Raft paper shows a new leader and six followers whose logs differ from the leader's in every
  possible way: they have missing entries, extra entries or both.

  This scenario builds the seven logs term by term, through crashes and partitions. The leader then repairs all of
  them using only the AppendEntries consistency check (§5.3).

  N-1 is the leader in the figure, and N-2 to N-7 are followers (a) to (f). The first entry of each term is the new
  leader's no-op.
tags: [replication, figures]
nodes: 7
sections:
  - title: "Term 1: all logs are identical"
    text: |
      N-7 is the leader and replicates two commands to every node.
    uses: [log replication]
    steps:
      - timeout: N-7
      - drain
      - request: {node: N-7, command: add x 1}
      - drain
      - request: {node: N-7, command: add x 1}
      - drain
      - expect:
          leaders: N-7
          log: [1, 1, 1]
  - title: "Terms 2 and 3: follower (f)"
    text: |
      Twice, N-7 crashes, restarts and is reelected. Each time, it is cut off right after the election and cannot
      replicate what it appends. Its log grows to eleven entries, eight of which no other node has.
    steps:
      - crash: N-7
      - restart: N-7
      - timeout: N-7
      - drain: {until: {elected: N-7}}
      - isolate: N-7
      - request: {node: N-7, command: add x 2}
      - request: {node: N-7, command: add x 2}
      - crash: N-7
      - restart: N-7
      - rejoin: N-7
      - timeout: N-7
      - drain: {until: {elected: N-7}}
      - isolate: N-7
      - request: {node: N-7, command: add x 3}
      - request: {node: N-7, command: add x 3}
      - request: {node: N-7, command: add x 3}
      - request: {node: N-7, command: add x 3}
      - expect:
          log: {N-7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], N-1: [1, 1, 1]}
  - title: "Term 4: followers (b) and (e)"
    text: |
      N-6 is elected, and its no-op reaches every node except N-7. Then N-3 is cut off. The next command reaches
      N-1, N-2, N-4 and N-5 and is committed. Finally, N-6 is cut off too and appends two commands that it cannot
      replicate.
    steps:
      - timeout: N-6
      - drain
      - partition: [N-1, N-2, N-4, N-5, N-6]
      - request: {node: N-6, command: add x 4}
      - drain
      - partition: [N-1, N-2, N-4, N-5]
      - request: {node: N-6, command: add x 4}
      - request: {node: N-6, command: add x 4}
      - expect:
          log:
            N-1: [1, 1, 1, 4, 4]
            N-3: [1, 1, 1, 4]
            N-6: [1, 1, 1, 4, 4, 4, 4]
          commit: {N-6: 5}
  - title: "Terms 5 and 6: followers (a) and (c)"
    text: |
      The four remaining nodes are still a majority of seven. N-2 is the leader in term 5 and N-4 in term 6. The
      third entry of term 6 does not reach N-2, and the fourth exists only on N-4.
    steps:
      - timeout: N-2
      - drain
      - request: {node: N-2, command: add x 5}
      - drain
      - timeout: N-4
      - drain
      - request: {node: N-4, command: add x 6}
      - drain
      - partition: [N-1, N-4, N-5]
      - request: {node: N-4, command: add x 6}
      - drain
      - partition: [N-1, N-5]
      - request: {node: N-4, command: add x 6}
      - expect:
          log:
            N-1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
            N-2: [1, 1, 1, 4, 4, 5, 5, 6, 6]
            N-4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]
          commit: {N-4: 9}
  - title: "Term 7: follower (d)"
    text: |
      N-5 is elected with the votes of N-1, N-2 and N-3. It is immediately cut off, with two entries that no other
      node has.
    steps:
      - partition: [N-1, N-2, N-3, N-5]
      - timeout: N-5
      - drain: {until: {elected: N-5}}
      - isolate: N-5
      - request: {node: N-5, command: add x 7}
      - expect:
          log: {N-5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]}
  - title: The logs match Figure 7
    text: |
      The partition heals, and N-1 starts an election. N-4 and N-5 reject it because their logs are more up to date
      (§5.4.1), but the other votes are enough. The logs now match the figure, except that N-1 has appended its
      no-op for term 8.
    tests: [election restriction]
    steps:
      - heal
      - expect:
          log:
            N-1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
            N-2: [1, 1, 1, 4, 4, 5, 5, 6, 6]
            N-3: [1, 1, 1, 4]
            N-4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]
            N-5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]
            N-6: [1, 1, 1, 4, 4, 4, 4]
            N-7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]
      - timeout: N-1
      - drain: {until: {elected: N-1}}
      - expect:
          term: {N-1: 8}
          log: {N-1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]}
          nextIndex: {N-1: {N-2: 11, N-3: 11, N-7: 11}}
  - title: The leader repairs the logs
    text: |
      The leader sends each follower its newest entry, along with the index and term of the preceding one. If the
      follower's log does not match there, it rejects the request and the leader backs up one entry. Once the logs
      match, the follower deletes any conflicting entries and appends the leader's. For follower (f), the leader has
      to back up seven entries.
    tests: [consistency check, log repair]
    steps:
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]
          matchIndex: {N-1: {N-2: 11, N-3: 11, N-4: 11, N-5: 11, N-6: 11, N-7: 11}}
          commit: 11
          violations: none
