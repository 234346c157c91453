package violation

import (
	"iter"
	"slices"
	"sort"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// state is the part of a node's visible state that the safety argument is about.
type state struct {
	seq     int // seq is the event that produced the state, or 0 for the initial state.
	node    raft.NodeID
	role    raft.Role
	vote    raft.NodeID
	term    raft.Term
	config  raft.Configuration
	commit  raft.Index
	applied raft.Index
	durable raft.Index // durable is the index of the last entry on disk.
	log     *entry     // log is the last entry of the log.
}

// leads reports whether the node is the leader of term t.
func (s state) leads(t raft.Term) bool { return s.role == raft.Leader && s.term == t }

// delivery is a message that a node or a client handled.
type delivery struct {
	*raft.Message
	created int // created is the event that created the message, or its original if it is a duplicate.
	handled int
}

// history indexes a prefix of a journal by node.
//
// All searches draw on a budget that is proportional to the length of the prefix. A search finds
// nothing after the budget is spent, which bounds the cost of a hostile run.
type history struct {
	journal *trace.Journal
	yield   func()
	current *trace.State
	logs    logTree
	states  [raft.MaxNodes + 1][]state // states lists each node's successive states.
	// events lists each node's events other than sends. All clients share the last list.
	events       [raft.Client + 1][]int32
	created      []int32 // created holds the event that created each message, indexed by message ID.
	budget       int
	hidden       raft.StateParts // hidden holds the parts of the state that some node has not reported at some time.
	hiddenFields bool            // hiddenFields is true if some message is not fully described.
}

// These constants determine the budget for one violation, in events or states visited.
const (
	baseBudget     = 200_000
	budgetPerEvent = 8
	stateCost      = 2000 // stateCost is the cost of rebuilding a complete state.
)

func newHistory(j *trace.Journal, yield func()) *history {
	h := &history{journal: j, yield: yield, current: trace.NewState(j.Nodes()), logs: newLogTree(), created: []int32{0}}
	for id := range h.states {
		h.states[id] = []state{{node: raft.NodeID(id), log: h.logs.root}}
	}
	return h
}

// resetBudget sets the budget for analyzing a violation at event seq.
func (h *history) resetBudget(seq int) { h.budget = baseBudget + budgetPerEvent*seq }

// spend deducts cost from the budget and reports whether any budget remains.
func (h *history) spend(cost int) bool {
	h.yield()
	h.budget -= cost
	return h.budget > 0
}

// readThrough extends the history through event seq.
func (h *history) readThrough(seq int) {
	for h.current.Seq < seq {
		h.yield()
		e := h.journal.Event(h.current.Seq + 1)
		h.current.Apply(e)
		h.recordNewMessages(e)
		if e.Node == raft.None || e.Kind == trace.Send {
			continue
		}

		owner := min(e.Node, raft.Client) // All clients share one list.
		h.events[owner] = append(h.events[owner], int32(e.Seq))
		if !e.Node.IsClient() {
			h.recordState(e)
		}
	}
}

// recordNewMessages records the origin of each message that e creates. A duplicate has the origin of its original.
func (h *history) recordNewMessages(e *trace.Event) {
	for _, m := range e.NewMessages {
		origin := int32(e.Seq)
		if m.DuplicateOf != 0 {
			origin = h.created[m.DuplicateOf]
		}
		h.created = append(h.created, origin)
		if !isFullyDescribed(m.Message) {
			h.hiddenFields = true
		}
	}
}

// isFullyDescribed reports whether m has a type of Figure 2 and all of its fields are known.
func isFullyDescribed(m *raft.Message) bool {
	return m.Foreign == nil || m.Type != raft.OtherMessage && m.Foreign.Unknown == 0
}

// isComplete reports whether the implementation has reported everything that the safety argument uses.
func (h *history) isComplete() bool {
	return !h.hiddenFields && h.hidden&^(raft.LeaderPart|raft.ProgressPart) == 0
}

// recordState records the state of the event's node, if the event changed it.
func (h *history) recordState(e *trace.Event) {
	node := &h.current.Nodes[e.Node]
	states := h.states[e.Node]
	old := states[len(states)-1]
	next := reportedState(node, old)

	// Once any node has hidden its log, the history stops tracking logs.
	h.hidden |= node.Unknown | node.Inferred
	if h.hidden&raft.LogPart == 0 {
		next.durable = node.Log.LastIndex()
		next.log = h.logs.update(old.log, &node.Log, e)
	}
	if node.Disk.Writes > 0 {
		next.durable = min(next.durable, node.Disk.LastIndex)
	}

	if next != old {
		next.seq = e.Seq
		h.states[e.Node] = append(states, next)
	}
}

// reportedState converts n to a state. It copies the event number and the log from the node's previous state, old, and
// leaves the durable index for the caller to set.
//
// Another implementation may not report every value. Such a value stays as it was or becomes neutral, so that no
// statement is based on a guess.
func reportedState(n *trace.NodeState, old state) state {
	s := state{
		seq:     old.seq,
		node:    old.node,
		role:    n.Role,
		vote:    n.VotedFor,
		term:    n.CurrentTerm,
		config:  n.Configuration,
		commit:  n.CommitIndex,
		applied: n.LastApplied,
		log:     old.log,
	}

	if !n.Knows(raft.TermPart) {
		s.term = old.term
	}
	if !n.Knows(raft.RolePart | raft.TermPart) {
		s.role = raft.Follower
	}
	if !n.Knows(raft.VotePart | raft.TermPart) {
		s.vote = raft.None
	}
	if !n.Knows(raft.CommitPart) {
		s.commit = old.commit
	}
	if !n.Knows(raft.ConfigurationPart) {
		s.config = old.config
	}
	return s
}

func becomesLeader(old, s state) bool { return s.role == raft.Leader && !old.leads(s.term) }

// stateAt returns the state of a node after event seq. A client has the initial state.
func (h *history) stateAt(id raft.NodeID, seq int) state {
	if id.IsClient() {
		id = raft.None
	}
	return h.states[id][h.stateIndex(id, seq)]
}

func (h *history) stateIndex(id raft.NodeID, seq int) int {
	states := h.states[id]
	return max(0, sort.Search(len(states), func(i int) bool { return states[i].seq > seq })-1)
}

// previous returns the state that s replaced.
func (h *history) previous(s state) state { return h.stateAt(s.node, s.seq-1) }

// visibleAt returns the complete visible state of a node after event seq.
func (h *history) visibleAt(id raft.NodeID, seq int) trace.NodeState {
	h.spend(stateCost)
	if nodes := h.journal.StateAt(max(seq, 0)).Nodes; int(id) < len(nodes) {
		return nodes[id]
	}
	return trace.NodeState{}
}

// firstChange returns the result of the node's first change of state that satisfies match, among
// the events from first through last.
func (h *history) firstChange(id raft.NodeID, first, last int, match func(old, s state) bool) (state, bool) {
	states := h.states[id]
	start := h.stateIndex(id, first-1) + 1
	for i := start; i < len(states) && states[i].seq <= last && h.spend(1); i++ {
		if match(states[i-1], states[i]) {
			return states[i], true
		}
	}
	return states[0], false
}

// lastChange returns the result of the node's last change of state that satisfies match, among the
// events through last. If there is none, it returns the node's first state.
func (h *history) lastChange(id raft.NodeID, last int, match func(old, s state) bool) state {
	states := h.states[id]
	for i := h.stateIndex(id, last); i > 0 && h.spend(1); i-- {
		if match(states[i-1], states[i]) {
			return states[i]
		}
	}
	return states[0]
}

// eventsBackward yields a node's events from last down to first, except for sends. For a client, it
// yields the events of all clients.
func (h *history) eventsBackward(id raft.NodeID, first, last int) iter.Seq[*trace.Event] {
	return func(yield func(*trace.Event) bool) {
		seqs := h.events[min(id, raft.Client)]
		end := sort.Search(len(seqs), func(i int) bool { return int(seqs[i]) > last })
		for i := end - 1; i >= 0 && int(seqs[i]) >= first; i-- {
			if !h.spend(1) || !yield(h.journal.Event(int(seqs[i]))) {
				return
			}
		}
	}
}

// findErasingCrash follows the newest write that is still unflushed after event seq, on that event's node. It returns
// the crash that erases this write, looking no further than event last. It returns 0 if there is no such write or
// crash.
func (h *history) findErasingCrash(seq, last int) int {
	id := h.journal.Event(seq).Node
	place := uint64(h.visibleAt(id, seq).Disk.Writes) // The write's 1-based position among the unflushed writes.
	laterEvents := slices.Collect(h.eventsBackward(id, seq+1, last))
	slices.Reverse(laterEvents)

	for _, e := range laterEvents {
		if place == 0 { // The write is on disk.
			return 0
		}
		if flushed, found := findNote(e, raft.NoteFlushed); found {
			stillPending := flushed.Args[0]
			place = min(place-1, stillPending)
		}
		if e.Kind != trace.Crash {
			continue
		}

		// The first crash decides, because it either keeps or erases each unflushed write.
		loss, _ := findNote(e, raft.NoteWritesLost)
		lostWrites := loss.Args[0] // 0 if there is no such note
		keptWrites := uint64(h.visibleAt(id, e.Seq-1).Disk.Writes) - lostWrites
		if place > keptWrites {
			return e.Seq
		}
		return 0
	}
	return 0
}

// deliveriesBackward yields the messages of type t that a node handled in the events from last down
// to first.
func (h *history) deliveriesBackward(id raft.NodeID, t raft.MessageType, first, last int) iter.Seq[delivery] {
	return func(yield func(delivery) bool) {
		for e := range h.eventsBackward(id, first, last) {
			if m, ok := h.deliveryOf(e); ok && m.Type == t && !yield(m) {
				return
			}
		}
	}
}

// handledAt returns the message that event seq handled. If there is none, it returns an empty
// message and false.
func (h *history) handledAt(seq int) (delivery, bool) {
	if seq < 1 {
		return delivery{Message: &raft.Message{}}, false
	}
	return h.deliveryOf(h.journal.Event(seq))
}

func (h *history) deliveryOf(e *trace.Event) (delivery, bool) {
	if e.Kind != trace.Handle {
		return delivery{Message: &raft.Message{}}, false
	}
	message := h.journal.Message(e.Message).Message
	return delivery{Message: message, created: int(h.created[e.Message]), handled: e.Seq}, true
}

// kindAt returns the kind of event seq. The initial state, at 0, counts as a start.
func (h *history) kindAt(seq int) trace.Kind {
	if seq < 1 {
		return trace.Start
	}
	return h.journal.Event(seq).Kind
}
