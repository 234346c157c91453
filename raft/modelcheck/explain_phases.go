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
	// Delaying a message only prepares a wait, so it does not belong to the message's phase.
	if m := s.msg; m != nil && s.Do != sim.Delay {
		return phaseKeyOfMessage(m, s.before)
	}

	switch s.Do {
	case sim.Timeout, sim.Campaign:
		cur := &s.after[s.Node]
		if cur.Role == raft.PreCandidate { // A pre-vote is for the next term, which the node has not entered yet.
			return phaseKey{kind: electionPhase, node: s.Node, term: cur.CurrentTerm + 1}
		}
		return phaseKey{kind: electionPhase, node: s.Node, term: cur.CurrentTerm}
	case sim.Heartbeat:
		return phaseKey{kind: replicationPhase, node: s.Node, term: s.after[s.Node].CurrentTerm}
	case sim.Request, sim.Retry:
		if request := s.sentRequest(); request != nil {
			return phaseKey{kind: commandPhase, request: request.Serial}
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

// sentRequest returns the first client request that the step sends, or nil.
func (s *stepRecord) sentRequest() *raft.Message {
	for _, e := range s.events {
		for _, m := range e.NewMessages {
			if m.Type == raft.ClientRequest {
				return m.Message
			}
		}
	}
	return nil
}

// phaseKeyOfMessage returns the key of the phase that a step on the message m belongs to. A reply joins the
// phase of its request. before holds the node states before the step, indexed by node ID.
func phaseKeyOfMessage(m *raft.Message, before []trace.NodeState) phaseKey {
	initiator := m.From
	term := m.Term
	if m.Type.Kind().Reply && !m.To.IsClient() {
		// A reply may carry a higher term, so use the requester's term.
		initiator = m.To
		term = before[m.To].CurrentTerm
		if m.Type == raft.PreVoteReply {
			term++ // A pre-vote is for the requester's next term.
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
	const minReorderable = 3 // The last step stays in place, and a swap takes two others.
	if err != nil || len(records) < minReorderable {
		return ce
	}

	reordered := r.newReplay()
	stepsPerAction := make([]int, len(records))
	for position, i := range groupedOrder(records) {
		reached, err := reordered.applyStep(records[i].replayStep)
		isLast := position == len(records)-1
		if err != nil || reached != isLast {
			return ce // Reordering changed when the goal is reached, so return the steps in their original order.
		}
		stepsPerAction[position] = records[i].steps
	}

	ce.Actions = reordered.actions()
	ce.stepsPerAction = stepsPerAction
	return ce
}

// maxPartialOrders is the number of partial orderings that groupedOrder extends at each level. It
// is enough for traces of a few dozen steps.
const maxPartialOrders = 1000

// groupedOrder returns the indexes of the steps in the order that has the fewest phases, preferring
// earlier terms first. It searches breadth-first, adding one phase at a time.
func groupedOrder(records []stepRecord) []int {
	deps := stepDependencies(records)
	byTerm := indexesByTerm(records)

	// The loop ends because a step depends only on earlier ones, so every partial ordering can be extended.
	orders := [][]int{{}}
	for {
		longer, complete := extendOrders(orders, records, deps, byTerm)
		if complete != nil {
			return complete
		}
		orders = longer[:min(maxPartialOrders, len(longer))]
	}
}

// extendOrders returns every way to add one phase to the partial orderings of records. It tries the steps in
// starts as the beginning of that phase. As soon as an ordering has all steps, it returns only that one.
func extendOrders(orders [][]int, records []stepRecord, deps [][]int, starts []int) (longer [][]int, complete []int) {
	seen := map[string]bool{} // Orderings of the same set of steps are equivalent, so only the first is kept.
	for _, order := range orders {
		done := markPlaced(order, len(records))
		for _, i := range starts {
			if !canPlaceStep(deps, done, i) {
				continue
			}

			phase, placed := longestPhase(records, deps, done, phaseKeyOf(&records[i]))
			if len(order)+len(phase) == len(records) {
				return nil, slices.Concat(order, phase)
			}
			if !seen[string(placed)] {
				seen[string(placed)] = true
				longer = append(longer, slices.Concat(order, phase))
			}
		}
	}
	return longer, nil
}

// indexesByTerm returns the indexes of the records, stably sorted by the term of the acting node.
func indexesByTerm(records []stepRecord) []int {
	indexes := make([]int, len(records))
	for i := range indexes {
		indexes[i] = i
	}
	slices.SortStableFunc(indexes, func(i, k int) int { return cmp.Compare(records[i].term(), records[k].term()) })
	return indexes
}

// markPlaced returns a flag for each of count steps, which is 1 if the step is in order. The flags are bytes so
// that they can be converted to a map key.
func markPlaced(order []int, count int) []byte {
	placed := make([]byte, count)
	for _, i := range order {
		placed[i] = 1
	}
	return placed
}

// term returns the term of the acting node after the step, or 0 if no node acts.
func (s *stepRecord) term() raft.Term {
	actor := s.Node
	if s.msg != nil {
		actor = s.msg.To
	}
	if actor == raft.None || actor.IsClient() {
		return 0
	}
	return s.after[actor].CurrentTerm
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
			next = append(next, i)
			placed[i] = 1
		}
	}
	return next, placed
}

// stepDependencies returns, for each step, the steps that must precede it: the previous step of the
// same node and the step that sent its message. The last step depends on all others, and no step
// can cross a wait.
func stepDependencies(records []stepRecord) [][]int {
	deps := make([][]int, len(records))
	lastStepOfNode := map[raft.NodeID]int{}
	stepOfEvent := map[int]int{} // keyed by the event's sequence number
	for i := range records {
		for _, e := range records[i].events {
			if cause, found := stepOfEvent[e.Cause]; found && cause != i {
				deps[i] = append(deps[i], cause)
			}
			stepOfEvent[e.Seq] = i

			if previous, found := lastStepOfNode[e.Node]; found && previous != i {
				deps[i] = append(deps[i], previous)
			}
			lastStepOfNode[e.Node] = i
		}
	}

	waits := func(i int) bool { return phaseKeyOf(&records[i]).kind == waitPhase }
	for i := range records {
		isLast := i == len(records)-1
		for k := range i {
			if isLast || waits(i) || waits(k) {
				deps[i] = append(deps[i], k)
			}
		}
	}
	return deps
}
