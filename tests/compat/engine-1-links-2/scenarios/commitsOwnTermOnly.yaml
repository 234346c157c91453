title: Figure 8, the wrong way
about: |
  A leader counts copies only of entries of its own term (§5.4.2). An entry of an earlier term can be on a
  majority and still be overwritten, as Figure 8 of the paper shows. This leader commits it.
tags: [bug, replication, figure-8]
profile: paper
nodes: 5
rules: { commitsOwnTermOnly: false }
sections:
  - title: '(a) An entry on two servers'
    prose: |
      N-1 leads term 1. A client's command becomes entry 2, which reaches N-2 and nobody else.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - deliver: { from: N-1, to: N-2, type: AppendEntries }
      - expect: { violations: none }
  - title: '(b) Another entry 2'
    prose: |
      N-5 is elected in term 2 by N-3 and N-4, and has an entry 2 of its own. N-1 hears of term 2 and steps down.
    uses: [leader election]
    steps:
      - timeout: N-5
      - deliver: { from: N-5, to: N-1, type: RequestVote }
      - deliver: { from: N-5, to: N-3, type: RequestVote }
      - deliver: { from: N-5, to: N-4, type: RequestVote }
      - deliver: { from: N-3, to: N-5, type: RequestVoteReply }
      - deliver: { from: N-4, to: N-5, type: RequestVoteReply }
      - expect: { violations: none }
  - title: '(c) The old entry on a majority'
    prose: |
      N-1 is elected in term 3. N-3 and N-4 lack entry 2, so N-1 steps back and sends it to them. Now N-1, N-3 and N-4
      store the entry 2 of term 1, three of five. The right thing is to wait for an entry of term 3.
    tests: [commit rule]
    steps:
      - timeout: N-1
      - deliver: { from: N-1, to: N-5, type: RequestVote }
      - deliver: { from: N-1, to: N-3, type: RequestVote }
      - deliver: { from: N-1, to: N-4, type: RequestVote }
      - deliver: { from: N-3, to: N-1, type: RequestVoteReply }
      - deliver: { from: N-4, to: N-1, type: RequestVoteReply }
      - deliver: { from: N-1, to: N-3, type: AppendEntries, term: 3 }
      - deliver: { from: N-3, to: N-1, type: AppendEntriesReply, term: 3 }
      - deliver: { from: N-1, to: N-3, type: AppendEntries, term: 3 }
      - deliver: { from: N-3, to: N-1, type: AppendEntriesReply, term: 3 }
      - deliver: { from: N-1, to: N-4, type: AppendEntries, term: 3 }
      - deliver: { from: N-4, to: N-1, type: AppendEntriesReply, term: 3 }
      - deliver: { from: N-1, to: N-4, type: AppendEntries, term: 3 }
      - deliver: { from: N-4, to: N-1, type: AppendEntriesReply, term: 3 }
      - expect: { violations: none }
  - title: '(d) Overwritten'
    prose: |
      N-5 is elected again, in term 4: its last entry is of term 2, later than the term 1 of N-3 and N-4. It will
      replace the committed entry by its own.
    steps:
      - timeout: N-5
      - deliver: { from: N-5, to: N-3, type: RequestVote, term: 4 }
      - deliver: { from: N-5, to: N-4, type: RequestVote, term: 4 }
      - deliver: { from: N-3, to: N-5, type: RequestVoteReply, term: 4 }
      - deliver: { from: N-4, to: N-5, type: RequestVoteReply, term: 4 }
      - expect: { violations: [Leader Completeness] }
