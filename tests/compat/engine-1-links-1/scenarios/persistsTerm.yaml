title: Back to term 0
about: |
  currentTerm is on disk before a message is answered (Figure 2). A server that forgets it in a crash goes back
  in time, and takes part again in a term that it has left behind.
tags: [bug, crash]
profile: paper
rules: { persistsTerm: false }
sections:
  - title: A vote in term 1
    prose: |
      N-1 and N-2 campaign in term 1. N-3 votes for N-1, which wins.
    uses: [leader election]
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: { from: N-1, to: N-3, type: RequestVote }
      - deliver: { from: N-3, to: N-1, type: RequestVoteReply }
      - expect: { violations: none, leaders: N-1 }
  - title: Term 1 once more
    prose: |
      N-3 crashes and is back in term 0. The request of N-2 arrives and brings it into term 1, as it thinks for the first time. A new term
      means a new vote.
    tests: [persistent currentTerm]
    steps:
      - crash: N-3
      - expect: { violations: [Terms Never Go Back] }
      - restart: N-3
      - deliver: { from: N-2, to: N-3, type: RequestVote }
      - deliver: { from: N-3, to: N-2, type: RequestVoteReply }
      - expect: { violations: [Terms Never Go Back, Election Safety] }
