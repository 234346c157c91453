title: Log replication
about: |
  How a command becomes permanent. The leader writes it into its log, sends it
  to the followers, and waits until a majority has it. Only then does it apply
  the command and answer the client (§5.3).

  A message is lost on the way, too. Nobody notices much.
tags: [basics, log]
sections:
  - title: A leader in office
    prose: |
      N-1 is elected, and a heartbeat tells everyone that its first entry is
      committed.
    uses: [leader election]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          leaders: N-1
          log: [1 start]
          commit: 1
  - title: A command arrives
    prose: |
      The client asks the leader to set `colour` to `blue`. The leader appends
      the command to its log and sends it out. It does not apply it yet, and
      the client gets no answer yet: an entry that one node stores is lost when
      that node is lost.
    tests: [append]
    steps:
      - ask: { node: N-1, command: set colour blue }
      - expect:
          log: { N-1: [1 start, 1 set colour blue], N-2: [1 start], N-3: [1 start] }
          commit: 1
          stateMachine: { all: {} }
          answers: none
  - title: A majority stores it
    prose: |
      N-2 stores the entry and says so. The leader counts itself and N-2: two
      of three. The entry is committed; the leader applies it and answers. The
      message to N-3 gets lost.
    tests: [commitment]
    steps:
      - drop: { from: N-1, to: N-3, type: AppendEntries }
      - deliver: { from: N-1, to: N-2, type: AppendEntries }
      - deliver: { from: N-2, to: N-1, type: AppendEntriesReply }
      - expect:
          commit: { N-1: 2, N-2: 1, N-3: 1 }
          stateMachine: { N-1: { colour: blue }, N-2: {}, N-3: {} }
          answers: result colour = blue
          log: { N-3: [1 start] }
  - title: The rest follows
    prose: |
      With its next heartbeat the leader tells the commit index to everyone,
      and sends N-3 the entry again: it goes on until every follower has every
      entry. One heartbeat later the followers have all they need.
    tests: [retry, commit index of followers]
    steps:
      - heartbeat: N-1
      - drain
      - heartbeat: N-1
      - drain
      - expect:
          log: [1 start, 1 set colour blue]
          commit: 2
          stateMachine: { all: { colour: blue } }
          violations: none
