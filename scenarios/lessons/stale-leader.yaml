# yaml-language-server: $schema=../schema.json
title: Network partitions and stale leaders
description: |
  A network partition leaves the leader on the minority side, where it cannot see what the other nodes are doing.
  Can the cluster have two leaders at once? See how quorums and terms prevent a split brain, in which both sides
  would commit conflicting commands.
tags: [partition, election]
nodes: 5
sections:
  - title: Five nodes, one leader
    text: |
      N-1 is the leader, and the other four nodes follow it. Each log has one entry, the no-op from term 1.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - expect:
          leaders: N-1
          leaderId: N-1
          log: [1 no-op]
  - title: The network is partitioned
    text: |
      A partition separates N-1 and N-2 from the other three nodes. N-2 still follows N-1. A client on this side of
      the partition sends `set x 2`.
    tests: [minority]
    steps:
      - partition: [[N-1, N-2], [N-3, N-4, N-5]]
      - request: {node: N-1, command: set x 2}
      - question:
          prompt: N-1 can reach only one other node. Will `set x 2` be committed?
          choices:
            - incorrect: Yes, because both reachable nodes store it
              explanation: The majority is counted over all five nodes, not just the reachable ones. Otherwise, each side could commit on its own.
              outcome: {commit: {N-1: 2}}
            - correct: No, because two of five is not a majority
              explanation: A majority of five is three. While the partition lasts, the entry can reach only N-1 and N-2.
              outcome: {commit: {N-1: 1}}
            - incorrect: Yes, because N-1 is still the leader
              explanation: A leader cannot commit on its own. It needs a majority for every entry.
              outcome: {commit: {N-1: 2}}
      - drain
      - expect:
          log: {N-1: [1, 1 set x 2], N-2: [1, 1 set x 2]}
          commit: {N-1: 1}
          responses: none
      - question:
          prompt: On the other side, N-3 stops hearing from N-1 and starts an election. Can it win while N-1 is still a leader?
          choices:
            - incorrect: No, because there can be only one leader
              explanation: There can be only one leader *per term*. N-1 is the leader of term 1, and N-3 is requesting votes for term 2.
              outcome: {leaders: N-1}
            - incorrect: No, because N-1 has to step down first
              explanation: Then a failed leader could never be replaced. The other nodes cannot tell whether N-1 has crashed or is just unreachable.
              outcome: {never: {leaders: [N-1, N-3]}}
            - correct: Yes, because it can get three of the five votes
              explanation: N-3, N-4 and N-5 form a majority, so they can elect a leader without N-1.
              outcome: {leaders: [N-1, N-3]}
  - title: The majority elects a new leader
    text: |
      N-3 wins term 2. Two nodes now believe that they are the leader. Raft allows this, because they are in
      different terms.
    tests: [majority, terms]
    steps:
      - timeout: N-3
      - drain
      - expect:
          leaders: [N-1, N-3]
          term: {N-1: 1, N-2: 1, N-3: 2, N-4: 2, N-5: 2}
      - question:
          prompt: The cluster has two leaders. Which node can still commit a command?
          node: N-3
          outcome: {notes: {answer: committed}}
          explanation: N-3 is a leader and can reach three of the five nodes. At most one side of a partition has a majority, so the two leaders cannot both commit.
          incorrect:
            N-1: N-1 can append commands, but it reaches only two of the five nodes, so it cannot commit them.
            others: That node is a follower. Only a leader can commit new commands.
      - request: {node: N-3, command: set x 3}
      - drain
      - expect:
          responses: result x = 3
          commit: {N-1: 1, N-3: 3}
  - title: The partition heals
    text: |
      The partition heals. N-1, unaware of the election, sends heartbeats for term 1. The first one reaches N-3,
      which rejects it because its term is stale (§5.1).
    tests: [stale term, step down]
    steps:
      - heal
      - heartbeat: N-1
      - deliver: {from: N-1, to: N-3}
      - expect: {leaders: [N-1, N-3], notes: {N-3: append-stale-term}}
      - question:
          prompt: N-1 still thinks it is the leader. Which message will make it step down?
          message: {from: N-3, to: N-1}
          outcome: {roles: {N-1: follower}}
          explanation: The rejection carries term 2. When N-1 sees the higher term, it becomes a follower.
          incorrect: That is one of N-1's own heartbeats, in flight to another node. It gives N-1 no information.
      - deliver: {from: N-3, to: N-1}
      - expect:
          leaders: N-3
          roles: {N-1: follower}
          term: {N-1: 2, N-2: 1}
  - title: The logs converge
    text: |
      N-3 finds the last entry on which its log agrees with those of N-1 and N-2, and overwrites everything after
      it. Discarding `set x 2` is safe, because it was never committed.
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
