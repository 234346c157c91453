# yaml-language-server: $schema=../schema.json
title: Setting matchIndex from the leader's current log
summary: A reply counts for too many entries.
description: |
  A successful reply proves that the follower has the entries of *one request*: prevLogIndex plus the entries that it
  carried (§5.3). This leader sets matchIndex to the end of its own log instead, which is a common mistake in course
  projects. The two values are equal until the log grows while a request is in flight.
tags: [bug, replication]
profile: paper
rules: {matchIndexFromRequest: false}
sections:
  - title: The log grows while a request is in flight
    text: |
      N-1 sends `set x 1` as entry 2. Before any reply arrives, it appends `set x 2` as entry 3, which it has not
      sent to any follower.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - request: {node: N-1, command: set x 2}
      - expect: {violations: none}
  - title: One reply commits two entries
    text: |
      N-2 acknowledges entry 2. N-1 sets matchIndex for N-2 to 3, commits an entry that no other node has, and tells
      the client that `x` is 2.
    tests: [matchIndex in acknowledgments]
    steps:
      - deliver: {from: N-2, to: N-1, type: AppendEntriesReply}
      - expect:
          commit: {N-1: 3}
          log: {N-2: [1, 1], N-3: [1]}
          deviations: {N-1: matchIndexFromRequest}
  - title: The next leader lacks the entry
    text: |
      N-1 crashes, and N-3 elects N-2. The new leader lacks the committed entry 3, so the write is lost.
    tests: [commit rule]
    steps:
      - crash: N-1
      - timeout: N-2
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Leader Completeness]}
