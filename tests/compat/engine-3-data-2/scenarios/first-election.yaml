# yaml-language-server: $schema=schema.json
title: First election
about: |
  Three nodes start. None of them leads, and none knows of a leader. One of
  them loses patience first and asks the others for their votes.

  Watch three things: the **term**, a number that only grows; the **vote**,
  which a node gives once in a term; and the **majority**, two of three.
tags: [basics, election]
sections:
  - title: Everyone follows
    prose: |
      A node starts as a follower, in term 0, with an empty log. Followers only
      answer; they never speak first. As long as nobody's patience ends, nothing
      happens at all.
    steps:
      - expect:
          roles: follower
          term: 0
          leaders: none
          waiting: 0
  - title: N-1 stands for election
    prose: |
      The election timer of N-1 runs out. N-1 enters a new term, becomes a
      candidate, votes for itself and sends a vote request to both others
      (§5.2). The requests are on their way; nobody has read them yet.
    tests: [election timeout, candidate]
    steps:
      - timeout: N-1
      - expect:
          roles: {N-1: candidate, N-2: follower, N-3: follower}
          term: {N-1: 1, N-2: 0, N-3: 0}
          vote: {N-1: N-1}
          waiting: 2
      - question:
          words: N-1 has voted for itself. How many of the other two have to vote for it before it leads?
          choices:
            - wrong: "None: nobody else stands for election"
              why: Being the only candidate is not enough. A leader needs the votes of a majority, and N-1 has one of three.
            - right: "One"
              why: Two of three are a majority. Two majorities always share a node, which votes once in a term, so no second one can be elected in it.
            - wrong: "Both"
              why: A majority will do, and that is two of three. Else one node that is down would keep the others from ever electing anybody.
  - title: N-2 reads the request
    prose: |
      The term in the request is later than N-2's own, so N-2 enters it. It has
      not voted in that term, so it votes for N-1. Its reply is on the way.
    tests: [voting, majority]
    steps:
      - handle: N-2
      - expect:
          vote: {N-2: N-1}
          term: {N-2: 1}
      - question:
          words: Which message makes N-1 the leader when it arrives?
          message: {from: N-2, to: N-1}
          why: It carries the vote of N-2. With its own, N-1 then has two of three.
          wrong: That one only asks N-3 for its vote. It can arrive late or never, and N-1 leads all the same.
      - deliver: {from: N-2, to: N-1}
      - expect:
          leaders: N-1
          roles: {N-3: follower}
          term: {N-3: 0}
      - question:
          words: N-1 leads already. Only now N-3 reads the old request for its vote. What will it reply?
          choices:
            - wrong: "No: the election is over"
              why: N-3 cannot know that. It judges by what it has itself, and it has not voted in term 1.
            - right: "Yes: it has not voted in term 1"
              why: The vote comes late and decides nothing. It does no harm either, for nobody else can get it.
            - wrong: "Nothing, because nobody needs it"
              why: A node replies to every request for a vote. It does not know how many others have replied.
  - title: The leader makes itself known
    prose: |
      The new leader appends an entry of its own term, which holds no command,
      and sends it to everyone. The message says who leads, too. Once a majority
      stores an entry, it is *committed*: it can no longer be lost.
    uses: [log replication]
    steps:
      - drain
      - expect:
          vote: {N-3: N-1}
          follows: N-1
          log: [1 no-op]
      - question:
          words: All three nodes store the entry now. Which of them knows that it is committed?
          node: N-1
          why: Both followers have told the leader that they store the entry. So it can count, and nobody else can.
          wrong: It stores the entry, but it does not know who else does. It will hear of it from the leader, with the next message.
      - heartbeat: N-1
      - expect:
          commit: {N-1: 1, N-2: 0, N-3: 0}
      - drain
      - expect:
          commit: 1
          term: 1
          violations: none
