# yaml-language-server: $schema=../schema.json
title: Counting acknowledgments from an earlier term
summary: A late reply counts as a replica.
description: |
  A node can be leader, step down and be elected again. An acknowledgment from its earlier term may arrive during
  the later one. That reply may refer to entries that have since been overwritten, so it must not be counted.
tags: [bug, replication]
profile: paper
nodes: 5
rules: {countsCurrentAcksOnly: false}
sections:
  - title: An acknowledgment is delayed
    text: |
      N-1 is the leader of term 1, and its entries 1 and 2 reach only N-5. N-5 acknowledges entry 2, but the reply
      is delayed.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - deliver: {from: N-1, to: N-5, type: AppendEntries}
      - deliver: {from: N-5, to: N-1, type: AppendEntriesReply}
      - request: {node: N-1, command: set x 1}
      - deliver: {from: N-1, to: N-5, type: AppendEntries}
      - expect: {violations: none}
  - title: Another leader overwrites the entries
    text: |
      N-2 is elected in term 2. N-1 hears from it and replaces entries 1 and 2 with N-2's entry.
    uses: [leader election, conflicting entries]
    steps:
      - timeout: N-2
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-2, to: N-4, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - deliver: {from: N-4, to: N-2, type: RequestVoteReply}
      - deliver: {from: N-2, to: N-1, type: AppendEntries}
      - expect: {violations: none}
  - title: The old acknowledgment is counted
    text: |
      N-1 is elected in term 3 and appends a new entry 2, which N-2 stores. N-5's old acknowledgment of entry 2 also
      arrives, although it refers to the entry from term 1. N-1 counts itself, N-2 and N-5, and commits.
    tests: [stale acknowledgments are ignored]
    steps:
      - timeout: N-1
      - deliver: {from: N-1, to: N-3, type: RequestVote, term: 3}
      - deliver: {from: N-1, to: N-5, type: RequestVote, term: 3}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply, term: 3}
      - deliver: {from: N-5, to: N-1, type: RequestVoteReply, term: 3}
      - deliver: {from: N-5, to: N-1, type: AppendEntriesReply}
      - deliver: {from: N-1, to: N-2, type: AppendEntries, term: 3}
      - deliver: {from: N-2, to: N-1, type: AppendEntriesReply}
      - expect: {violations: none}
  - title: The next leader lacks the entry
    text: |
      N-3, N-4 and N-5 never received the new entry 2. They form a majority and elect N-5.
    steps:
      - timeout: N-5
      - deliver: {from: N-5, to: N-3, type: RequestVote}
      - deliver: {from: N-5, to: N-4, type: RequestVote}
      - deliver: {from: N-3, to: N-5, type: RequestVoteReply}
      - deliver: {from: N-4, to: N-5, type: RequestVoteReply}
      - expect: {violations: [Leader Completeness]}
