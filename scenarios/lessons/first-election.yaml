# yaml-language-server: $schema=../schema.json
title: Leader election
description: |
  Three nodes start without a leader. The first node to reach its election timeout becomes a candidate and sends
  RequestVote messages to the others.

  Watch three things: the **term**, a number that only increases; the **vote**, which each node grants at most once
  per term; and the **majority**, or quorum, which is two of the three nodes.
tags: [basics, election]
sections:
  - title: All nodes start as followers
    text: |
      Each node starts as a follower in term 0, with an empty log. Followers are passive: they respond to requests
      but never send their own. Nothing happens until a node reaches its *election timeout*, the longest it will
      wait to hear from a leader.
    steps:
      - expect:
          roles: follower
          term: 0
          leaders: none
          pending: 0
  - title: N-1 becomes a candidate
    text: |
      N-1's election timer expires. N-1 increments its term, becomes a candidate, votes for itself and sends a
      RequestVote message to the other two nodes (§5.2). Both requests are still in flight.
    tests: [election timeout, candidate]
    steps:
      - timeout: N-1
      - expect:
          roles: {N-1: candidate, N-2: follower, N-3: follower}
          term: {N-1: 1, N-2: 0, N-3: 0}
          vote: {N-1: N-1}
          pending: 2
      - question:
          prompt: N-1 has voted for itself. How many more votes does it need to become leader?
          checkAfter: 2
          choices:
            - incorrect: None, because there is no other candidate
              explanation: Being the only candidate is not enough. A candidate needs votes from a majority, and N-1 has only one vote out of three.
              outcome: {always: {leaders: N-1}}
            - correct: One
              explanation: Two of three is a majority. Any two majorities share a node, and that node votes only once per term, so a term cannot have two leaders.
              outcome: {elected: N-1, vote: {N-2: N-1, N-3: none}}
            - incorrect: Two
              explanation: A majority is enough, and that is two of three. If every vote were required, a single failed node would block every election.
              outcome: {leaders: none}
  - title: N-2 grants its vote
    text: |
      The request carries a higher term than N-2's, so N-2 moves to that term. It has not yet voted in term 1, so it
      grants its vote to N-1. Its reply is now in flight.
    tests: [voting, majority]
    steps:
      - handle: N-2
      - expect:
          vote: {N-2: N-1}
          term: {N-2: 1}
      - question:
          prompt: Which message will make N-1 the leader when it arrives?
          message: {from: N-2, to: N-1}
          outcome: {leaders: N-1}
          explanation: This reply carries N-2's vote. Together with its own vote, N-1 then has two of three.
          incorrect: That message only asks N-3 for its vote. N-1 can win even if it arrives late or is lost.
      - deliver: {from: N-2, to: N-1}
      - expect:
          leaders: N-1
          roles: {N-3: follower}
          term: {N-3: 0}
      - question:
          prompt: N-1 is already the leader when its RequestVote finally reaches N-3. How will N-3 respond?
          choices:
            - incorrect: It rejects the request, because the election is over
              explanation: N-3 cannot know that the election is over. It decides from its own state, and it has not voted in term 1.
              outcome: {vote: {N-3: none}}
            - correct: It grants its vote, because it has not voted in term 1
              explanation: The vote arrives too late to affect the result. It is also harmless, because it goes to the node that has already won.
              outcome: {vote: {N-3: N-1}, notes: {N-3: vote-granted}}
            - incorrect: It does not reply, because its vote is not needed
              explanation: N-3 does not know how the other nodes have voted, so it replies as usual.
              outcome: {never: {notes: {N-1: vote-late}}}
  - title: The leader announces itself
    text: |
      The new leader appends a no-op, an entry without a command, and sends it to both followers in an AppendEntries
      message. This message also tells them which node is the leader. Once a majority has stored the entry, it is
      *committed* and can no longer be lost.
    uses: [log replication]
    steps:
      - drain
      - expect:
          vote: {N-3: N-1}
          leaderId: N-1
          log: [1 no-op]
      - question:
          prompt: All three nodes now store the entry. Which node knows that it is committed?
          node: N-1
          outcome: {commit: {answer: 1}}
          explanation: The followers send their acknowledgments to the leader, so only the leader knows that a majority stores the entry.
          incorrect: That follower stores the entry but does not know which other nodes do. The leader's next message will tell it that the entry is committed.
      - heartbeat: N-1
      - expect:
          commit: {N-1: 1, N-2: 0, N-3: 0}
      - drain
      - expect:
          commit: 1
          term: 1
          violations: none
