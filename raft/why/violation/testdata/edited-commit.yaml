title: An entry that is given as committed is on a majority, but a later term can replace it
steps:
  - edit: {node: N-1, term: 4, append: [1, 2], commit: 2}
  - edit: {node: N-2, term: 4, append: [1, 2]}
  - edit: {node: N-3, term: 4, append: [1, 3]}
  - timeout: N-3
  - drain: {until: elected}
  - expect: {violations: Leader Completeness}
