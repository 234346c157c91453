title: Either of two disabled rules lets a node vote twice
rules: {persistsVote: false, persistsTerm: false}
steps: [{timeout: N-1}, {timeout: N-2}, {deliver: {from: N-1, to: N-3}}, {deliver: {from: N-3, to: N-1}}, {crash: N-3}, {restart: N-3}, {deliver: {from: N-2, to: N-3}}, {deliver: {from: N-3, to: N-2}}]
