title: A leader that does not read its replies
about: |
  A higher term counts wherever it is read, in a reply too (§5.1). A leader that looks only at whether its
  entries were accepted never learns that it was deposed.
tags: [bug, terms]
profile: paper
rules: { heedsTermsInReplies: false }
sections:
  - title: Deposed while it was away
    prose: |
      N-1 leads term 1 and is cut off. N-2 is elected in term 2.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - timeout: N-2
      - drain
      - rejoin: N-1
      - expect: { leaders: [N-1, N-2] }
  - title: Told twice, and deaf
    prose: |
      N-1 sends its heartbeats, and both others reject them: they are in term 2. N-1 goes on as the leader of
      term 1, and whoever asks it for something waits in vain.
    tests: [terms in replies]
    steps:
      - heartbeat: N-1
      - drain
      - expect: { leaders: [N-1, N-2], term: { N-1: 1 }, violations: none }
