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
		s.goalsReadResponses = s.goalsReadResponses || len(g.EventCondition.Responses) > 0 || g.IndependentOf&invariant.PendingMessages == 0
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
	return t.eventCondition.MatchEvents(invariant.Effect{Node: cur.id, Elected: elected, Notes: slices.Values(out.Notes)})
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
	nodes, messages := w.table.nodes.get(), w.table.messages.get()
	w.view.Nodes = w.view.Nodes[:1+w.nodeCount]
	joined := 0
	for i, n := range w.viewState.nodes {
		if n == 0 {
			w.view.Nodes[i+1] = trace.NodeState{}
			continue
		}
		s := nodes[n-1]
		joined = i + 1
		w.view.Nodes[s.id] = trace.NodeState{
			Visible:      *s.observed.Visible,
			Up:           s.up,
			Log:          s.observed.Log,
			StateMachine: s.observed.Pairs,
			Responses:    s.observed.Responses,
		}
	}
	w.view.Client = trace.Queue[trace.Packet]{}
	for _, n := range w.viewState.messages {
		msg, inbox := messages[n].raw, &w.view.Client
		if !msg.To.IsClient() {
			inbox = &w.view.Nodes[msg.To].Inbox
		}
		inbox.Push(trace.Packet{Message: trace.Message{Message: msg}})
	}
	w.view.Nodes = w.view.Nodes[:1+joined]
	return w.view
}
