# yaml-language-server: $schema=schema.json
title: Two logs that differ
about: |
  Two leaders, one after the other, have written different things in the same places of their logs. Both logs look
  whole. How does anybody notice? And who has to give way?

  It takes a single question, asked again and again: "do we agree on the entry before this one?" (§5.3)
tags: [log, recovery]
sections:
  - title: N-1 writes for itself
    prose: |
      N-1 leads term 1 and is cut off. It does not notice, and takes two more commands. They stay with it alone.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-1
      - ask: {node: N-1, command: set x 1}
      - ask: {node: N-1, command: set x 2}
      - expect: {log: {N-1: [1 no-op, 1 set x 1, 1 set x 2], N-3: [1 no-op]}}
  - title: The others write something else
    prose: |
      N-2 is elected in term 2. A command is committed there, in the same place where N-1 has another one. Then N-2
      crashes, and N-1 is back. N-3 stands for election.
    steps:
      - timeout: N-2
      - drain
      - ask: {node: N-2, command: set x 7}
      - drain
      - crash: N-2
      - rejoin: N-1
      - expect:
          log: {N-1: [1 no-op, 1 set x 1, 1 set x 2], N-3: [1 no-op, 2 no-op, 2 set x 7]}
          answers: result x = 7
      - timeout: N-3
      - question:
          words: N-3 has its own vote and needs one more. Who will give it?
          node: N-1
          why: Both logs have three entries, and that of N-3 ends with the later term. So N-1 has to vote for it.
          wrong:
            N-2: It is down. Nobody who is down can vote.
            N-3: It has voted for itself already, and has no second vote.
      - drain: {until: {elected: N-3}}
      - expect: {leaders: N-3, vote: {N-1: N-3}}
  - title: "Do we agree?"
    prose: |
      N-3 leads now. It has added an entry 4, the no-op of its term, and sends it to N-1. The message says what comes
      before it, too: "entry 3, of term 2".
    tests: [consistency check]
    steps:
      - question:
          words: N-1 has an entry 3, but of term 1. What will it reply?
          choices:
            - wrong: "Stored: it has an entry 3"
              why: An entry 3 is not enough. Behind a different entry the rest would be different, too, and nobody would notice.
            - right: "Rejected: that is another entry 3"
              why: Number and term together say which entry is meant. If both are the same, the entries are, and so is all before them.
            - wrong: "Rejected: term 1 came first"
              why: Nobody keeps an entry for being older. N-1 only says that the two logs do not agree there.
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - expect: {log: {N-1: [1, 1, 1]}, notes: {N-1: prev-conflict}}
      - question:
          words: N-1 has rejected entry 4. What will N-3 try next?
          choices:
            - wrong: "The same message once more"
              why: The reply would be the same for ever. Something has to change.
            - wrong: "To delete the log of N-1 and send everything"
              why: That would work, but a log can have millions of entries, and most of them agree.
            - right: "The entry before it"
              why: N-3 goes one step back, and asks about entry 2. It goes on like this until the two logs agree.
  - title: The next try
    prose: |
      N-3 asks about entry 2 next. There the terms differ as well, so N-1 rejects again. The leader takes another step
      back.
    tests: [log repair]
    steps:
      - deliver: {from: N-1, to: N-3, type: AppendEntriesReply}
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - deliver: {from: N-1, to: N-3, type: AppendEntriesReply}
      - expect: {log: {N-1: [1, 1, 1]}, next: {N-3: {N-1: 2}}}
      - question:
          words: Both logs agree on entry 1. Each node has another entry 2, and only one can stay. Who has to give way?
          node: N-1
          why: The leader's log is the model. N-1 may delete its entries, for they were never committed.
          wrong:
            N-3: It leads. A leader never deletes or changes what is in its own log, it only adds to it.
            N-2: It is down. What is on its disk stays as it is.
  - title: Common ground
    prose: |
      N-3 sends its entry 2, "behind entry 1, of term 1". That fits. N-1 deletes its own entries 2 and 3 and stores the
      new one. From here on it gets one entry after the other, until it has all that the leader has.
    tests: [log repair]
    steps:
      - deliver: {from: N-3, to: N-1, type: AppendEntries}
      - expect: {log: {N-1: [1, 2]}}
      - drain
      - expect:
          log: {N-1: [1 no-op, 2 no-op, 2 set x 7, 3 no-op], N-3: [1 no-op, 2 no-op, 2 set x 7, 3 no-op]}
          violations: none
