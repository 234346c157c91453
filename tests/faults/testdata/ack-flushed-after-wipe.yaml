# The acknowledgment waits for the follower's disk, so the event that sends it is not the one that handled the request.
title: A follower flushes an entry after the leader was wiped and elected again
nodes: 3
disk: {mode: buffered}
steps:
  - timeout: N-1
  - flush: N-1
  - deliver: {from: N-1, to: N-2}
  - flush: N-2
  - deliver: {from: N-2, to: N-1}
  - flush: N-1
  - drop: {to: N-3, type: RequestVote}
  - deliver: {from: N-1, to: N-2}
  - crash: N-1
  - wipe: N-1
  - restart: N-1
  - timeout: N-1
  - flush: N-1
  - deliver: {from: N-1, to: N-3, type: RequestVote}
  - flush: N-3
  - deliver: {from: N-3, to: N-1, type: RequestVoteReply}
  - flush: N-2
  - deliver: {from: N-2, to: N-1}
  - expect: {notes: {N-1: reply-before-wipe}}
