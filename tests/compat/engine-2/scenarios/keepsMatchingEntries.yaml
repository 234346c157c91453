title: A late copy cuts the log
about: |
  A follower deletes only what conflicts. If it has the entries of a message already, what follows them
  stays (Figure 2, AppendEntries, 3 and 4: *if*). Here it cuts its log at the end of every message, and the network
  repeats one.
tags: [bug, replication]
profile: paper
rules: { keepsMatchingEntries: false }
sections:
  - title: A message is repeated
    prose: |
      N-1 leads term 1. The network makes a copy of the message that brings entry 2 to N-3. The first one arrives.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - duplicate: { from: N-1, to: N-3, type: AppendEntries }
      - deliver: { from: N-1, to: N-3, type: AppendEntries }
      - deliver: { from: N-3, to: N-1, type: AppendEntriesReply }
      - expect: { violations: none }
  - title: Another entry is committed
    prose: |
      Entry 3 overtakes the copy. N-3 stores it, says so, and with N-1 and N-3 it is on a majority: committed.
    uses: [log replication]
    steps:
      - ask: { node: N-1, command: set x 2 }
      - deliver: { from: N-1, to: N-3, type: AppendEntries, nth: 2 }
      - deliver: { from: N-3, to: N-1, type: AppendEntriesReply }
      - expect: { commit: { N-1: 3 } }
  - title: The copy arrives
    prose: |
      The copy says nothing new: entry 2. N-3 cuts its log there and loses entry 3, which it has acknowledged. N-2
      has less, so it votes for N-3.
    tests: [old messages do no harm]
    steps:
      - deliver: { from: N-1, to: N-3, type: AppendEntries }
      - expect: { violations: none }
      - timeout: N-3
      - deliver: { from: N-3, to: N-2, type: RequestVote }
      - deliver: { from: N-2, to: N-3, type: RequestVoteReply }
      - expect: { violations: [Leader Completeness] }
