title: Whom a server forgets with its commit index
about: |
  A server goes by the servers that its *log* names last, whether the entry is committed or not (§6). It sounds
  safer to wait until it is. But what is committed a server only learns: after a restart it has forgotten it, and
  with it who the servers are.
tags: [bug, membership, crash]
profile: paper
rules: { configuresOnAppend: false, jointConsensus: false }
sections:
  - title: From three servers to one
    prose: |
      N-3 leaves, then N-2. Each change is committed before the next one begins. N-1 is alone, and commits a
      command.
    uses: [leader election, membership]
    steps:
      - timeout: N-1
      - drain
      - ask: { node: N-1, command: leave N-3 }
      - drain
      - ask: { node: N-1, command: leave N-2 }
      - drain
      - ask: { node: N-1, command: set x 1 }
      - expect:
          servers: { N-1: [N-1] }
          answers: [result servers N-1 N-2, result servers N-1, result x = 1]
  - title: N-2 restarts
    prose: |
      Its log says that N-1 is the only server. But nothing in it is known to be committed yet, so N-2 goes by
      what was true at the very beginning: three servers. N-3 still thinks so, too, and votes for it.
    tests: [a configuration is in force as soon as it is in the log]
    steps:
      - crash: N-2
      - restart: N-2
      - isolate: N-1
      - timeout: N-2
      - drain: { until: elected }
      - expect: { violations: [Leader Completeness] }
