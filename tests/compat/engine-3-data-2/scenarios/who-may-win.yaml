# yaml-language-server: $schema=schema.json
title: Who may win an election?
about: |
  A leader's log is the model for all others. So somebody who misses a committed command must not become leader:
  the command would be gone.

  But a voter does not know what is committed. All it can do is compare two logs, its own and the candidate's. See
  how that is enough (§5.4.1).
tags: [basics, election, safety]
rules: {maxEntries: 10}
sections:
  - title: N-3 misses a command
    prose: |
      N-1 leads. While N-3 is cut off, `set x 1` is committed by N-1 and N-2. Then N-1 takes two more commands, and
      crashes before it can send them.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: {node: N-1, command: set x 1}
      - drain
      - ask: {node: N-1, command: set x 2}
      - ask: {node: N-1, command: set x 3}
      - drop: {from: N-1, all: true}
      - crash: N-1
      - rejoin: N-3
      - expect:
          log: {N-1: [1, 1 set x 1, 1 set x 2, 1 set x 3], N-2: [1, 1 set x 1], N-3: [1]}
  - title: N-3 stands for election
    prose: |
      N-3 can be reached again. It is the first to lose patience, enters term 2, and asks for votes. Its request says
      where its log ends: at entry 1.
    tests: [election restriction]
    steps:
      - timeout: N-3
      - question:
          words: N-3 asks N-2 for its vote in term 2. What will N-2 reply?
          choices:
            - wrong: "Yes: term 2 is newer than its own term"
              why: N-2 enters term 2, that is true. But a newer term alone wins no vote.
            - right: "No: its own log goes further"
              why: N-2 has an entry 2, and N-3 does not. N-2 cannot know whether that entry is committed, so it takes no risk.
            - wrong: "Nothing: it still follows N-1"
              why: N-1 is in term 1, and the request is of term 2. The newer term counts.
      - deliver: {from: N-3, to: N-2}
      - expect: {vote: {N-2: none}, term: {N-2: 2}, notes: {N-2: vote-log}}
      - drain
      - question:
          words: N-3 has not won, and N-1 is down. Who can be elected now?
          node: N-2
          why: Its log goes as far as entry 2. N-3 can vote for it, for it has nothing that N-2 lacks.
          wrong:
            N-1: It is down. Nobody who is down can ask for votes.
            N-3: N-2 rejects it every time, as long as its log ends before that of N-2.
  - title: Another try
    prose: |
      N-2 stands for election, and wins term 3 with the vote of N-3. It appends its first entry, the no-op of term 3, and sends N-3 everything
      that it lacks.

      Then N-2 crashes, and N-1 comes back. N-1 still has the two commands that nobody else has seen.
    steps:
      - timeout: N-2
      - drain
      - expect: {leaders: N-2, log: {N-3: [1, 1, 3]}}
      - crash: N-2
      - restart: N-1
      - timeout: N-3
      - expect:
          log: {N-1: [1, 1, 1, 1], N-3: [1, 1, 3]}
      - question:
          words: N-3 asks N-1 for its vote. N-3 has 3 entries, the last one of term 3. N-1 has 4 entries, the last one of term 1. What will N-1 reply?
          choices:
            - wrong: "No: its own log is longer"
              why: Length counts only if both logs end with the same term.
            - right: "Yes: the log of N-3 ends with a later term"
              why: The term of the last entry is compared first. An entry of term 3 comes from a leader that a majority elected when term 1 was over.
            - wrong: "No: both logs have something that the other lacks"
              why: Then nobody could ever win here. Of two logs one is always at least as good as the other.
  - title: N-1 replies
    prose: |
      N-1 votes for N-3, which leads term 4. Now the log of N-3 is the model, and N-1 has to give up what differs.
    tests: [last log term]
    steps:
      - drain: {until: {elected: N-3}}
      - expect: {leaders: N-3, vote: {N-1: N-3}}
      - question:
          words: N-1 will lose `set x 2` and `set x 3`. Is a promise to a client broken by that?
          choices:
            - wrong: "Yes: N-1 had taken both commands"
              why: To take a command is no promise yet. The clients are still waiting for an answer.
            - right: "No: they were never committed"
              why: They were on one node of three. No client was told that they are done, so the clients can ask again.
            - wrong: "No: newer commands always replace older ones"
              why: A committed command is never replaced, however old it is. Here `set x 1` stays.
      - drain
      - expect:
          log: {N-1: [1 no-op, 1 set x 1, 3 no-op, 4 no-op], N-3: [1 no-op, 1 set x 1, 3 no-op, 4 no-op]}
          violations: none
