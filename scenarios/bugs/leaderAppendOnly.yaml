# yaml-language-server: $schema=../schema.json
title: Deleting entries from the leader's own log
summary: A new leader deletes its own entries.
description: |
  A leader only appends to its log and never overwrites or deletes entries (§5.3). This leader starts its term by
  deleting every entry that it does not know to be committed, although such an entry may be committed.
tags: [bug, replication]
profile: paper
nodes: 5
rules: {leaderAppendOnly: false}
sections:
  - title: N-2 stores an entry
    text: |
      N-1 is the leader of term 1. So far, N-2 is the only follower that has stored its first entry.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - expect: {violations: none}
  - title: N-2 becomes leader and deletes the entry
    text: |
      N-2 is elected in term 2. Its commitIndex is still 0, so it deletes entry 1 before appending its own.
    tests: [Leader Append-Only]
    steps:
      - timeout: N-2
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-2, to: N-4, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - expect: {violations: none}
      - deliver: {from: N-4, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Leader Append-Only]}
