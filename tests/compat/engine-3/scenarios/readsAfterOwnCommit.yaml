title: A leader that does not know yet what is committed
about: |
  A new leader has every committed entry in its log. Which ones are committed it learns when it commits one of
  its own term. Until then its state machine may lag behind, and reads have to wait (§8, diss. §6.4). etcd#7331
  and tikv#1634 are about that.
tags: [bug, reads, crash]
profile: paper
rules: { readsAfterOwnCommit: false, readsWithoutLog: true }
sections:
  - title: x is 1, and the leader is gone
    prose: |
      `set x 1` is stored by N-1 and N-2, and the client knows that it was done. N-2 has not heard yet that it is
      committed. Then N-1 crashes.
    uses: [leader election, log replication]
    steps:
      - timeout: N-1
      - drain
      - heartbeat: N-1
      - drain
      - ask: { node: N-1, command: set x 1 }
      - deliver: { from: N-1, to: N-2 }
      - deliver: { from: N-2, to: N-1 }
      - drop: { from: N-1, to: N-3 }
      - crash: N-1
      - expect:
          answers: result x = 1
          commit: { N-2: 1 }
  - title: A read at the new leader
    prose: |
      N-2 is elected, and is asked for x. N-3 replies to its heartbeats: N-2 does lead. But it takes its commit
      index of 1 for all there is, and has not applied entry 2. It answers that x is not set.
    tests: [reads wait for an entry of the leader's own term]
    steps:
      - timeout: N-2
      - deliver: { from: N-2, to: N-3 }
      - deliver: { from: N-3, to: N-2 }
      - ask: { node: N-2, command: get x }
      - drain: { nodes: [N-2, N-3] }
      - expect:
          answers: result x is not set
          violations: [Linearizable]
