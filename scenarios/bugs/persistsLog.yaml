# yaml-language-server: $schema=../schema.json
title: Not persisting the log
summary: A restart erases a replica.
description: |
  A follower must write entries to disk before it acknowledges them (Figure 2). If it loses them in a crash, the
  leader has counted a replica that no longer exists.
tags: [bug, crash]
profile: paper
rules: {persistsLog: false}
sections:
  - title: Two replicas are a majority
    text: |
      N-1 is the leader of term 1. N-2 stores and acknowledges the first entry, and N-1 commits it.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - deliver: {from: N-1, to: N-2, type: AppendEntries}
      - deliver: {from: N-2, to: N-1, type: AppendEntriesReply}
      - expect: {violations: none, commit: {N-1: 1}}
  - title: One replica is lost
    text: |
      N-2 crashes and restarts with an empty log. N-3's log is empty too, so it votes for N-2.
    tests: [persistent log]
    steps:
      - crash: N-2
      - restart: N-2
      - timeout: N-2
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Leader Completeness]}
