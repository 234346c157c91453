# yaml-language-server: $schema=../schema.json
title: Accepting AppendEntries from a stale leader
summary: A follower obeys a deposed leader.
description: |
  A deposed leader may not know that it has been replaced, and its messages can arrive at any time. A follower must
  reject AppendEntries from an earlier term (§5.1). Here it accepts them.
tags: [bug, replication]
profile: paper
rules: {rejectsStaleLeaders: false}
sections:
  - title: A message is delayed
    text: |
      N-1, the leader of term 1, sends a client's command to its followers, but the messages are delayed.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - expect: {violations: none}
  - title: A new leader commits an entry
    text: |
      N-2 is elected in term 2 with N-3's vote. It appends its no-op at index 2 and commits it once N-3 has stored
      it.
    uses: [leader election, log replication]
    steps:
      - timeout: N-2
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - deliver: {from: N-2, to: N-3, type: AppendEntries}
      - deliver: {from: N-3, to: N-2, type: AppendEntriesReply}
      - expect: {commit: {N-2: 2}}
  - title: The stale message overwrites the entry
    text: |
      The message from term 1 finally reaches N-3, which replaces the committed entry with it. N-3 then starts an
      election and wins with N-1's vote, so the leader of term 3 lacks the entry committed in term 2.
    tests: [rejecting a stale leader]
    steps:
      - deliver: {from: N-1, to: N-3, type: AppendEntries}
      - timeout: N-3
      - deliver: {from: N-3, to: N-1, type: RequestVote}
      - deliver: {from: N-1, to: N-3, type: RequestVoteReply}
      - expect: {leaders: [N-2, N-3], violations: [Leader Completeness]}
