title: The others replace an isolated leader
steps: [{timeout: N-1}, drain, {isolate: N-1}, {timeout: N-2}, drain, heal, {heartbeat: N-2}, drain]
