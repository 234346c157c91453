# yaml-language-server: $schema=../schema.json
title: Counting votes from an earlier term
summary: A late vote decides a new election.
description: |
  A vote is valid for only one term. A candidate that has moved on to the next term must discard late votes from the
  previous one (§5.2).
tags: [bug, election]
profile: paper
rules: {countsCurrentVotesOnly: false}
sections:
  - title: A vote is delayed
    text: |
      N-3 starts an election in term 1, and N-1 votes for it. Before the reply arrives, N-3 times out and starts
      another election in term 2.
    uses: [leader election]
    steps:
      - timeout: N-3
      - deliver: {from: N-3, to: N-1, type: RequestVote}
      - timeout: N-3
      - expect: {violations: none}
  - title: The old vote elects a second leader
    text: |
      N-1 also starts an election in term 2 and wins with N-2's vote. Then the old vote reaches N-3, which counts it
      for term 2 and becomes a second leader of that term.
    tests: [stale votes are ignored]
    steps:
      - timeout: N-1
      - deliver: {from: N-1, to: N-2, type: RequestVote}
      - deliver: {from: N-2, to: N-1, type: RequestVoteReply}
      - expect: {violations: none, leaders: N-1}
      - deliver: {from: N-1, to: N-3, type: RequestVoteReply}
      - expect: {violations: [Election Safety]}
