package modelcheck

import (
	"fmt"
	"iter"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// stateID numbers the states in the order in which they were first visited. The initial state is 0.
type stateID uint32

// parentEdge records a state's predecessor and the step that leads from the predecessor to the
// state.
type parentEdge struct {
	parent stateID
	step   step
}

// parentTable holds the parent edge of every visited state. It is paged, so that growing it never
// copies.
type parentTable struct {
	pages [][]parentEdge
	len   stateID
}

const edgesPerPage = 1 << 10

// add stores the parent edge of a new state and returns the state's ID.
func (t *parentTable) add(edge parentEdge) stateID {
	if t.len%edgesPerPage == 0 {
		t.pages = append(t.pages, make([]parentEdge, edgesPerPage))
	}
	t.pages[t.len/edgesPerPage][t.len%edgesPerPage] = edge
	t.len++
	return t.len - 1
}

// get returns the parent edge of a state.
func (t *parentTable) get(id stateID) parentEdge {
	return t.pages[id/edgesPerPage][id%edgesPerPage]
}

// path returns the steps from the initial state up to and including the given edge.
func (t *parentTable) path(last parentEdge) []step {
	steps := []step{last.step}
	for id := last.parent; id != 0; id = t.get(id).parent {
		steps = append(steps, t.get(id).step)
	}
	slices.Reverse(steps)
	return steps
}

// buildCounterexample converts the path that ends with the given edge into simulator actions. The
// caller fills in the goal. The search fails if the simulator rejects an action, which can happen if a
// node of another implementation reacts to a lost message or cannot be run.
func (s *search) buildCounterexample(last parentEdge) Counterexample {
	path := s.parents.path(last)
	run, err := s.startRun.Fork(s.startRun.Journal().Len())
	if err != nil {
		panic(err) // Forking a run at its end cannot fail.
	}
	stepsPerAction := make([]int, run.ActionCount()-s.originalRun.ActionCount())
	for _, st := range path {
		for _, a := range s.actionsForStep(st, run) {
			if err := run.Apply(a); err != nil {
				s.fail(fmt.Errorf("the simulator cannot replay the %s step of a trace that the search found: %w", a.Do, err))
				return Counterexample{}
			}
			stepsPerAction = append(stepsPerAction, 0)
		}
		stepsPerAction[len(stepsPerAction)-1]++ // An automatic step has no action, but it is never the first step.
	}
	return Counterexample{Actions: run.Actions()[s.originalRun.ActionCount():], Steps: len(path), stepsPerAction: stepsPerAction}
}

// actionsForStep returns the simulator actions that perform a step at the end of run.
func (s *search) actionsForStep(st step, run *sim.Run) []sim.Action {
	if st.isAutomatic() {
		return nil
	}
	if st&afterWait != 0 {
		return append(waitActions(run, s.waitBefore(st, run.Cluster())), s.actionsForStep(st&^afterWait, run)...)
	}
	action := sim.Action{Node: st.node()}
	switch st.kind() {
	case stepTimeout:
		action.Do = sim.Timeout
	case stepHeartbeat:
		action.Do = sim.Heartbeat
	case stepCrash:
		action.Do, action.Count = sim.Crash, int(st.arg())
	case stepRestart:
		action.Do = sim.Restart
	case stepSnapshot:
		action.Do = sim.Compact
	case stepTransfer:
		action.Do, action.To = sim.Transfer, raft.NodeID(st.arg())
	case stepFlush:
		action.Do, action.Count = sim.Flush, int(st.arg())+1
	case stepRequest:
		action.Do, action.Hold = sim.Request, s.holdMode()
		action.Command = s.table.messages.get()[st.arg()].raw.Text
	case stepRetry:
		action.Do, action.Hold = sim.Retry, s.holdMode()
		request := s.table.messages.get()[st.arg()].raw
		if action.Request = request.Serial.Number(); request.From != raft.Client {
			action.Client = request.From
		}
	case stepWait:
		return waitActions(run, s.table.waitDuration)
	case stepDeliver, stepDrop, stepDuplicate:
		id := s.findPendingMessage(run.Journal().Last(), s.table.messages.get()[st.arg()])
		return []sim.Action{{Do: map[stepKind]sim.Verb{stepDeliver: sim.Deliver, stepDrop: sim.Drop, stepDuplicate: sim.Duplicate}[st.kind()], Message: id}}
	}
	return []sim.Action{action}
}

// findPendingMessage returns the ID of the first pending message that equals msg, or 0 if there is none.
// The DeadFields reduction makes a follower forget its leader, so a response that says "retry" in
// the search can match a redirect in the simulator.
func (s *search) findPendingMessage(state *trace.State, msg *message) (id trace.MessageID) {
	for p := range inFlightPackets(state) {
		if p.From != msg.from || p.To != msg.to {
			continue
		}
		if s.table.internMessage(p.Message.Message) == msg {
			return p.ID
		}
		m := *p.Message.Message
		isRedirect := m.Type == raft.ClientReply && m.Status == raft.Redirect
		if id == 0 && s.table.clearsDeadFields && isRedirect {
			if m.Status, m.Leader = raft.Retry, raft.None; s.table.internMessage(&m) == msg {
				id = p.ID
			}
		}
	}
	return id
}

// inFlightPackets iterates over the messages in the inboxes of the nodes and then of the clients.
func inFlightPackets(state *trace.State) iter.Seq[*trace.Packet] {
	return func(yield func(*trace.Packet) bool) {
		for id := range len(state.Nodes) + 1 {
			inbox := &state.Client
			if id < len(state.Nodes) {
				inbox = &state.Nodes[id].Inbox
			}
			for i := range inbox.Len() {
				if !yield(inbox.At(i)) {
					return
				}
			}
		}
	}
}
