title: A follower serves a read
rules: {readIndex: true, followerReads: true}
steps: [{timeout: N-1}, drain, {request: {node: N-3, command: get x}}, drain]
