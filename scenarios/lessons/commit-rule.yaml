# yaml-language-server: $schema=../schema.json
title: "Figure 8: a majority is not enough"
summary: Lose an entry that a majority stores.
description: |
  A new leader can inherit entries that an earlier term left uncommitted. This lesson follows Figure 8 of the Raft paper to show what goes wrong if the
  leader commits them as soon as a majority stores them (§5.4.2).
takeaway: An entry from an earlier term can be overwritten even when a majority stores it, so counting its copies does not make it committed.
intro: false
tags: [replication, commit, safety, figures]
nodes: 5
rules: {commitsOwnTermOnly: false, leaderNoOp: false}
clients: 2
steps:
  - timeout: N-2
  - drain
  - request: {node: N-2, command: set x 1}
  - drain
  - heartbeat: N-2
  - drain
sections:
  - title: (a) An entry on two nodes
    stage: cluster
    text: |
      This story is Figure 8 of the Raft paper, which leaves out no-ops. N-2 led term 1. Watch N-1 replace it in term 2 and append
      `add x 10`. The entry reaches only N-2, so it is not committed.
    highlight: [{node: N-1, index: 2}, {node: N-2, index: 2}]
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: add x 10}
      - drop: {from: N-1, to: [N-3, N-4, N-5]}
      - drain
      - expect: {leaders: N-1, log: {N-1: [1 set x 1, 2 add x 10], N-2: [1, 2], N-3: [1], N-4: [1], N-5: [1]}, commit: 1}
  - title: (b) A rival
    stage: cluster
    text: |
      N-1 has crashed. N-5, which lacks `add x 10`, is a candidate in term 3.
    show: [quorums]
    highlight: [{node: N-2, index: 2}, N-5]
    steps:
      - crash: N-1
      - timeout: N-5
      - drain: {nodes: [N-1]}
      - question:
          prompt: Can N-5 be elected?
          choices:
            - incorrect: No, a leader needs every entry
              explanation: A leader must have every *committed* entry. This one is on only two of the five nodes.
              outcome: {never: {elected: N-5}}
            - correct: Yes, N-3 and N-4 will vote for it
              explanation: N-5's log is as up to date as theirs. With their votes and its own, it has three of five.
              outcome: {elected: N-5}
            - incorrect: Yes, every running node will vote for it
              explanation: N-2's log is more up to date, so it will reject N-5. But a candidate does not need every vote.
              outcome: {vote: {N-2: N-5}}
      - drain: {until: elected}
      - expect: {leaders: N-5, term: {N-5: 3}}
  - title: Two entries, one index
    stage: cluster
    text: |
      N-1 has restarted. N-5 appended `add x 2` at index 2, but every message with that entry was lost. N-1 timed out, and is a candidate in term 4.
    highlight: [{node: N-1, index: 2}, {from: N-1}]
    tests: [election restriction]
    steps:
      - restart: N-1
      - drain
      - request: {node: N-5, client: C-2, command: add x 2}
      - drop: {from: N-5, all: true}
      - timeout: N-1
      - question:
          prompt: Which node will reject N-1?
          node: N-5
          outcome: {notes: {answer: vote-log-behind}}
          explanation: Its last entry is from term 3, and N-1's is from term 2. N-1 can win anyway, but N-5's log is the most up to date of all.
          incorrect:
            N-1: A candidate votes for itself.
            N-2: N-2's log is the same as N-1's, and an equal log is up to date enough.
            others: That node's log ends in term 1, so N-1's is more up to date.
      - drain: {nodes: [N-2, N-3, N-4, N-5]}
      - expect: {term: 4, vote: {N-5: none}, log: {N-1: [1, 2], N-2: [1, 2], N-3: [1], N-4: [1], N-5: [1, 3]}}
  - title: (c, d) A tempting shortcut
    stage: cluster
    text: |
      N-1 leads term 4 and will spread `add x 10`. As a shortcut, it commits *any* entry on a majority, even from a previous term.
    highlight: [{node: N-1, index: 2}]
    tests: [commit rule]
    steps:
      - drain: {nodes: [N-1]}
      - expect: {leaders: N-1}
      - task:
          goal: Get `add x 10` committed. Then elect a leader that lacks it.
          conditions:
            - description: A leader commits `add x 10`
              expect: {some: A, commit: {A: 2}, log: {A: [1, 2]}}
              when: once
              successMessage: A majority stores `add x 10`, so the leader has committed and applied it. x is 11 there.
            - description: A later leader lacks it
              expect: {violations: Leader Completeness}
              successMessage: N-5 won, because its last entry is from term 3. Even nodes that stored `add x 10` voted for it, and no voter broke a rule.
            - description: N-5 keeps its entry from term 3
              expect: {log: {N-5: [1, 2]}}
              when: never
            - description: N-5 does not win too early
              expect: {roles: {N-5: leader}, violations: none}
              when: never
          allowed: {crash: 2, restart: 2, drop: any, timeout: any, heartbeat: any, drain: any}
          solution:
            - crash: N-5
            - drain
            - crash: N-1
            - restart: N-5
            - timeout: N-5
            - drain
          hints:
            - Voters compare only the last entries. Whose log could beat one that ends in `add x 10`?
            - N-5's entry from term 3 could, but N-1 will overwrite it if it can reach N-5.
            - Keep N-1's messages away from N-5 while the others arrive. After the commit, let N-5 start an election.
          mistakes:
            - expect: {log: {N-5: [1, 2]}}
              text: The leader has overwritten N-5's entry from term 3. That entry was the only one that could beat `add x 10` in an election.
              steps: [drain]
            - expect: {roles: {N-5: leader}}
              until: 1
              text: N-5 has won before `add x 10` was committed. Raft is allowed to lose an uncommitted entry.
              steps: [{drop: {from: N-1, all: true}}, {timeout: N-5}, drain]
            - expect: {some: A, roles: {A: candidate}, log: {A: [1]}, pending: 0}
              text: That candidate's log ends in term 1, so every node that stores an entry at index 2 rejects it.
              steps: [{drop: {to: N-4}}, {drop: {to: N-5}}, drain, {timeout: N-4}, drain]
      - expect:
          leaders: N-5
          log: {N-1: [1, 2], N-2: [1, 3], N-3: [1, 3], N-4: [1, 3], N-5: [1, 3]}
          violations: [Leader Completeness, State Machine Safety]
  - title: A committed command is lost
    stage: cluster
    text: |
      N-1 had applied `add x 10`, and could have told a client so. Followers trust their leader to have every committed entry, so N-1 will replace it.
      That violates *State Machine Safety*: all nodes apply the same command at each index.
    highlight: [{node: N-1, index: 2}, {node: N-5, index: 2}]
    tests: [log repair]
    steps:
      - restart: N-1
      - heartbeat: {node: N-5, to: N-1}
      - expect: {log: {N-1: [1, 2 add x 10], N-5: [1, 3 add x 2]}}
      - question:
          prompt: Which decision was the mistake?
          outcome: none
          choices:
            - incorrect: N-3 voted for N-5
              explanation: N-5's log was more up to date, and N-3 could not know what N-1 had committed.
            - incorrect: The followers truncated their logs
              explanation: Followers must give up conflicting entries, or the logs could never agree again.
            - correct: N-1 committed `add x 10`
              explanation: Counting copies works only in the term that created the entry. In term 4, N-1 made a promise while N-5 could still win.
      - drain
      - expect: {log: [1 set x 1, 3 add x 2], stateMachine: {N-1: {x: 3}, N-5: {x: 3}}}
    fix:
      rules: {commitsOwnTermOnly: true}
      text: |
        Raft never commits an entry from a previous term by counting its copies. N-5 still wins, but N-1's commitIndex never reached `add x 10`,
        so overwriting it breaks no promise. The next lesson gets such an entry committed.
      show: [commitIndex]
      highlight: [{node: N-1, index: 2}]
      expect: {notes: {N-1: commit-old-term}}
