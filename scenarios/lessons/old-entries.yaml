# yaml-language-server: $schema=../schema.json
title: The commit rule
summary: Make an old entry safe.
description: |
  Figure 8 showed that counting the copies of an entry from an earlier term proves nothing. This lesson replays it with Raft's commit rule (§5.4.2), and
  explains why every new leader appends a no-op.
takeaway: A leader counts copies only for entries from its current term, and committing one of them also commits every entry before it.
intro: false
tags: [replication, commit, safety]
nodes: 5
rules: {leaderNoOp: false}
clients: 2
steps:
  - timeout: N-2
  - drain
  - request: {node: N-2, command: set x 1}
  - drain
  - heartbeat: N-2
  - drain
sections:
  - title: Back to Figure 8
    stage: cluster
    text: |
      Here is the story again, still without no-ops. N-2 led term 1. Watch N-1 replace it in term 2 and get `add x 10` only as far as N-2.
      Then N-5 wins term 3, and its `add x 2` reaches nobody.
    highlight: [{node: N-1, index: 2}, {node: N-5, index: 2}]
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: add x 10}
      - drop: {from: N-1, to: [N-3, N-4, N-5]}
      - drain
      - timeout: N-5
      - drain
      - request: {node: N-5, client: C-2, command: add x 2}
      - drop: {from: N-5, all: true}
      - expect: {log: {N-1: [1 set x 1, 2 add x 10], N-2: [1, 2], N-3: [1], N-4: [1], N-5: [1, 3 add x 2]}}
  - title: (c) Without the shortcut
    stage: cluster
    text: |
      N-1 has won term 4, and N-5 has crashed. Four nodes now store `add x 10` from term 2, and the last two acknowledgments are on their way. This
      time, N-1 follows Raft's rules.
    show: [commitIndex]
    highlight: [{node: N-1, index: 2}]
    tests: [commit rule]
    steps:
      - timeout: N-1
      - drain: {until: elected}
      - crash: N-5
      - drain: {nodes: [N-2, N-3, N-4, N-5]}
      - drain: {nodes: [N-1]}
      - drain: {nodes: [N-3, N-4]}
      - expect: {leaders: N-1, term: 4, log: {N-1: [1, 2], N-2: [1, 2], N-3: [1, 2], N-4: [1, 2], N-5: [1, 3]}, pending: 2}
      - question:
          prompt: Will N-1 commit `add x 10` when they arrive?
          choices:
            - incorrect: Yes, four copies are enough
              explanation: All four of those logs end in term 2. Consider how those nodes would vote if N-5 asked.
              outcome: {commit: {N-1: at least 2}}
            - correct: No, it is from a previous term
              explanation: "This is the *commit rule*: a leader counts copies only for entries from its current term."
              outcome: {commit: {N-1: 1}, notes: {N-1: commit-old-term}}
            - incorrect: No, it needs N-5's copy as well
              explanation: No commit needs every node, or one crash would stop the cluster. Look at the entry's term.
              outcome: none
      - drain
      - expect: {matchIndex: {N-1: {N-2: 2, N-3: 2, N-4: 2}}, commit: {N-1: 1}}
  - title: Safe entries
    stage: cluster
    text: |
      An entry is *safe* if every node that can win an election, now or later, has it. Entry 1 is safe. Entry 2 is not, although four of the five nodes
      store it.
    highlight: [{node: N-1, index: 2}, {node: N-2, index: 2}, {node: N-3, index: 2}, {node: N-4, index: 2}]
    steps:
      - question:
          prompt: Why is entry 2 not safe?
          outcome: none # The first mistake of the task shows that N-5 can win.
          choices:
            - correct: N-5 could restart and win without it
              explanation: Voters compare only the last entries, and term 3 beats term 2. As the leader, N-5 would overwrite entry 2.
            - incorrect: N-1's commitIndex is still 1
              explanation: Voters ignore commit indexes. An entry can be safe before any node knows that it is committed.
            - incorrect: Not every node stores it yet
              explanation: A node that lacks an entry is harmless as long as that node cannot win an election.
      - heartbeat: {node: N-1, to: N-5}
      - drain
      - expect: {log: {N-5: [1, 3]}}
  - title: (e) Shut the rival out
    stage: cluster
    text: |
      N-5's log ends in term 3, so it would beat all four logs that end in term 2. But N-1 still leads term 4, and has time to prepare.
    highlight: [{node: N-5, index: 2}]
    tests: [election restriction]
    steps:
      - task:
          goal: Crash N-1, then restart N-5 and let it start an election. Make sure that N-5 loses.
          conditions:
            - description: N-5 loses an election after N-1 has crashed
              expect: {roles: {N-1: down, N-5: candidate}, pending: 0}
              successMessage: An entry from term 4 made the voters' logs more up to date than N-5's. It protects `add x 10`, which comes before it.
            - description: N-5 stays down while N-1 runs
              expect: &early {notes: {N-5: restarted}, roles: {N-1: leader}}
              when: never
            - description: N-5 does not win
              expect: {roles: {N-5: leader}}
              when: never
            - description: No other node starts an election
              expect: &otherCandidate {some: A, roles: {A: candidate}, term: {N-5: 4}}
              when: never
            - description: No follower crashes
              expect: &followerDown {some: [A, B], roles: {A: down, B: down, N-1: leader}}
              when: never
            - description: N-1 stays down
              expect: {notes: {N-1: restarted}}
              when: never
            - description: No command comes too late
              expect: {notes: redirected, roles: {N-1: down}, log: {N-1: [1, 2]}}
              when: never
            - description: N-1 sends more than heartbeats before it crashes
              expect: {notes: heartbeat-received, roles: {N-1: down}, log: {N-1: [1, 2]}}
              when: never
          allowed: {request: any, heartbeat: any, drain: any, crash: 1, restart: 1, timeout: 1}
          solution:
            - request: {node: N-1, command: add x 5}
            - drain
            - crash: N-1
            - restart: N-5
            - timeout: N-5
            - drain
          hints:
            - What would a voter's log have to end in, for it to reject a log that ends in term 3?
            - The voters need an entry from term 4. Only N-1 can create one, so that has to happen before its crash.
            - Any new command gets N-1's current term. Before the crash, send N-1 one, and let it reach the followers.
          mistakes:
            - expect: {roles: {N-5: leader}, log: {N-5: [1, 3]}}
              text: Four copies did not help. The voters' logs ended in term 2, and N-5's ends in term 3.
              steps: [{crash: N-1}, {restart: N-5}, {timeout: N-5}, drain]
            - expect: *early
              text: N-5 is back before N-1's crash. N-1 could now repair N-5's log, but a real leader may never get that chance.
              steps: [{restart: N-5}]
            - expect: *otherCandidate
              text: Another node has started the election. Raft cannot choose which node times out first, so N-5 must lose even if it does.
              steps: [{crash: N-1}, {timeout: N-2}]
            - expect: *followerDown
              text: That was a follower. The node that has to crash is N-1, and N-5 must lose although all the others can vote.
              steps: [{crash: N-2}]
            - expect: {notes: {N-1: restarted}}
              text: N-1 is back, but it has to stay down. The entry must be safe even if its leader never returns.
              steps: [{crash: N-1}, {restart: N-1}]
            - expect: {notes: heartbeat-received, term: 4, log: {N-1: [1, 2]}}
              text: A heartbeat adds no entry. The four logs still end in term 2.
              steps: [{heartbeat: N-1}, drain]
            - expect: {notes: redirected}
              text: That node is a follower, so it appended nothing. Only a leader creates entries.
              steps: [{request: {node: N-2, command: add x 5}}]
      - expect: {leaders: none, vote: {N-2: none, N-3: none, N-4: none}, responses: result x = 16}
  - title: Why the rule works
    stage: cluster
    text: |
      Before crashing, N-1 committed its own entry 3, and with it entry 2 from a previous term. No other node knows that. But every majority includes a node
      with entry 3, so every future leader must have entry 3.
    show: [quorums]
    highlight: [{node: N-3, index: 3}]
    steps:
      - question:
          prompt: Why must it also have entry 2?
          outcome: none
          choices:
            - incorrect: Voters check for every committed entry
              explanation: RequestVote describes only the candidate's last entry, and these voters do not know what is committed.
            - correct: Logs that share an entry match up to it
              explanation: That is Log Matching. Any log that has entry 3 also has all the entries that N-1 had before it, so all three are safe.
            - incorrect: The winner fetches it from its voters first
              explanation: A leader never takes entries from other nodes.
      - timeout: N-3
      - drain: {until: elected}
      - expect: {leaders: N-3, log: {N-3: [1, 2 add x 10, 4]}, violations: none}
  - title: The purpose of the no-op
    stage: cluster
    startOver:
      nodes: 3
      rules: {leaderNoOp: true}
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 1}
        - drain
        - crash: N-1
        - timeout: N-2
        - drain: {until: elected}
        - expect: {commit: {N-2: 1}, stateMachine: {N-2: {}}, log: {N-2: [1, 1 set x 1, 2 no-op], N-3: [1, 1]}}
    text: |
      Here, no-ops are back. N-2 has just won term 2 and appended one. Every log has `set x 1` from term 1, but N-2's commitIndex stops short of it, so its
      x is still unset.
    show: [commitIndex]
    highlight: [{node: N-2, index: 3}]
    steps:
      - question:
          prompt: What would happen without the no-op?
          outcome: none
          choices:
            - incorrect: "`set x 1` could still be overwritten"
              explanation: The entry is already safe, because every node that can win an election has it.
            - correct: x would stay unset until the next command
              explanation: Only an entry from term 2 can advance N-2's commitIndex. The no-op provides one at once, and commits `set x 1` with it.
            - incorrect: The followers would not recognize N-2
              explanation: A heartbeat announces a new leader without using a log entry.
      - drain
      - expect: {commit: {N-2: 3}, stateMachine: {N-2: {x: 1}}}
