# yaml-language-server: $schema=../schema.json
title: A command, a redirect, a retry and a recovery
summary: Follow a command in full detail.
description: |
  This run follows a command in detail. Three nodes elect a leader, which appends a client's command, replicates it,
  collects the acknowledgments and responds.

  Next come requests that do not reach the leader. A follower *redirects* the client to the leader. A node in the
  middle of an election knows of no leader and tells the client to *retry*.

  Finally, a follower crashes. The other two nodes are a majority, so they keep committing commands, and the leader
  catches the follower up when it restarts.

  Timers are off. Every election, heartbeat and message delivery is an explicit step.

  The nodes use the `raftengine` profile, and a warning triangle marks a step at which it deviates from the paper.
tags: [reference, replication, recovery]
nodes: 3
profile: raftengine
timers: {mode: manual}
sendMode: manual
sections:
  - title: Normal election
    text: |
      N-3 starts an election. It first runs a pre-vote to check that it *could* win, then moves to term 1 and
      requests real votes. Every node grants its vote. The new leader appends a no-op and replicates it, and the
      entry is committed once a majority stores it.
    uses: [leader election, uncontested election, pre-vote]
    steps:
      - campaign: N-3
      - drain
      - expect:
          leaders: N-3
          term: 1
          vote: {N-1: N-3, N-2: N-3, N-3: none}
          log: [1 no-op]
          commit: {N-1: 0, N-2: 0, N-3: 1}
  - title: Run one command, normal sequence till leader commit
    text: |
      A client asks the leader to add 1 to `x`. The leader appends the command and sends it to both followers. It
      commits on the first acknowledgment, because its own copy makes two of three.

      The followers store the entry but do not yet know that it is committed, and the leader sends no extra message
      to tell them. The AppendEntries request did say that entry 1 is committed, but in the `raftengine` profile a
      follower advances its commit index only if the leader's covers every entry in the request.
    uses: [client commands, commit with all nodes in sync, log replication, replication to a current follower]
    steps:
      - request: {node: N-3, command: add x 1, hold: response}
      - roundRobin
      - expect:
          log: [1 no-op, 1 add x 1]
          commit: {N-1: 0, N-2: 0, N-3: 2}
          stateMachine: {N-1: {}, N-2: {}, N-3: {x: 1}}
      - deliverResponse
      - expect: {responses: result x = 1}
  - title: Finish command by notifying followers of commit with heartbeat
    text: |
      The next heartbeat carries the leader's commit index. The followers learn of the commit and apply the command to their
      own state machines, so all three now agree.
    uses: [log replication, heartbeats]
    steps:
      - heartbeat: N-3
      - send: N-3
      - handle: N-1
      - handle: N-2
      - send: {node: N-1, recorded: false}
      - send: {node: N-2, recorded: false}
      - expect:
          commit: 2
          stateMachine: {all: {x: 1}}
  - title: Trying to run command at follower, looking for redirect
    text: |
      N-1 knows that N-3 is the leader, so it immediately redirects the client there. The command is not appended to
      any log.
    tests: [client commands, redirect]
    steps:
      - request: {node: N-1, command: add x 1}
      - expect:
          responses: redirect N-3
          log: [1 no-op, 1 add x 1]
  - title: Pushing one follower to candidate, then trying command to it, looking for retry
    text: |
      N-1 starts an election, but its PreVote messages stay in its outbox. It no longer recognizes a leader, so it
      tells the client to retry later.
    tests: [client commands, command during a change of leader]
    steps:
      - campaign: N-1
      - request: {node: N-1, command: add x 1}
      - expect:
          roles: {N-1: candidate, N-2: follower, N-3: leader}
          leaderId: {N-1: none}
          responses: retry
  - title: Pushing Leader to send heartbeats, after forcing candidate's term back down
    text: |
      This step is outside the protocol: N-1's term is set manually and its queues are cleared, which undoes its
      election. A heartbeat then makes it a follower again.
    steps:
      - edit: {node: N-1, term: 1, clear: both}
      - heartbeat: N-3
      - roundRobin
      - expect:
          roles: {N-1: follower, N-2: follower, N-3: leader}
          leaderId: N-3
          term: 1
          commit: 2
          pending: 0
  - title: Crashing one follower, then running command to ensure it works with only one follower
    text: |
      N-1 crashes. The leader and N-2 are still a majority, so they commit two more commands. Messages sent to N-1
      in the meantime are lost.
    tests: [client commands, commit with a bare majority]
    steps:
      - crash: N-1
      - request: {node: N-3, command: add x 1, hold: response}
      - drain
      - heartbeat: N-3
      - send: {node: N-3, recorded: false}
      - handle: N-2
      - deliverResponse
      - request: {node: N-3, command: add x 1, hold: response}
      - drain
      - deliverResponse
      - heartbeat: N-3
      - send: {node: N-3, recorded: false}
      - drain
      - heartbeat: N-3
      - drain
      - expect:
          roles: {N-1: down, N-2: follower, N-3: leader}
          responses: [result x = 2, result x = 3]
          log: {N-1: [1, 1], N-2: [1, 1, 1, 1], N-3: [1, 1, 1, 1]}
          commit: {N-2: 4, N-3: 4}
          stateMachine: {N-2: {x: 3}, N-3: {x: 3}}
  - title: Recovering follower, then pushing heartbeat to get it to catch up
    text: |
      N-1 restarts from disk. Its log ends at entry 2, so it rejects the next heartbeat, whose previous index is 4.
      The leader backs up to where the logs match and sends the missing entries one at a time, and N-1 applies them.
    tests: [log replication, follower catch-up]
    steps:
      - restart: N-1
      - expect:
          roles: {N-1: follower}
          log: {N-1: [1 no-op, 1 add x 1]}
          commit: {N-1: 2}
      - heartbeat: N-3
      - roundRobin
      - expect:
          log: [1, 1, 1, 1]
          commit: 4
          stateMachine: {all: {x: 3}}
          violations: none
