package modelcheck

import (
	"cmp"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// phaseKey identifies the purpose of a step. Consecutive steps with equal keys form one phase.
type phaseKey struct {
	kind    phaseKind
	node    raft.NodeID // the node that initiates the phase, such as the candidate
	term    raft.Term
	request raft.RequestID // the client request, for a commandPhase
	verb    sim.Verb       // the action's verb, for a step that fits no phaseKind
}

type phaseKind uint8

const (
	electionPhase    phaseKind = iota + 1 // a node campaigns for a term
	commandPhase                          // a client request is sent and handled
	replicationPhase                      // a leader replicates its log
	crashPhase                            // a node crashes or restarts
	transferPhase                         // a leader transfers leadership
	waitPhase                             // simulated time passes
)

// phaseKeyOf returns the key of the phase that a step belongs to.
func phaseKeyOf(s *stepRecord) phaseKey {
	if m := s.msg; m != nil && s.Do != sim.Delay {
		return phaseKeyOfMessage(m, s.before)
	}
	switch s.Do {
	case sim.Timeout, sim.Campaign:
		cur := &s.after[s.Node]
		if cur.Role == raft.PreCandidate {
			return phaseKey{kind: electionPhase, node: s.Node, term: cur.CurrentTerm + 1}
		}
		return phaseKey{kind: electionPhase, node: s.Node, term: cur.CurrentTerm}
	case sim.Heartbeat:
		return phaseKey{kind: replicationPhase, node: s.Node, term: s.after[s.Node].CurrentTerm}
	case sim.Request, sim.Retry:
		for _, e := range s.events {
			for _, m := range e.NewMessages {
				if m.Type == raft.ClientRequest {
					return phaseKey{kind: commandPhase, request: m.Serial}
				}
			}
		}
	case sim.Crash, sim.Restart:
		return phaseKey{kind: crashPhase, node: s.Node}
	case sim.Delay, sim.RunPolicy:
		return phaseKey{kind: waitPhase}
	case sim.Transfer:
		return phaseKey{kind: transferPhase, node: s.Node}
	}
	return phaseKey{node: s.Node, verb: s.Do}
}

func phaseKeyOfMessage(m *raft.Message, before []trace.NodeState) phaseKey {
	initiator, term := m.From, m.Term
	if m.Type.Kind().Reply && !m.To.IsClient() { // A reply may carry a higher term, so use the requester's term.
		initiator, term = m.To, before[m.To].CurrentTerm
		if m.Type == raft.PreVoteReply {
			term++
		}
	}
	switch m.Type {
	case raft.PreVote, raft.PreVoteReply, raft.RequestVote, raft.RequestVoteReply:
		return phaseKey{kind: electionPhase, node: initiator, term: term}
	case raft.AppendEntries, raft.AppendEntriesReply, raft.InstallSnapshot, raft.InstallSnapshotReply:
		return phaseKey{kind: replicationPhase, node: initiator, term: term}
	case raft.TimeoutNow, raft.TimeoutNowReply:
		return phaseKey{kind: transferPhase, node: initiator}
	case raft.ClientRequest, raft.ClientReply, raft.ReadIndex, raft.ReadIndexReply:
		return phaseKey{kind: commandPhase, request: m.Serial}
	}
	return phaseKey{node: initiator}
}

// groupStepsByPhase reorders a counterexample so that steps of the same phase are adjacent where possible.
// It swaps only independent steps, so each node behaves the same, and the step that reaches the
// goal stays last.
func groupStepsByPhase(from *sim.Run, yield func(), ce Counterexample) Counterexample {
	r := newReplayer(from, yield, ce.Goal)
	records, err := r.recordCounterexample(ce)
	if err != nil || len(records) < 3 {
		return ce
	}
	p, stepsPerAction := r.newReplay(), make([]int, len(records))
	for at, i := range groupedOrder(records) {
		reached, err := p.applyStep(records[i].replayStep)
		if err != nil || reached != (at == len(records)-1) {
			return ce // Reordering changed when the goal is reached, so return the steps in their original order.
		}
		stepsPerAction[at] = records[i].steps
	}
	ce.Actions, ce.stepsPerAction = p.actions(), stepsPerAction
	return ce
}

// maxPartialOrders is the number of partial orderings that groupedOrder extends at each level. It
// is enough for traces of a few dozen steps.
const maxPartialOrders = 1000

// groupedOrder returns the indexes of the steps in the order that has the fewest phases, preferring
// earlier terms first. It searches breadth-first, extending each partial ordering by the longest
// possible run of one phase.
func groupedOrder(records []stepRecord) []int {
	deps := stepDependencies(records)
	byTerm := make([]int, len(records))
	for i := range byTerm {
		byTerm[i] = i
	}
	slices.SortStableFunc(byTerm, func(i, k int) int { return cmp.Compare(records[i].term(), records[k].term()) })
	for orders := [][]int{{}}; ; {
		var longer [][]int
		known := map[string]bool{} // known records each set of placed steps, so that equivalent orderings are extended only once.
		for _, order := range orders[:min(maxPartialOrders, len(orders))] {
			done := make([]byte, len(records))
			for _, i := range order {
				done[i] = 1
			}
			for _, i := range byTerm {
				if !canPlaceStep(deps, done, i) {
					continue
				}
				next, placed := longestPhase(records, deps, done, phaseKeyOf(&records[i]))
				if len(order)+len(next) == len(records) {
					return slices.Concat(order, next)
				}
				if !known[string(placed)] {
					known[string(placed)] = true
					longer = append(longer, slices.Concat(order, next))
				}
			}
		}
		orders = longer
	}
}

// term returns the term of the acting node after the step, or 0 if no node acts.
func (s *stepRecord) term() raft.Term {
	at := s.Node
	if s.msg != nil {
		at = s.msg.To
	}
	if at == raft.None || at.IsClient() {
		return 0
	}
	return s.after[at].CurrentTerm
}

// canPlaceStep reports whether step i is not yet placed and all of its dependencies are.
func canPlaceStep(deps [][]int, done []byte, i int) bool {
	return done[i] == 0 && !slices.ContainsFunc(deps[i], func(k int) bool { return done[k] == 0 })
}

// longestPhase returns the longest sequence of steps with the given phase key whose dependencies
// allow them to come next. It also returns a copy of done with those steps marked.
func longestPhase(records []stepRecord, deps [][]int, done []byte, key phaseKey) (next []int, placed []byte) {
	placed = slices.Clone(done)
	for i := range records {
		if phaseKeyOf(&records[i]) == key && canPlaceStep(deps, placed, i) {
			next, placed[i] = append(next, i), 1
		}
	}
	return next, placed
}

// stepDependencies returns, for each step, the steps that must precede it: the previous step of the
// same node and the step that sent its message. The last step depends on all others, and no step
// can cross a wait.
func stepDependencies(records []stepRecord) [][]int {
	deps := make([][]int, len(records))
	last := map[raft.NodeID]int{}
	sender := map[int]int{} // maps an event's sequence number to the step that produced it
	for i := range records {
		s := &records[i]
		for _, e := range s.events {
			if from, known := sender[e.Cause]; known && from != i {
				deps[i] = append(deps[i], from)
			}
			sender[e.Seq] = i
			if before, known := last[e.Node]; known && before != i {
				deps[i] = append(deps[i], before)
			}
			last[e.Node] = i
		}
	}
	for i := range records {
		for k := range i {
			if i == len(records)-1 || phaseKeyOf(&records[i]).kind == waitPhase || phaseKeyOf(&records[k]).kind == waitPhase {
				deps[i] = append(deps[i], k)
			}
		}
	}
	return deps
}
