# yaml-language-server: $schema=../schema.json
title: One broken link (Cloudflare, 2020)
summary: A node that cannot win keeps trying.
description: |
  **A production outage.** On November 2, 2020, a faulty switch cut one node of the etcd key-value store off from its leader. Elections
  blocked writes for minutes, and the aftermath degraded Cloudflare's API for over six hours.

  Source: [Cloudflare's report](https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/)
takeaway: A node that cannot win can still depose a working leader by raising the term, unless pre-vote makes it ask first.
tags: [incident, election, partition]
steps:
  - timeout: N-3
  - drain
sections:
  - title: A reconstruction
    stage: cluster
    text: |
      N-3 leads. Its link to N-1 breaks, so N-1 misses `set x 1` and all later heartbeats. Both still reach N-2.

      **Simplified:** This run shows one disruption of plain Raft. A [2021 study](https://talks.cam.ac.uk/talk/index/159961)
      found that etcd behaves differently in this network.
    steps:
      - cut: {between: [N-1, N-3]}
      - request: {node: N-3, command: set x 1}
      - drain
      - expect: {leaders: N-3, log: {N-1: [1], N-2: [1, 1], N-3: [1, 1]}}
  - title: A node that cannot win
    stage: cluster
    text: |
      N-1 cannot win an election, because N-2 rejects a candidate whose log is behind its own. Lesson 8 explains that rule. N-3 and N-2 are a healthy
      majority, so N-2 has no reason to time out.
    steps:
      - task:
          goal: Make N-3 step down, although N-2 never times out.
          conditions:
            - description: N-2 hears of N-1's election
              expect: {notes: {N-2: vote-log-behind}}
              when: once
              successMessage: N-2 rejected the request, but it adopted N-1's higher term.
            - description: N-3 steps down
              expect: {roles: {N-3: follower}}
              successMessage: N-2's reply carried N-1's term to N-3. A working leader gave up because of a node that it cannot even hear.
            - description: N-2 never times out
              expect: {roles: {N-2: candidate}}
              when: never
          allowed: {timeout: any, heartbeat: any, drain: any}
          solution:
            - timeout: N-1
            - drain
            - heartbeat: N-3
            - drain
          hints:
            - A leader steps down when it sees a higher term. Which node would start a new term by itself?
            - N-1 cannot reach N-3, but N-2 can carry a term from one to the other.
            - Make N-1 time out, and deliver its request. Then have N-3 send heartbeats, and deliver everything.
          mistakes:
            - expect: {roles: {N-2: candidate}}
              text: N-2 has timed out. That would not have happened here, because N-3's heartbeats reach it.
              steps: [{timeout: N-2}]
            - expect: {notes: {N-2: heartbeat-received}, term: {N-1: 1}}
              text: N-2 accepted the heartbeat. Every node is still in term 1, so N-3 has no reason to step down.
              steps: [{heartbeat: N-3}, drain]
      - expect: {leaders: none, term: 2}
  - title: A way out
    stage: cluster
    text: |
      The link is still broken, and there is no leader. Any node may time out next.
    steps:
      - question:
          prompt: Which node could win and then stay the leader?
          node: N-2
          outcome: {leaders: answer}
          explanation: N-2's heartbeats reach both other nodes, so neither times out. But plain Raft leaves it to chance who times out first.
          incorrect:
            N-1: Its log is still behind N-2's, so it gets no vote.
            N-3: It could win, but N-1 would hear no heartbeats and raise the term again.
      - timeout: N-2
      - drain
      - expect: {leaders: N-2, leaderId: {N-1: N-2, N-3: N-2}}
  - title: No leader, no writes
    stage: cluster
    startOver:
      steps:
        - campaign: N-3 # This skips the pre-vote, so the replay with the fix first differs at N-1's timeout.
        - drain
        - cut: {between: [N-1, N-3]}
        - request: {node: N-3, command: set x 1}
        - drain
        - timeout: N-1
        - drain
        - heartbeat: N-3
        - drain
    text: |
      Whenever N-3 leads, N-1 deposes it, as it has here. Until some node wins an election, the cluster cannot accept `set x 2`.
      At Cloudflare, the elections repeated until the switch recovered.
    steps:
      - request: {node: N-3, command: set x 2}
      - drain: {allowNoEffect: true} # With the fix, this replicates the command.
      - expect: {leaders: none, log: {N-3: [1, 1]}, stateMachine: {N-3: {x: 1}}}
    fix:
      rules: {preVote: true}
      text: |
        With *pre-vote*, a node asks whether it could win before it raises its term. N-2 says no, so no term changes, and N-3
        commits `set x 2`. The later study says that pre-vote might have prevented the outage.
      expect: {leaders: N-3, term: 1, responses: [result x = 1, result x = 2]}
