title: The user's next action delays a message of the same broadcast
steps: [{timeout: N-1}, {deliver: {from: N-1, to: N-2}}, {delay: {from: N-1, to: N-3}}, drain]
