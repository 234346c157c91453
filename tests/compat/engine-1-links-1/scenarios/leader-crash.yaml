title: The leader crashes
about: |
  A leader crashes with one command committed and one that nobody else has
  heard of. The committed command survives; the other one does not, and no
  client was ever told that it would.
tags: [basics, crash, election]
sections:
  - title: One command is safe
    prose: |
      N-1 leads, and the command `set x 1` is stored by all and committed.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          answers: result x = 1
          commit: 2
  - title: One command is lost
    prose: |
      The leader takes another command and crashes before it reaches anyone.
      What it stored is on its disk. Nobody else knows of it, and the client
      still waits.
    tests: [crash]
    steps:
      - ask: { node: N-1, command: set x 2 }
      - drop: { from: N-1, all: true }
      - crash: N-1
      - expect:
          roles: { N-1: down }
          log: { N-1: [1, 1, 1 set x 2], N-2: [1, 1], N-3: [1, 1] }
          answers: none
          waiting: 0
  - title: The others go on
    prose: |
      N-2 hears no more heartbeats and stands for election. Its log holds
      everything that is committed, so N-3 can vote for it: two of three. The
      new leader commits a command of its own term, and with it everything
      before.
    tests: [election after a crash, leader completeness]
    steps:
      - timeout: N-2
      - drain
      - ask: { node: N-2, command: add x 10 }
      - drain
      - expect:
          leaders: N-2
          answers: result x = 11
          term: { N-2: 2, N-3: 2 }
  - title: The old leader returns
    prose: |
      N-1 restarts from its disk: a follower, still in term 1, with an entry
      that the others never saw. The first heartbeat brings it into term 2. The
      entry conflicts with the leader's, so it is deleted and replaced (§5.3).
      Of `set x 2` nothing is left.
    tests: [restart, log repair]
    steps:
      - restart: N-1
      - expect:
          roles: { N-1: follower }
          term: { N-1: 1 }
          commit: { N-1: 0 }
          store: { N-1: {} }
      - heartbeat: N-2
      - drain
      - heartbeat: N-2
      - drain
      - expect:
          log: [1 start, 1 set x 1, 2 start, 2 add x 10]
          commit: 4
          store: { all: { x: 11 } }
          violations: none
