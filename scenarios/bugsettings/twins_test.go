package bugsettings_test

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// twins maps a node of a three-node run to the node that imitates it in a five-node run. Any two of the
// three nodes are a majority of five together with their twins, and no single node is. The schedule of
// a three-node run therefore has the same outcome on five nodes.
var twins = map[raft.NodeID]raft.NodeID{2: 4, 3: 5}

// withTwin returns id, followed by its twin if it has one.
func withTwin(id raft.NodeID) []raft.NodeID {
	if twin, ok := twins[id]; ok {
		return []raft.NodeID{id, twin}
	}
	return []raft.NodeID{id}
}

// twinReplay repeats a three-node run on five nodes. It takes only actions that a user can take. It
// skips an action that is impossible, because only the outcome matters.
type twinReplay struct {
	small, large *sim.Run
	// counterparts maps a message of the small run to the messages that stand for it in the large run.
	counterparts map[trace.MessageID][]trace.MessageID
}

// replayOnFiveNodes repeats the schedule of small, which has three nodes, on a cluster with the given
// five-node configuration.
func replayOnFiveNodes(small *sim.Run, config sim.Config) (*sim.Run, error) {
	large, err := sim.NewRun(config)
	if err != nil {
		return nil, err
	}
	r := twinReplay{small, large, map[trace.MessageID][]trace.MessageID{}}
	for e := range small.Journal().Events(0) {
		start := large.Journal().Len()
		r.repeat(e)
		r.synchronizeTwins()
		r.pairMessages(e, start)
	}
	return large, nil
}

func (r *twinReplay) apply(a sim.Action) { _ = r.large.Apply(a) }

// repeat takes the actions that correspond to the event e. It leaves out losses and partitions, because
// a lost message is simply never delivered.
func (r *twinReplay) repeat(e *trace.Event) {
	if e.Action == 0 {
		return
	}
	cause := r.small.Action(e.Action)
	switch e.Kind {
	case trace.Timeout:
		r.apply(sim.Action{Do: sim.Timeout, Node: e.Node})
	case trace.Heartbeat:
		r.apply(sim.Action{Do: sim.Heartbeat, Node: e.Node})
	case trace.ClientRequest:
		r.apply(sim.Action{Do: sim.Request, Node: e.NewMessages[0].To, Command: e.NewMessages[0].Text, Hold: sim.HoldBoth})
	case trace.Handle:
		r.applyToCounterparts(sim.Deliver, e.Message)
	case trace.Duplicate:
		r.applyToCounterparts(sim.Duplicate, e.Message)
	case trace.Flush:
		if cause.Do != sim.Flush {
			cause = sim.Action{Do: sim.Flush, Node: e.Node}
		}
		r.applyWithTwin(cause)
	case trace.Crash, trace.Restart, trace.Compact:
		r.applyWithTwin(cause)
	case trace.Transfer, trace.Clock:
		r.apply(cause)
	}
}

func (r *twinReplay) applyToCounterparts(verb sim.Verb, message trace.MessageID) {
	for _, id := range r.counterparts[message] {
		r.apply(sim.Action{Do: verb, Message: id})
	}
}

func (r *twinReplay) applyWithTwin(a sim.Action) {
	for _, a.Node = range withTwin(a.Node) {
		r.apply(a)
	}
}

// synchronizeTwins delivers the messages between each node and its twin, so that the twin votes for
// the node and copies its log.
func (r *twinReplay) synchronizeTwins() {
	for {
		m, found := r.findMessageBetweenTwins()
		if !found || r.large.Apply(sim.Action{Do: sim.Deliver, Message: m.ID}) != nil {
			return
		}
		for r.large.Apply(sim.Action{Do: sim.Flush, Node: twins[m.From]}) == nil {
		}
	}
}

func (r *twinReplay) findMessageBetweenTwins() (trace.Message, bool) {
	for _, node := range r.large.Journal().Last().Nodes[1:] {
		for _, p := range node.Inbox.All() {
			if m := p.Message; twins[m.From] == m.To || twins[m.To] == m.From {
				return m, true
			}
		}
	}
	return trace.Message{}, false
}

// pairMessages finds the counterparts of the messages that e created, among those that the large run
// created after its event start.
func (r *twinReplay) pairMessages(e *trace.Event, start int) {
	for _, m := range e.NewMessages {
		for later := range r.large.Journal().Events(start) {
			for _, c := range later.NewMessages {
				hasSameEnds := slices.Contains(withTwin(m.From), c.From) && slices.Contains(withTwin(m.To), c.To)
				if hasSameEnds && c.Type == m.Type {
					r.counterparts[m.ID] = append(r.counterparts[m.ID], c.ID)
				}
			}
		}
	}
}
