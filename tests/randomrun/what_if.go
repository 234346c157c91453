package randomrun

import (
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// PlaygroundMix returns the actions of a user of the playground: commands, crashes and isolations that mostly aim at the
// leader, and dropped messages. Time passes between them if isTimed is true. Otherwise the user delivers the messages.
func PlaygroundMix(isTimed bool) Mix {
	atLeader := func(d *Draw, a *sim.Action) { a.Node = d.Leader() }
	mix := Mix{}.Moves(4, Request("set x VALUE", "add x 1", "get x").With(atLeader)).
		Moves(1, Verb(sim.Crash).With(atLeader), Verb(sim.Isolate).With(atLeader)).
		Verbs(3, sim.Restart).Verbs(1, sim.Heal, sim.Drop, sim.Compact)
	if isTimed {
		return mix.Moves(14, Policy(sim.Timed, 60))
	}
	return mix.Verbs(3, sim.Timeout, sim.Deliver).Moves(2, Verb(sim.Heartbeat).With(atLeader)).Moves(8, Policy(sim.Timed, 30))
}

// WhatIf returns random changes of one past message in journal, or of its whole broadcast. It returns nil if the journal
// has no message to change.
func (g Generator) WhatIf(journal *trace.Journal) []sim.Action {
	broadcasts := map[trace.MessageID][]trace.Message{}
	endings := map[trace.MessageID]trace.Kind{}
	var ended, requests []trace.MessageID
	for e := range journal.Events(0) {
		created := append([]trace.Message(nil), e.NewMessages...)
		for _, m := range created {
			broadcasts[m.ID] = created
		}
		if e.Kind == trace.ClientRequest {
			requests = append(requests, e.Message)
		}
		if e.Kind == trace.Handle || e.Kind == trace.Drop {
			endings[e.Message], ended = e.Kind, append(ended, e.Message)
		}
	}
	if len(ended) == 0 {
		return nil
	}
	// Early messages have more consequences, and are seldom idle heartbeats.
	id := ended[g.Rand.IntN(1+g.Rand.IntN(len(ended)))]
	if len(requests) > 0 && g.Rand.IntN(6) == 0 { // A delayed request can change the results of other requests.
		if request := requests[g.Rand.IntN(len(requests))]; endings[request] == trace.Handle {
			return []sim.Action{{Do: sim.Delay, Message: request, Ms: 100}}
		}
	}
	change := sim.Action{Do: sim.Drop, Message: id}
	switch {
	case endings[id] == trace.Drop:
		change.Do = sim.Deliver
	case g.Rand.IntN(3) == 0:
		change.Do, change.Ms = sim.Delay, []int64{0, 20, 300, 300}[g.Rand.IntN(4)]
	}
	broadcast := broadcasts[id]
	isOneType := broadcast[0].Type == broadcast[len(broadcast)-1].Type
	if !isOneType || broadcast[0].To.IsClient() || g.Rand.IntN(3) > 0 {
		return []sim.Action{change}
	}
	var changes []sim.Action
	for _, m := range broadcast {
		if change.Message = m.ID; endings[m.ID] == endings[id] {
			changes = append(changes, change)
		}
	}
	return changes
}
