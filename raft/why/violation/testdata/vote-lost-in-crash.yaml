title: A crash erases a vote that was sent before its flush
disk: buffered
rules: {votesAfterFlush: false}
steps:
  - timeout: N-1
  - flush: N-1
  - deliver: {from: N-1, to: N-2}
  - deliver: {from: N-2, to: N-1}
  - crash: N-2
  - restart: N-2
  - timeout: N-3
  - flush: N-3
  - deliver: {from: N-3, to: N-2}
  - deliver: {from: N-2, to: N-3}
