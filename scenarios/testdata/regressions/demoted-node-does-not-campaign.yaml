title: A demoted node learns at once that it must not start elections
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: demote N-3}
  - drain
  - timeout: {node: N-3, allowNoEffect: true}
  - expect: {notes: {N-3: learner-does-not-campaign}, leaders: N-1, term: 1, pending: 0}
