title: A log that is forgotten
about: |
  Entries are on disk before they are acknowledged (Figure 2). A follower that loses them in a crash has promised a
  copy that no longer exists, and the leader has counted it.
tags: [bug, crash]
profile: paper
rules: { persistsLog: false }
sections:
  - title: Two copies are a majority
    prose: |
      N-1 leads term 1. N-2 stores its first entry and says so, and N-1 commits it.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain: { until: elected }
      - deliver: { from: N-1, to: N-2, type: AppendEntries }
      - deliver: { from: N-2, to: N-1, type: AppendEntriesReply }
      - expect: { violations: none, commit: { N-1: 1 } }
  - title: One copy is lost
    prose: |
      N-2 crashes and comes back with an empty log, as empty as that of N-3, which votes for it.
    tests: [persistent log]
    steps:
      - crash: N-2
      - restart: N-2
      - timeout: N-2
      - deliver: { from: N-2, to: N-3, type: RequestVote }
      - deliver: { from: N-3, to: N-2, type: RequestVoteReply }
      - expect: { violations: [Leader Completeness] }
