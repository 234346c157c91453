title: A response says whether the request can still be applied
rules: {exactlyOnce: true}
steps:
  - timeout: N-1
  - drain
  - request: {node: N-2, command: add x 1}
  - retry: N-3
  - retry: N-1
  - deliver: {type: AppendEntries, to: N-2}
  - timeout: N-2
  - deliver: {type: RequestVote, to: N-1}
  - drain
  - retry: N-3
  - retry: N-2
  - expect:
      responses:
        - redirect N-1 (not applied)
        - redirect N-1 (not applied)
        - retry (outcome unknown)
        - redirect N-2 (outcome unknown)
        - result x = 1
