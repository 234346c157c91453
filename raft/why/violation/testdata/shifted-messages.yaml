title: A harmless rule changes the IDs of the messages that later steps deliver
rules: {countsVotersOnce: false, votesOncePerTerm: false}
nodes: 5
steps:
  - timeout: N-1
  - deliver: {to: N-2}
  - duplicate: {from: N-2, to: N-1}
  - deliver: {to: N-1, all: true}
  - drop: {from: N-1, all: true}
  - timeout: N-2
  - timeout: N-3
  - timeout: N-3
  - deliver: {from: N-2, to: N-4}
  - deliver: {from: N-2, to: N-5}
  - deliver: {from: N-3, to: N-4, nth: 2}
  - deliver: {from: N-3, to: N-5, nth: 2}
  - deliver: {to: N-2, type: RequestVoteReply, all: true}
  - deliver: {to: N-3, type: RequestVoteReply, all: true}
  - expect: {violations: Election Safety}
