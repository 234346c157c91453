# yaml-language-server: $schema=../schema.json
title: A stale leader
summary: A partition cuts off the leader.
description: |
  A network partition leaves the leader on the minority side, where it cannot see what the other nodes are doing. This
  lesson shows how quorums and terms prevent a split brain, in which both sides would commit conflicting commands.
takeaway: A leader that is cut off from the majority cannot commit anything, and it steps down as soon as it sees a higher term.
tags: [partition, election]
nodes: 5
sections:
  - title: Five nodes, one leader
    stage: cluster
    text: |
      This cluster has five nodes. N-1 is elected, and the other four follow it. Each log has one entry, the no-op from
      term 1.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - expect:
          leaders: N-1
          leaderId: N-1
          log: [1 no-op]
  - title: The network splits
    stage: cluster
    text: |
      A *partition* has cut N-1 and N-2 off from the other three nodes. N-1 is still the leader of term 1, so when a
      client sends `set x 2`, it appends the command and starts to replicate it.
    tests: [minority]
    steps:
      - partition: [[N-1, N-2], [N-3, N-4, N-5]]
      - request: {node: N-1, command: set x 2}
      - question:
          prompt: Can N-1 commit it during the partition?
          choices:
            - incorrect: Yes, as soon as N-2 stores it
              explanation: A leader needs a majority of the whole cluster. Otherwise, each side could commit a different command.
              outcome: {commit: {N-1: 2}}
            - correct: No, two nodes are not enough
              explanation: A majority of five is three. While the partition lasts, the entry can reach only N-1 and N-2.
              outcome: {commit: {N-1: 1}}
            - incorrect: Yes, N-1 is still the leader
              explanation: A leader cannot commit on its own. It needs a majority for every entry.
              outcome: {commit: {N-1: 2}}
      - drain
      - expect:
          log: {N-1: [1, 1 set x 2], N-2: [1, 1 set x 2]}
          commit: {N-1: 1}
          responses: none
  - title: The other side
    stage: cluster
    text: |
      N-3, N-4 and N-5 no longer hear from N-1. They cannot tell whether it has crashed or is only unreachable. N-3 is
      about to time out.
    tests: [majority, terms]
    steps:
      - question:
          prompt: Can N-3 win an election while N-1 is still a leader?
          choices:
            - incorrect: No, there can be only one leader
              explanation: There can be only one leader *per term*. N-1 is the leader of term 1, and N-3 is requesting votes for term 2.
              outcome: {leaders: N-1}
            - incorrect: No, N-1 has to step down first
              explanation: Then a leader that had crashed could never be replaced.
              outcome: {never: {leaders: [N-1, N-3]}}
            - correct: Yes, it can get enough votes
              explanation: N-3, N-4 and N-5 form a majority, so they can elect a leader without N-1.
              outcome: {leaders: [N-1, N-3]}
      - timeout: N-3
      - drain
      - expect:
          leaders: [N-1, N-3]
          term: {N-1: 1, N-2: 1, N-3: 2, N-4: 2, N-5: 2}
  - title: Two leaders
    stage: cluster
    text: |
      N-3 has won term 2, and N-1 still leads term 1. Raft allows two nodes to believe that they are the leader, as long
      as their terms differ.
    steps:
      - question:
          prompt: Which node can commit a new command?
          node: N-3
          outcome: {notes: {answer: committed}}
          explanation: N-3 reaches three of the five nodes. At most one side has a majority, so the two leaders cannot both commit.
          incorrect:
            N-1: N-1 can append commands, but it reaches only two of the five nodes, so it cannot commit them.
            others: That node is a follower. Only a leader can commit new commands.
      - request: {node: N-3, command: set x 3}
      - drain
      - expect:
          responses: result x = 3
          commit: {N-1: 1, N-3: 3}
  - title: The partition heals
    stage: diagram
    text: |
      The network works again. N-1, unaware of the election, has sent heartbeats for term 1. The first one has reached
      N-3, and the others are still in flight.
    tests: [stale term, step down]
    steps:
      - heal
      - heartbeat: N-1
      - deliver: {from: N-1, to: N-3}
      - expect: {leaders: [N-1, N-3], notes: {N-3: append-stale-term}}
      - question:
          prompt: Which message will make N-1 step down?
          message: {from: N-3, to: N-1}
          outcome: {roles: {N-1: follower}}
          explanation: N-3's rejection carries term 2. When N-1 sees the higher term, it becomes a follower (§5.1).
          incorrect: That is one of N-1's own heartbeats, in flight to another node. It gives N-1 no information.
      - deliver: {from: N-3, to: N-1}
      - expect:
          leaders: N-3
          roles: {N-1: follower}
          term: {N-1: 2, N-2: 1}
  - title: The logs converge
    stage: cluster
    text: |
      N-3 finds the last entry on which its log agrees with those of N-1 and N-2, and overwrites everything after it.
      Discarding `set x 2` is safe, because it was never committed.
    tests: [log repair]
    steps:
      - drain
      - heartbeat: N-3
      - drain
      - expect:
          log: [1 no-op, 2 no-op, 2 set x 3]
          commit: 3
          stateMachine: {all: {x: 3}}
          violations: none
