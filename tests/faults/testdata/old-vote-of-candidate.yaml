# N-3 rejects N-1 in term 3 because of its vote from term 1, so no sentence may place that vote in term 3.
title: A candidate keeps the vote of an earlier term
profile: raftengine
steps: [{campaign: N-1}, drain, {isolate: N-3}, {campaign: N-3}, drain, {stepDown: N-1}, {campaign: N-1}, drain, heal, {stepDown: N-1}, {campaign: N-1}, {deliver: {from: N-1, to: N-3}}, drain]
