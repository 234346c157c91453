title: A node with a higher term asks for pre-votes
steps: [{timeout: N-1}, drain, {isolate: N-3}, {timeout: N-3}, drain, {override: {node: N-3, rules: {preVote: true}}}, heal, {timeout: N-3}, drain]
