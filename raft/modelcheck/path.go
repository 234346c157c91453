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

	// The trace may begin with an action that switches the timers to manual, which completes no step.
	stepsPerAction := make([]int, run.ActionCount()-s.originalRun.ActionCount())
	for _, st := range path {
		for _, a := range s.actionsForStep(st, run) {
			if err := run.Apply(a); err != nil {
				const format = "the simulator cannot replay the %s step of a trace that the search found: %w"
				s.fail(fmt.Errorf(format, a.Do, err))
				return Counterexample{}
			}
			stepsPerAction = append(stepsPerAction, 0)
		}
		// The latest action completes the step. An automatic step has no action, but it is never the first step.
		stepsPerAction[len(stepsPerAction)-1]++
	}

	actions := run.Actions()[s.originalRun.ActionCount():]
	return Counterexample{Actions: actions, Steps: len(path), stepsPerAction: stepsPerAction}
}

// actionsForStep returns the simulator actions that perform a step at the end of run.
func (s *search) actionsForStep(st step, run *sim.Run) []sim.Action {
	switch {
	case st.isAutomatic():
		return nil
	case st&afterWait != 0:
		wait := waitActions(run, s.waitBefore(st, run.Cluster()))
		return append(wait, s.actionsForStep(st&^afterWait, run)...)
	case st.kind() == stepWait:
		return waitActions(run, s.table.waitDuration)
	}
	return []sim.Action{s.actionForStep(st, run.Journal().Last())}
}

// stepVerbs holds the simulator's verb for each kind of step that takes a single action.
var stepVerbs = map[stepKind]sim.Verb{
	stepTimeout:   sim.Timeout,
	stepHeartbeat: sim.Heartbeat,
	stepRequest:   sim.Request,
	stepCrash:     sim.Crash,
	stepSnapshot:  sim.Compact,
	stepTransfer:  sim.Transfer,
	stepDrop:      sim.Drop,
	stepDuplicate: sim.Duplicate,
	stepRetry:     sim.Retry,
	stepDeliver:   sim.Deliver,
	stepRestart:   sim.Restart,
	stepFlush:     sim.Flush,
}

// actionForStep returns the action that performs st in state. The step must not be automatic or involve a wait.
func (s *search) actionForStep(st step, state *trace.State) sim.Action {
	action := sim.Action{Do: stepVerbs[st.kind()], Node: st.node()}
	switch st.kind() {
	case stepCrash:
		action.Count = int(st.arg()) // the number of pending writes that survive
	case stepTransfer:
		action.To = raft.NodeID(st.arg())
	case stepFlush:
		action.Count = int(st.arg()) + 1 // A step numbers the pending writes from 0, and an action from 1.
	case stepRequest:
		action.Hold = s.holdMode()
		action.Command = s.messageOfStep(st).raw.Text
	case stepRetry:
		request := s.messageOfStep(st).raw
		action.Hold = s.holdMode()
		action.Request = request.Serial.Number()
		if request.From != raft.Client {
			action.Client = request.From
		}
	case stepDeliver, stepDrop, stepDuplicate:
		action.Node = raft.None // These actions name only their message.
		action.Message = s.findPendingMessage(state, s.messageOfStep(st))
	}
	return action
}

// messageOfStep returns the message of a step whose argument is a message's intern ID.
func (s *search) messageOfStep(st step) *message { return s.table.messages.get()[st.arg()] }

// findPendingMessage returns the ID of the first pending message that equals msg, or 0 if there is none.
// The DeadFields reduction makes a follower forget its leader, so a response that says "retry" in
// the search can match a redirect in the simulator.
func (s *search) findPendingMessage(state *trace.State, msg *message) trace.MessageID {
	var firstRedirect trace.MessageID // used only if there is no exact match
	for p := range inFlightPackets(state) {
		if p.From != msg.from || p.To != msg.to {
			continue
		}
		if s.table.internMessage(p.Message.Message) == msg {
			return p.ID
		}

		isRedirect := p.Type == raft.ClientReply && p.Status == raft.Redirect
		if firstRedirect == 0 && s.table.clearsDeadFields && isRedirect {
			asRetry := *p.Message.Message
			asRetry.Status = raft.Retry
			asRetry.Leader = raft.None
			if s.table.internMessage(&asRetry) == msg {
				firstRedirect = p.ID
			}
		}
	}
	return firstRedirect
}

// inFlightPackets iterates over the messages in the inboxes of the nodes and then of the clients.
func inFlightPackets(state *trace.State) iter.Seq[*trace.Packet] {
	return func(yield func(*trace.Packet) bool) {
		// The extra iteration is for the inbox that all clients share.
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
