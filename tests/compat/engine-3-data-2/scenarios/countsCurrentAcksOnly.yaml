# yaml-language-server: $schema=../schema.json
title: An acknowledgement from a former life
about: |
  A server can lead, lose its office and lead again. An acknowledgement of its first term may arrive in its
  second one. It speaks of a log that no longer is, and must not be counted.
tags: [bug, log]
profile: paper
nodes: 5
rules: {countsCurrentAcksOnly: false}
sections:
  - title: An acknowledgement is late
    prose: |
      N-1 leads term 1 and sends entries 2 and 3 to N-5 alone. N-5 acknowledges entry 3, and the answer is slow.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: {node: N-1, command: set x 1}
      - deliver: {from: N-1, to: N-5, type: AppendEntries}
      - deliver: {from: N-5, to: N-1, type: AppendEntriesReply}
      - ask: {node: N-1, command: set x 2}
      - deliver: {from: N-1, to: N-5, type: AppendEntries}
      - expect: {violations: none}
  - title: Another leader in between
    prose: |
      N-2 leads term 2. N-1 hears from it and replaces entries 2 and 3 by the one of N-2.
    uses: [leader election, conflicting entries]
    steps:
      - timeout: N-2
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-2, to: N-4, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - deliver: {from: N-4, to: N-2, type: RequestVoteReply}
      - deliver: {from: N-2, to: N-1, type: AppendEntries}
      - expect: {violations: none}
  - title: In office again
    prose: |
      N-1 leads term 3 and has a new entry 3. N-2 stores it. The old reply of N-5 arrives: *entry 3 stored*. N-5 meant the
      entry of term 1. With N-1, N-2 and the answer that makes three of five, and N-1 commits.
    tests: [acknowledgements count in their own term]
    steps:
      - timeout: N-1
      - deliver: {from: N-1, to: N-3, type: RequestVote, term: 3}
      - deliver: {from: N-1, to: N-5, type: RequestVote, term: 3}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
      - deliver: {from: N-5, to: N-1, type: RequestVoteReply}
      - deliver: {from: N-5, to: N-1, type: AppendEntriesReply}
      - deliver: {from: N-1, to: N-2, type: AppendEntries, term: 3}
      - deliver: {from: N-2, to: N-1, type: AppendEntriesReply}
      - expect: {violations: none}
  - title: The three others
    prose: |
      N-3, N-4 and N-5 have never seen the new entry 3. They are a majority and elect N-5.
    steps:
      - timeout: N-5
      - deliver: {from: N-5, to: N-3, type: RequestVote}
      - deliver: {from: N-5, to: N-4, type: RequestVote}
      - deliver: {from: N-3, to: N-5, type: RequestVoteReply}
      - deliver: {from: N-4, to: N-5, type: RequestVoteReply}
      - expect: {violations: [Leader Completeness]}
