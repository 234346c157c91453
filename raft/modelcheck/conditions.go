package modelcheck

import (
	"errors"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// isMet reports whether the goal is a condition that is met in state, given how much of
// g.EventCondition has been matched.
func (g *Goal) isMet(state *trace.State, progress invariant.Progress) bool {
	return g.Holds != nil && g.EventCondition.IsMet(progress) && g.Holds(state)
}

// prepareConditions determines what the search must preserve and record for the goals that are
// conditions.
func (s *search) prepareConditions() error {
	for i := range s.goals {
		g := &s.goals[i]
		if g.Holds == nil {
			continue
		}

		s.observedAspects |= invariant.AllAspects &^ g.IndependentOf
		readsPendingMessages := g.IndependentOf&invariant.PendingMessages == 0
		if readsPendingMessages || len(g.EventCondition.Responses) > 0 {
			s.goalsReadResponses = true
		}

		if !g.EventCondition.IsEmpty() {
			if s.table.eventCondition != nil {
				return errors.New("only one goal of a search can refer to past events or responses")
			}
			s.table.eventCondition = &g.EventCondition
		}
	}
	return nil
}

// matchEvents returns the event patterns of the goal that a step of one node matches.
func (t *internTable) matchEvents(prev, cur *nodeState, out *engine.Output) uint16 {
	if t.eventCondition == nil {
		return 0
	}
	elected := cur.observed.Role == raft.Leader && prev.observed.Role != raft.Leader
	effect := invariant.Effect{Node: cur.id, Elected: elected, Notes: slices.Values(out.Notes)}
	return t.eventCondition.MatchEvents(effect)
}

// withProgress returns hist updated to record how much of [Goal.EventCondition] has been matched.
func (w *worker) withProgress(hist *history, progress invariant.Progress) *history {
	if progress == hist.progress {
		return hist
	}
	h := *hist
	h.progress = progress
	return w.internHistory(h)
}

// toTraceState converts a packed state to the form that state predicates take. As in the simulator,
// the result lists only the nodes that have joined. It is valid only until the next call.
func (w *worker) toTraceState(encoded packedStates) *trace.State {
	w.viewState.unpack(encoded, w.nodeCount)
	nodes := w.table.nodes.get()

	// The view is indexed by node ID, which starts at 1. Overwriting a node also empties its inbox.
	w.view.Nodes = w.view.Nodes[:1+w.nodeCount]
	lastJoined := 0
	for i, ref := range w.viewState.nodes {
		if ref == notJoined {
			w.view.Nodes[i+1] = trace.NodeState{}
			continue
		}
		s := nodes[ref-1] // A state stores the intern ID plus one.
		lastJoined = i + 1
		w.view.Nodes[s.id] = trace.NodeState{
			Visible:      *s.observed.Visible,
			Up:           s.up,
			Log:          s.observed.Log,
			StateMachine: s.observed.Pairs,
			Responses:    s.observed.Responses,
		}
	}

	w.fillViewInboxes()
	w.view.Nodes = w.view.Nodes[:1+lastJoined]
	return w.view
}

// fillViewInboxes puts each message of w.viewState in its receiver's inbox in w.view. The nodes' inboxes must be empty.
func (w *worker) fillViewInboxes() {
	messages := w.table.messages.get()
	w.view.Client = trace.Queue[trace.Packet]{}
	for _, internID := range w.viewState.messages {
		msg := messages[internID].raw
		inbox := &w.view.Client
		if !msg.To.IsClient() {
			inbox = &w.view.Nodes[msg.To].Inbox
		}
		inbox.Push(trace.Packet{Message: trace.Message{Message: msg}})
	}
}
