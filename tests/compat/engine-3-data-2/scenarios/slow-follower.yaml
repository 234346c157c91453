# yaml-language-server: $schema=schema.json
title: A slow follower catches up
about: |
  One of three nodes is cut off for a while. The others go on without it. When it is back, it has to get what it
  missed: completely, and in the right order.

  Watch how little is needed for it.
tags: [basics, log]
rules: {maxEntries: 10}
sections:
  - title: N-3 is cut off
    prose: |
      N-1 leads, and all logs are equal. Then N-3 loses its connection. The client knows nothing of it, and asks
      for two more commands.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - isolate: N-3
      - ask: {node: N-1, command: set x 1}
      - ask: {node: N-1, command: set y 2}
      - expect: {log: {N-1: [1 no-op, 1 set x 1, 1 set y 2], N-3: [1 no-op]}}
      - question:
          words: N-3 cannot be reached. Will the client get its answers?
          choices:
            - wrong: "No: the leader waits for N-3"
              why: Then one broken cable would stop everything.
            - right: "Yes: N-1 and N-2 are enough"
              why: Two of three nodes store the commands. That is a majority.
            - wrong: "Yes: a leader needs nobody"
              why: A leader alone can promise nothing. Without N-2 the client would have to wait.
  - title: Without N-3
    prose: |
      N-2 stores both commands, and the client has its answers. The log of N-3 stays as short as it was.
    tests: [majority]
    steps:
      - drain
      - expect:
          answers: [result x = 1, result y = 2]
          log: {N-2: [1, 1, 1], N-3: [1]}
      - rejoin: N-3
      - question:
          words: The connection of N-3 works again. What brings it the two commands?
          choices:
            - wrong: "N-3 notices the gap and asks for them"
              why: It cannot notice. Its log has no gap, it only ends early.
            - wrong: "The client sends them again"
              why: The client has its answers. For the client the matter is closed.
            - right: "The leader's next heartbeat"
              why: A leader sends heartbeats all the time. Each one carries what the follower still lacks.
  - title: N-3 is back
    prose: |
      The leader keeps a note for each follower: how far do our logs agree? For N-2 that is entry 3, for N-3 it is
      entry 1. So the two heartbeats are not alike.
    tests: [next index, match index]
    steps:
      - heartbeat: N-1
      - expect: {match: {N-1: {N-2: 3, N-3: 1}}}
      - deliver: {from: N-1, to: N-3}
      - expect:
          log: {N-3: [1 no-op, 1 set x 1, 1 set y 2]}
      - drain
      - expect:
          log: [1 no-op, 1 set x 1, 1 set y 2]
          stateMachine: {all: {x: 1, y: 2}}
  - title: A new leader knows less
    prose: |
      N-3 is cut off once more, and misses `set z 3`. Then it comes back, and N-1 crashes. N-2 is elected.

      A new leader has no notes about the others. It begins with a guess: "everyone has what I have". So it sends
      N-3 only its newest entry, number 5, and adds: "this one follows entry 4".
    tests: [consistency check]
    steps:
      - isolate: N-3
      - ask: {node: N-1, command: set z 3}
      - drain
      - rejoin: N-3
      - crash: N-1
      - timeout: N-2
      - drain: {until: {elected: N-2}}
      - expect:
          leaders: N-2
          log: {N-2: [1, 1, 1, 1, 2], N-3: [1, 1, 1]}
      - question:
          words: N-3 has no entry 4. What will it do with entry 5?
          choices:
            - wrong: "Store it as entry 5, and leave a gap"
              why: A log never has gaps. Else nobody could say what is to be applied next.
            - right: "Reject it"
              why: A follower takes an entry only if it has the one before it. So its log is always the beginning of the leader's.
            - wrong: "Store it as entry 4"
              why: Then entry 4 would be something else here than on N-2. An entry has the same number everywhere.
  - title: N-3 replies
    prose: |
      N-3 rejects. Now N-2 knows that its guess was wrong. It goes back by one entry and tries again: "entry 4 follows
      entry 3". That fits.
    tests: [retry]
    steps:
      - deliver: {from: N-2, to: N-3, type: AppendEntries}
      - expect: {log: {N-3: [1, 1, 1]}}
      - drain
      - expect:
          log: {N-2: [1, 1, 1, 1, 2], N-3: [1, 1, 1, 1, 2]}
          violations: none
