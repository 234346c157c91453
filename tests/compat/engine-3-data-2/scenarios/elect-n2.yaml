# yaml-language-server: $schema=../schema.json
title: Elect N-2
about: |
  A cluster that has just started has no leader, and without one it takes no commands. Make N-2 the leader.
tags: [challenge, election]
sections:
  - title: Nobody leads
    prose: |
      Three nodes have just started. All of them are followers: each waits to hear from a leader, and there is none.
      From here on it is your turn.
    steps:
      - expect:
          leaders: none
          term: 0
          waiting: 0
challenge:
  grade: 1
  goal: N-2 is the leader.
  parts:
    - words: N-2 leads
      expect: {roles: {N-2: leader}}
  may: {timeout: any, deliver: any}
  stars: [3, 5, 8]
  hints:
    - A follower waits for a leader only so long. Then its election timer runs out, and it stands for election.
    - A candidate needs the votes of a majority. Of three nodes that is two, and it has voted for itself.
    - A vote counts once the candidate has read it.
  solved: |
    N-2 entered a new term, voted for itself and got one more vote. Two of three are a majority. It did not have to
    wait for the third node: that one could change nothing any more.
  solution:
    - timeout: N-2
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-1, to: N-2}
  wrong:
    - timeout: N-2
    - deliver: {from: N-2, to: N-1}
    - deliver: {from: N-2, to: N-3}
