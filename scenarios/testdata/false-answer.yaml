title: A question whose marked answer is false
sections:
  - title: Election
    steps:
      - timeout: N-1
      - drain
  - title: Alone
    text: The leader is cut off and gets a write.
    steps:
      - partition: [[N-1], [N-2, N-3]]
      - request: {node: N-1, command: set x 1}
      - question:
          prompt: Will the write commit?
          choices:
            - correct: Yes
              explanation: One of three is not a majority.
              outcome: {commit: {N-1: 2}}
            - incorrect: No
              explanation: It needs two of three.
              outcome: {commit: {N-1: 1}}
      - drain
      - expect: {commit: {N-1: 1}}
