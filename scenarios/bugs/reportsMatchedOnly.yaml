# yaml-language-server: $schema=../schema.json
title: Reporting unverified entries as matched
summary: A follower vouches for stale entries.
description: |
  A follower that accepts AppendEntries reports how far its log is *known to match*: prevLogIndex plus the entries
  in the request (§5.3). This follower reports the end of its log instead, so the leader's matchIndex counts entries
  left over from another leader.
tags: [bug, replication]
profile: paper
rules: {reportsMatchedOnly: false, pipelining: true}
sections:
  - title: An uncommitted entry remains in a log
    text: |
      All three nodes have entry 1. Then N-1, the leader of term 1, is cut off and appends an entry at index 2 that
      it never replicates.
    uses: [leader election, network partition]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - request: {node: N-1, command: set x 1}
      - expect: {violations: none}
  - title: N-1 acknowledges the wrong entry
    text: |
      N-2 is elected in term 2, and its entry 2 has not reached any follower when N-1 reconnects. N-1 rejects entry
      3, so N-2 backs up and sends entry 1, which matches. N-1 reports a match through index 2, and N-2 commits an
      entry that only it has.
    uses: [leader election]
    tests: [matchIndex in acknowledgments]
    steps:
      - timeout: N-2
      - drain: {until: elected}
      - rejoin: N-1
      - request: {node: N-2, command: set x 2}
      - deliver: {from: N-2, to: N-1, type: AppendEntries}
      - deliver: {from: N-1, to: N-2, type: AppendEntriesReply}
      - deliver: {from: N-2, to: N-1, type: AppendEntries}
      - deliver: {from: N-1, to: N-2, type: AppendEntriesReply}
      - expect: {violations: none}
  - title: The next leader lacks the entry
    text: |
      N-1 starts an election in term 3. Its log is longer than N-3's, so N-3 votes for it. The new leader lacks the
      committed entry.
    tests: [commit rule]
    steps:
      - timeout: N-1
      - deliver: {from: N-1, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
      - expect: {violations: [Leader Completeness]}
