# yaml-language-server: $schema=../schema.json
title: Skipping the AppendEntries consistency check
summary: A follower appends to the wrong log.
description: |
  AppendEntries identifies the entry that precedes the new ones, and a follower that lacks that entry rejects the
  request (§5.3). By induction, this check guarantees the Log Matching property. Here the follower accepts every
  request.
tags: [bug, replication]
profile: paper
rules: {checksPrevLog: false, pipelining: true}
sections:
  - title: N-3 misses an entry
    text: |
      N-1 is elected, but N-3 is cut off before the first entry reaches it.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - isolate: N-3
      - drain
      - expect: {violations: none}
  - title: A new leader sends later entries
    text: |
      N-2, the leader of term 2, sends entry 2 and then entry 3. N-3's log is empty, but it skips the check and
      stores them at indexes 1 and 2. Now N-2 and N-3 both have an entry from term 2 at index 2, with different
      entries before it.
    tests: [consistency check]
    steps:
      - crash: N-1
      - rejoin: N-3
      - timeout: N-2
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - request: {node: N-2, command: set x 1}
      - deliver: {from: N-2, to: N-3, type: AppendEntries}
      - expect: {violations: none}
      - deliver: {from: N-2, to: N-3, type: AppendEntries}
      - expect: {violations: [Log Matching]}
