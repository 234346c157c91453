title: An earlier heartbeat arrives last
steps: [{timeout: N-1}, drain, {heartbeat: N-1}, drain, {heartbeat: N-1}, {delay: {from: N-1, to: N-2}}, {heartbeat: N-1}, drain, {release: {from: N-1, to: N-2}}, drain]
