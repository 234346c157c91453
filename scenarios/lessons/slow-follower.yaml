# yaml-language-server: $schema=../schema.json
title: The consistency check
summary: A new leader finds a missing entry.
description: |
  A slow follower misses an entry. This lesson shows how AppendEntries and heartbeats check a follower's log, what
  nextIndex and matchIndex mean, and why log replication keeps the Log Matching property (§5.3).
takeaway: A follower accepts an AppendEntries only if it has the preceding entry, so two logs that share an entry are identical up to it, which is Log Matching.
intro: false
tags: [basics, replication]
rules: {leaderNoOp: false}
show: [logComparison]
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - drain
  - heartbeat: N-1
  - drain
  - request: {node: N-1, command: add x 2}
sections:
  - title: Naming the preceding entry
    stage: cluster
    text: |
      A follower that skipped an entry would compute the wrong x. So every AppendEntries names the preceding entry by its
      index and term, *prevLogIndex* and *prevLogTerm*. Here both are 1. N-2 has that entry, so the message fits its log
      and passes this *consistency check*.
    highlight: [N-2]
    uses: [leader election, log replication]
    steps:
      - deliver: {from: N-1, to: N-2}
      - expect: {log: {N-2: [1 set x 1, 1 add x 2], N-3: [1 set x 1]}}
  - title: Can the check fail?
    stage: cluster
    text: |
      `add x 2` is still on its way to N-3. A leader names the entry at which it *believes* that a follower's log ends.
      Until the follower replies, it assumes equal logs. (This lesson omits no-ops.)
    highlight: [N-3]
    tests: [consistency check]
    steps:
      - drain: {nodes: [N-1]}
      - heartbeat: {node: N-1, to: N-2}
      - drain: {nodes: [N-1, N-2]}
      - task:
          goal: Make a leader send N-3 an AppendEntries that does not fit its log.
          conditions:
            - description: N-3 rejects an AppendEntries that does not fit
              expect: {notes: {N-3: prev-missing}}
              when: once
              successMessage: The new leader assumed that N-3's log was as long as its own. Its first heartbeat named entry 2, which N-3 lacked.
            - description: N-3 does not catch up first
              expect: {log: {N-3: [1, 1]}}
              when: never
          allowed: {drop: any, timeout: any, heartbeat: any, drain: any}
          solution:
            - drop: {from: N-1, to: N-3}
            - timeout: N-2
            - drain: {until: {handled: AppendEntries}}
          hints:
            - A message does not fit if it names an entry that N-3 lacks. So N-3 has to fall behind.
            - N-1 remembers what N-3 has acknowledged. Which node has no such record?
            - A new leader guesses that every log is as long as its own. Keep entry 2 from N-3, and let N-2 win an election.
          mistakes:
            - expect: {log: {N-3: [1, 1]}}
              text: N-3 got entry 2 from N-1, so every message now fits. A leader tracks where N-3's log ends, and even resends an entry that was lost.
              steps: [{drop: {from: N-1, to: N-3}}, {heartbeat: N-1}, drain]
            - expect: {notes: vote-log-behind}
              text: N-3 did not get the vote, because its log is behind (lesson 8). The message has to come from another node.
              steps: [{drop: {from: N-1, to: N-3}}, {timeout: N-3}, drain]
      - expect: {leaders: N-2, log: {N-3: [1]}}
  - title: The guess was wrong
    stage: cluster
    text: |
      Even a heartbeat is checked. N-3 rejected this one, but it still accepts N-2 as leader and resets its election timer.
      N-2 had guessed 3 as N-3's *nextIndex*, the next entry to send.
    highlight: [N-3]
    tests: [consistency check, retry]
    steps:
      - expect: {leaderId: {N-3: N-2}, nextIndex: {N-2: {N-3: 3}}}
      - question:
          prompt: What will N-2 do about the rejection?
          choices:
            - incorrect: Skip entry 2 and send only newer ones
              explanation: A log never has gaps, because a node must apply every entry in order.
              outcome: {log: {N-3: [1]}}
            - correct: Lower nextIndex and try again
              explanation: N-2 names entry 1 and sends entry 2, which fits. A wrong guess costs only time.
              outcome: {notes: {N-2: next-index-lowered}, log: {N-3: [1, 1]}}
            - incorrect: Delete its own entry 2 to match N-3
              explanation: Entry 2 is committed. Followers adopt the leader's log, never the other way around.
              outcome: {log: {N-2: [1]}}
      - drain: {nodes: [N-1, N-2]}
      - deliver: {from: N-2, to: N-3}
      - expect: {log: [1, 1]}
  - title: What a new leader knows
    stage: cluster
    startOver:
      steps:
        - timeout: N-1
        - drain
        - request: {node: N-1, command: set x 1}
        - drain
        - request: {node: N-1, command: add x 2}
        - drop: {from: N-1, to: N-3}
        - drain
        - crash: N-1
        - timeout: N-2
        - drain: {nodes: [N-1, N-3]}
    text: |
      For each follower, a leader keeps nextIndex and also *matchIndex*, the last entry that is known to match. N-2 is about
      to win with the vote of N-3, which lacks entry 2.
    show: [progress]
    highlight: [{from: N-3, to: N-2}]
    tests: [nextIndex, matchIndex]
    steps:
      - question:
          prompt: Which values will N-2 start with for N-3?
          choices:
            - incorrect: nextIndex 3, matchIndex 2
              explanation: The leader counts copies by matchIndex. Setting it to nextIndex minus one would count an entry that N-3 does not have.
              outcome: {nextIndex: {N-2: {N-3: 3}}, matchIndex: {N-2: {N-3: 2}}}
            - incorrect: nextIndex 2, matchIndex 1
              explanation: You can see where N-3's log ends, but N-2 cannot. A vote does not carry that information.
              outcome: {nextIndex: {N-2: {N-3: 2}}, matchIndex: {N-2: {N-3: 1}}}
            - correct: nextIndex 3, matchIndex 0
              explanation: nextIndex is a guess, N-2's last index plus one. matchIndex is a fact, so it stays 0 until N-3 acknowledges something.
              outcome: {nextIndex: {N-2: {N-3: 3}}, matchIndex: {N-2: {N-3: 0}}}
      - deliver: {from: N-3, to: N-2}
      - expect: {leaders: N-2, nextIndex: {N-2: {N-3: 3}}, matchIndex: {N-2: {N-3: 0}}}
  - title: What one check proves
    stage: cluster
    startOver:
      steps:
        - timeout: N-2
        - drain
        - request: {node: N-2, command: set x 1}
        - drain
        - request: {node: N-2, command: add x 2}
        - drain
        - crash: N-2
        - restart: N-2
        - timeout: N-2
        - drain
        - request: {node: N-2, command: add x 4}
        - drain
        - crash: N-2
        - timeout: N-3
        - drain
        - request: {node: N-3, command: add x 8}
        - drain: {nodes: [N-2]}
    text: |
      N-3 has sent a new command as entry 4. The message names only entry 3 from term 2. It contains neither that entry's
      command nor anything about entries 1 and 2.
    highlight: [{from: N-3, to: N-1}]
    tests: [Log Matching]
    steps:
      - question:
          prompt: If N-1 accepts, which of its entries are certain to equal N-3's?
          choices:
            - incorrect: Only entry 4
              explanation: A term has one leader, which creates one entry per index. So equal indexes and terms mean equal commands.
              outcome: {log: {N-1: different from N-3}}
            - incorrect: Only entries 3 and 4
              explanation: Consider what N-1 had to check before it stored entry 3.
              outcome: {log: {N-1: different from N-3}}
            - correct: Every entry from 1 through 4
              explanation: This is *Log Matching*. An index and a term identify one entry, and N-1 stored each entry only after checking the one before it.
              outcome: {log: {N-1: same as N-3}}
      - deliver: {from: N-3, to: N-1}
      - expect: {log: {N-1: same as N-3}}
  - title: The terms along a log
    stage: cluster
    text: |
      By *Log Matching*, logs that share entry 3 are identical up to it, but may differ after it, as N-2's does. The terms
      in N-1's log read 1, 1, 2, 3.
    highlight: [{node: N-1, index: 3}, {node: N-2, index: 3}, {node: N-3, index: 3}]
    tests: [terms]
    steps:
      - question:
          prompt: Which terms could an entry that follows N-1's entry 4 have?
          choices:
            - incorrect: Any term, even 1 or 2
              explanation: N-2 must win a new, higher term before it creates entries again. N-1 also rejects every message from term 2.
              outcome: {log: {N-1: [1, 1, 2, 3, at most 2]}}
            - incorrect: Only term 3 or term 4
              explanation: A term can pass without a leader, or without a command. It then leaves no entry in any log.
              outcome: {log: {N-1: [1, 1, 2, 3, 3-4]}}
            - correct: Term 3 or higher
              explanation: Terms can repeat or skip along a log, but never fall, because a leader gives each new entry its own term. Watch term 4 get skipped.
              outcome: {log: {N-1: [1, 1, 2, 3, at least 5]}}
      - timeout: N-1
      - timeout: N-1
      - drain: {until: elected}
      - request: {node: N-1, command: add x 16}
      - expect: {log: {N-1: [1, 1, 2, 3, 5]}, violations: none}
