# yaml-language-server: $schema=../schema.json
title: Committing old entries by counting replicas (Figure 8)
summary: A committed entry is overwritten.
description: |
  A leader may commit by counting replicas only for entries from its current term (§5.4.2). An entry from an earlier
  term can be stored on a majority and still be overwritten, as Figure 8 of the paper shows. This leader commits
  such an entry anyway.
tags: [bug, replication, figures]
profile: paper
nodes: 5
rules: {commitsOwnTermOnly: false}
sections:
  - title: (a) Two nodes store an entry
    text: |
      N-1 is the leader of term 1. It appends a client's command as entry 2, which reaches only N-2.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - expect: {violations: none}
  - title: (b) Another leader appends a different entry at index 2
    text: |
      N-5 is elected in term 2 with the votes of N-3 and N-4, and appends its own entry 2. N-1 sees term 2 and steps
      down.
    uses: [leader election]
    steps:
      - timeout: N-5
      - deliver: {from: N-5, to: N-1, type: RequestVote}
      - deliver: {from: N-5, to: N-3, type: RequestVote}
      - deliver: {from: N-5, to: N-4, type: RequestVote}
      - deliver: {from: N-3, to: N-5, type: RequestVoteReply}
      - deliver: {from: N-4, to: N-5, type: RequestVoteReply}
      - expect: {violations: none}
  - title: (c) The old entry reaches a majority
    text: |
      N-1 is elected in term 3. N-3 and N-4 lack entry 2, so N-1 backs up and sends it to them. A majority now
      stores the entry from term 1, and N-1 commits it. It should have waited for an entry from term 3.
    tests: [commit rule]
    steps:
      - timeout: N-1
      - deliver: {from: N-1, to: N-5, type: RequestVote}
      - deliver: {from: N-1, to: N-3, type: RequestVote}
      - deliver: {from: N-1, to: N-4, type: RequestVote}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
      - deliver: {from: N-4, to: N-1, type: RequestVoteReply}
      - deliver: {from: N-1, to: N-3, type: AppendEntries, term: 3}
      - deliver: {from: N-3, to: N-1, type: AppendEntriesReply, term: 3}
      - deliver: {from: N-1, to: N-3, type: AppendEntries, term: 3}
      - deliver: {from: N-3, to: N-1, type: AppendEntriesReply, term: 3}
      - deliver: {from: N-1, to: N-4, type: AppendEntries, term: 3}
      - deliver: {from: N-4, to: N-1, type: AppendEntriesReply, term: 3}
      - deliver: {from: N-1, to: N-4, type: AppendEntries, term: 3}
      - deliver: {from: N-4, to: N-1, type: AppendEntriesReply, term: 3}
      - expect: {violations: none}
  - title: (d) The new leader lacks the entry
    text: |
      N-5 is elected again in term 4, because its last entry is from term 2 while those of N-3 and N-4 are from
      term 1. It will overwrite the committed entry with its own.
    steps:
      - timeout: N-5
      - deliver: {from: N-5, to: N-3, type: RequestVote, term: 4}
      - deliver: {from: N-5, to: N-4, type: RequestVote, term: 4}
      - deliver: {from: N-3, to: N-5, type: RequestVoteReply, term: 4}
      - deliver: {from: N-4, to: N-5, type: RequestVoteReply, term: 4}
      - expect: {violations: [Leader Completeness]}
