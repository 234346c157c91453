# yaml-language-server: $schema=schema.json
title: Why a leader?
about: |
  Three computers keep the same data, so that one of them may fail. Raft calls them *nodes*. But what if two
  clients want different things at the same moment? Then somebody has to say what comes first.

  In Raft that is the **leader**. And because a leader can fail, too, there is a **term**: a number that says
  which leader is the newest.
tags: [basics, terms]
clients: 2
sections:
  - title: A client asks N-2
    prose: |
      Three nodes have just started. None of them leads. A client wants to store `x = 1`, and happens to ask N-2.
    tests: [clients need a leader]
    steps:
      - question:
          words: What will N-2 tell the client?
          choices:
            - wrong: "Done: x is 1"
              why: At the same moment another client could tell N-3 that x is 2. Then the copies would differ, and nobody could say which of them is right.
            - wrong: "Ask N-1, it is the first"
              why: The numbers are only names. No node leads because of its number.
            - right: "Try again later"
              why: Only a leader takes commands, and N-2 knows of none. So it promises nothing.
      - ask: {node: N-2, command: set x 1}
      - expect: {answers: retry, log: []}
  - title: N-1 is elected
    prose: |
      N-1 asks the others for their votes, and gets them. The next lesson shows how that goes. Here it is enough
      that N-1 leads now, and that the others follow it.

      It leads *term* 1. A term is a time with a number, and has one leader at most.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - expect: {leaders: N-1, follows: N-1, term: 1}
      - question:
          words: "Two clients ask at the same moment: one wants `x = 1`, the other `x = 2`. Which node decides what comes first?"
          node: N-1
          why: The leader puts all commands into one order. The others take over that order.
          wrong: It follows N-1. If each node chose an order of its own, x would be 1 here and 2 there.
  - title: Two clients at once
    prose: |
      N-1 writes both commands into its *log*, one behind the other. The log is a numbered list. (Its first entry,
      the no-op, does nothing: a new leader begins with one.)

      The others copy the log. All nodes apply the same commands in the same order, so all end with the same x.
    uses: [log replication]
    steps:
      - ask: {node: N-1, client: C-1, command: set x 1}
      - ask: {node: N-1, client: C-2, command: set x 2}
      - expect:
          log: {N-1: [1 no-op, 1 set x 1, 1 set x 2], N-2: [1 no-op]}
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 1 set x 2]
          stateMachine: {all: {x: 2}}
      - question:
          words: Now N-1 crashes, and N-2 is elected in its place. Which term does N-2 lead?
          choices:
            - wrong: "Term 1: it goes on where N-1 stopped"
              why: A term never passes from one leader to another. Else two nodes could both speak for term 1, and nobody could tell whose word counts.
            - right: "Term 2"
              why: Each election begins a new term, with the next number. A higher number always means a newer leader.
            - wrong: "None, until N-1 is back"
              why: Nobody has to wait. Two of three nodes are enough to elect a leader. That is why there are three.
  - title: After the crash
    prose: |
      N-2 hears nothing from N-1 any more, and asks for votes in term 2. N-3 gives it its vote. No data are lost:
      both have the whole log.

      Then N-1 starts again. It remembers term 1, and knows nothing of the election. N-2 sends a short message to each of
      the others. Like every message it carries its sender's term.
    tests: [terms]
    steps:
      - crash: N-1
      - timeout: N-2
      - drain
      - restart: N-1
      - heartbeat: N-2
      - expect: {leaders: N-2, term: {N-1: 1, N-2: 2, N-3: 2}}
      - question:
          words: Which message tells N-1 that there is a newer leader?
          message: {from: N-2, to: N-1}
          why: It says "term 2". N-1 knows only term 1. The higher number is the newer one, so N-1 will follow N-2.
          wrong: That one goes to N-3. It was there when N-2 was elected, and knows of term 2 already.
  - title: The higher number counts
    prose: |
      N-1 reads the message, enters term 2, and follows N-2. Nobody had to argue: they compared two numbers.
    tests: [terms]
    steps:
      - deliver: {from: N-2, to: N-1}
      - expect: {term: 2, follows: {N-1: N-2}}
      - drain
      - expect: {leaders: N-2, log: [1, 1, 1, 2], violations: none}
