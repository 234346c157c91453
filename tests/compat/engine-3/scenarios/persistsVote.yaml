title: A vote that is forgotten
about: |
  votedFor is on disk before a vote is sent (Figure 2). A server that forgets its vote in a crash gives it again
  in the same term.
tags: [bug, crash]
profile: paper
rules: { persistsVote: false }
sections:
  - title: The first vote
    prose: |
      N-1 and N-2 campaign in term 1. N-3 votes for N-1, which wins.
    uses: [leader election]
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: { from: N-1, to: N-3, type: RequestVote }
      - deliver: { from: N-3, to: N-1, type: RequestVoteReply }
      - expect: { violations: none, leaders: N-1 }
  - title: The second vote
    prose: |
      N-3 crashes and restarts. It still knows that this is term 1, but not that it has voted. N-2 gets its vote too.
    tests: [persistent votedFor]
    steps:
      - crash: N-3
      - restart: N-3
      - deliver: { from: N-2, to: N-3, type: RequestVote }
      - deliver: { from: N-3, to: N-2, type: RequestVoteReply }
      - expect: { violations: [Election Safety] }
