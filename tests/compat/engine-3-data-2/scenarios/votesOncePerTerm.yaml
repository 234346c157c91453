# yaml-language-server: $schema=../schema.json
title: A server that votes twice
about: |
  A server has one vote in each term, first come, first served (§5.2). Here it says yes to
  everyone who asks. Two candidates, one voter, and a term with two leaders.
tags: [bug, election]
profile: paper
rules: {votesOncePerTerm: false}
sections:
  - title: Two candidates
    prose: |
      N-1 and N-2 time out together. Both enter term 1 and vote for themselves, so N-3 has to decide.
    uses: [leader election]
    steps:
      - timeout: N-1
      - timeout: N-2
      - expect: {violations: none}
  - title: Two yeses
    prose: |
      N-1 asks first and wins. When N-2 asks in the same term, N-3 has forgotten that its vote is
      given, and says yes once more. *Any two majorities share a server* is what makes
      elections safe, and the server they share must not say yes to both.
    tests: [one vote for each term]
    steps:
      - deliver: {from: N-1, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
      - expect: {violations: none, leaders: N-1}
      - deliver: {from: N-2, to: N-3, type: RequestVote}
      - deliver: {from: N-3, to: N-2, type: RequestVoteReply}
      - expect: {violations: [Election Safety]}
