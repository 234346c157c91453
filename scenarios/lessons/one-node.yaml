# yaml-language-server: $schema=../schema.json
title: One node, one value
summary: Commands in a log determine a value.
description: |
  Raft keeps a service running when computers fail. This lesson starts with a single computer, and introduces the log
  that Raft copies to the others (§2).
takeaway: The same commands in the same order produce the same value, so a node with the whole log can take over, and Raft keeps the logs identical.
intro: false
tags: [basics]
nodes: 1
clients: 2
rules: {leaderNoOp: false}
hide: [terms, roles, timers, commits]
steps:
  - timeout: N-1
  - request: {node: N-1, command: set x 1, hold: request}
sections:
  - title: A service on one computer
    stage: cluster
    text: |
      Raft keeps a service running when computers fail. Start with one computer, a *node* named N-1, which stores one
      value, x. A *client* is a program that uses the service. One of the two clients has sent the *command* `set x 1`.
    steps:
      - deliver: {from: C-1}
      - expect: {log: [1 set x 1], stateMachine: {N-1: {x: 1}}, responses: result x = 1}
  - title: The log
    stage: cluster
    text: |
      N-1 recorded the command as an *entry* in its *log*, at position 1, the entry's *index*. Then it *applied* the
      command, which set x to 1. The next command, `add x 2`, is on its way.
    highlight: [{node: N-1, index: 1}]
    steps:
      - request: {node: N-1, command: add x 2, hold: request}
      - question:
          prompt: What will the log hold afterward?
          choices:
            - incorrect: Only `add x 2`
              explanation: On its own, `add x 2` does not say what x is. Its result depends on what came before it.
              outcome: {log: [1 add x 2]}
            - incorrect: Only the result, x = 3
              explanation: The node keeps the value of x separately. The log records how x got that value.
              outcome: {log: [1 set x 3]}
            - correct: Both commands, oldest first
              explanation: A new entry goes at the end of the log, at the next index. The log is the history of x.
              outcome: {log: [1 set x 1, 1 add x 2]}
      - deliver: {from: C-1}
      - expect: {log: [1 set x 1, 1 add x 2], stateMachine: {N-1: {x: 3}}}
  - title: Two commands at once
    stage: cluster
    text: |
      x is now 3. One client has sent `add x 10`, and then the other has sent `set x 5`. You are the network, so nothing
      arrives until you deliver it.
    steps:
      - request: {node: N-1, client: C-1, command: add x 10, hold: request}
      - request: {node: N-1, client: C-2, command: set x 5, hold: request}
      - task:
          goal: Make x end up as 15.
          conditions:
            - description: x is 15
              expect: {stateMachine: {N-1: {x: 15}}}
              successMessage: The order in the log decides the value. In the other order, the same two commands would have left x at 5.
          allowed: {deliver: 2}
          solution:
            - deliver: {from: C-2}
            - deliver: {from: C-1}
          hints:
            - A `set` replaces whatever came before it.
            - A message that was sent first need not arrive first.
            - x has to be 5 when `add x 10` arrives.
          mistakes:
            - expect: {stateMachine: {N-1: {x: 13}}}
              text: "`add x 10` arrived first and made x 13. `set x 5` can only come after it now, and will replace that value."
              steps:
                - deliver: {from: C-1}
            - expect: {stateMachine: {N-1: {x: 5}}, pending: 0}
              text: "`set x 5` came last, so it wiped out the 13. The order in the log decides the value."
              steps:
                - deliver: {from: C-1}
                - deliver: {from: C-2}
      - expect: {log: [1 set x 1, 1 add x 2, 1 set x 5, 1 add x 10], stateMachine: {N-1: {x: 15}}}
  - title: The node crashes
    stage: cluster
    text: |
      N-1 has *crashed*: it has stopped, as in a power failure. A client has just sent the command `get x`, which asks
      for the value of x.
    highlight: [N-1]
    steps:
      - crash: N-1
      - request: {node: N-1, command: get x, hold: request}
      - question:
          prompt: What response will the client get?
          choices:
            - incorrect: x is 15
              explanation: Only a running node can look up x and send it to the client.
              outcome: {responses: result x = 15}
            - incorrect: A message that N-1 has crashed
              explanation: A crash gives no warning, so N-1 had no chance to prepare such a message.
              outcome: {responses: retry}
            - correct: No response at all
              explanation: A crashed node is silent. The client cannot even tell whether the node is down or the network is slow.
              outcome: {responses: none}
      - deliver: {from: C-1}
      - expect: {responses: none, roles: {N-1: down}}
  - title: The node restarts
    stage: cluster
    text: |
      N-1 has *restarted*. Its log survived on disk. But its *state machine*, the part that applies commands, kept x only in
      memory, so x is gone. The client has sent `get x` again.
    steps:
      - abandon: C-1
      - restart: N-1
      - timeout: N-1
      - request: {node: N-1, command: get x, hold: request}
      - expect: {stateMachine: {N-1: {}}, applied: 0}
      - question:
          prompt: What will the client learn this time?
          choices:
            - incorrect: x has been lost for good
              explanation: The value is gone, but the log still says how it came about.
              outcome: {stateMachine: {N-1: {}}}
            - correct: x is still 15
              explanation: N-1 applies its log again. A state machine must be *deterministic*, with no clocks or random numbers, so it reaches the same value.
              outcome: {responses: result x = 15}
            - incorrect: x is 5 or 15, depending on the order
              explanation: The order was open only while the commands were in the network. Each of them now has a fixed index.
              outcome: {responses: result x = 5}
      - deliver: {from: C-1}
      - expect: {stateMachine: {N-1: {x: 15}}, applied: 5}
