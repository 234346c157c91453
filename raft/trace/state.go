package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
)

// Hold is the reason why a pending message cannot be delivered.
type Hold uint8

// These are the hold states. Their values appear in the journal's JSON and must not change.
const (
	NotHeld      Hold = 0 // NotHeld means that the message can be sent or delivered.
	HeldManually Hold = 1 // HeldManually means that an action is holding the message until it is released.
	HeldOnLink   Hold = 2 // HeldOnLink means that the message is held until its link is reconnected.
)

// String returns the hold state's stable one-word name.
func (h Hold) String() string { return [...]string{"free", "held", "wall"}[h] }

// PauseState indicates whether a node is suspended like a stopped process.
type PauseState uint8

// These are the pause states. Their values appear in the journal's JSON and must not change.
const (
	NotPaused PauseState = 0
	// Suspended means that the node is paused but its clock runs, so expired timers fire after it resumes.
	Suspended PauseState = 1
	Frozen    PauseState = 2 // Frozen means that the node is paused and its clock is stopped.
)

// Packet is a pending message in an inbox or outbox.
type Packet struct {
	Message
	Due  int64 // Due is the arrival time in virtual ms. It is 0 while the message is in an outbox.
	Hold Hold
	// orderID is the sort key that a Reorder event assigned to the message, or 0 if the message sorts by its own ID.
	orderID MessageID
}

// OrderKey returns the key that sorts pending messages from oldest to newest. It is the message's
// ID, or the key of the message that a Reorder event moved it behind.
func (p *Packet) OrderKey() MessageID { return cmp.Or(p.orderID, p.ID) }

// LinkOverride describes the settings in which the link to one receiver differs from the network
// settings.
type LinkOverride struct {
	To   raft.NodeID
	Text string
}

// NodeState is the complete visible state of one node.
type NodeState struct {
	raft.Visible
	Up           bool
	Foreign      bool // Foreign is true if the node runs another implementation.
	Log          Log
	StateMachine []raft.Pair
	Responses    []raft.CachedResponse // Responses is the response cache (§8), sorted by request ID.
	Paused       PauseState
	Overrides    string // Overrides describes the node's per-node settings, or is "" if it has none.
	// LinkOverrides describes the outgoing links that have their own settings, sorted by receiver. Clones share it.
	LinkOverrides []LinkOverride
	ElectionDue   int64 // The deadlines are in virtual ms. Zero means that the timer is stopped.
	HeartbeatDue  int64
	DiskDue       int64
	Outbox        Queue[Packet] // Outbox holds the messages that the node has not sent yet, in order.
	Inbox         Queue[Packet] // Inbox holds the messages in flight to the node, in delivery order.

	sharedPairs bool // sharedPairs is true if a clone shares StateMachine, which must then be copied before a write.
	// logCuts counts the truncations and snapshots, which are the changes that remove entries from Log.
	logCuts int
}

// State is the complete visible state of a run after an event. [NewState] returns the state before
// the first event.
type State struct {
	Seq     int
	Time    int64
	Running bool          // Running is true if timers fire automatically.
	Nodes   []NodeState   // Nodes is indexed by node ID, so Nodes[0] is unused.
	Client  Queue[Packet] // Client holds the responses in flight to all clients.
	Links   [raft.MaxNodes + 1][raft.MaxNodes + 1]LinkState

	queued int // queued is the total number of pending messages.
	weight int // weight is the value of [Journal.Weight] after this event.
}

// NewState returns the state of a cluster of n nodes before its first event.
func NewState(n int) *State {
	s := &State{Nodes: make([]NodeState, n+1)}
	for i := range s.Nodes {
		s.Nodes[i].ID = raft.NodeID(i)
		if i > 0 {
			s.Nodes[i].Configuration.Voters = raft.FirstNodes(n)
		}
	}
	return s
}

// Clone returns an independent copy that shares logs and state machines until they are modified. It
// is safe to call concurrently on a state that is itself an unmodified clone.
func (s *State) Clone() *State {
	// The flag is written only if it changes, so that concurrent calls on a clone do not race.
	for i := range s.Nodes {
		if n := &s.Nodes[i]; !n.sharedPairs {
			n.sharedPairs = true
		}
	}

	c := *s
	c.Nodes = append([]NodeState(nil), s.Nodes...)
	for i := range c.Nodes {
		n := &c.Nodes[i]
		n.Log = n.Log.clone()
		n.Responses = slices.Clip(n.Responses)
		n.Outbox, n.Inbox = n.Outbox.Clone(), n.Inbox.Clone()
	}
	c.Client = s.Client.Clone()
	return &c
}

// Apply updates the state with the next event. It panics if the event is out of sequence or refers
// to a message that is not pending, because either indicates a bug in the simulator.
func (s *State) Apply(e *Event) { s.apply(e, nil) }

// apply implements Apply. If log is not nil, it holds the node's entries after the event, and the
// state shares it instead of appending the event's entries.
func (s *State) apply(e *Event, log []raft.Entry) {
	if e.Seq != s.Seq+1 {
		panic(fmt.Sprintf("trace: event %d applied to the state after event %d", e.Seq, s.Seq))
	}

	s.Seq = e.Seq
	s.Time = e.Time
	for _, l := range e.Links {
		s.Links[l.From][l.To] = l.State
	}
	if e.Kind == Clock || e.Kind == Start {
		if running, changed := e.Value(Timers); changed {
			s.Running = running == 1
		}
	}
	if e.Kind == AddNode {
		s.Nodes = append(slices.Clip(s.Nodes), NodeState{Visible: raft.Visible{ID: e.Node}})
	}

	s.updateQueues(e)
	isAtNode := e.Node != raft.None && int(e.Node) < len(s.Nodes) // The IDs of clients follow those of all nodes.
	if isAtNode {
		s.Nodes[e.Node].apply(e, log)
	}

	// Long queues make events slower to apply, so they add to the weight. See [Journal.Weight].
	s.queued += len(e.NewMessages)
	s.weight += e.Weight() + s.queued/pendingPerWeight
}

// sharedLog avoids copying a log when replaying the event e. If the node's log only grows from s to
// the state later, sharedLog returns the node's log after e as a prefix of its log in later.
// Otherwise it returns nil.
func (s *State) sharedLog(later *State, e *Event) []raft.Entry {
	if len(e.Entries) == 0 || int(e.Node) >= len(s.Nodes) || s.Nodes[e.Node].logCuts != later.Nodes[e.Node].logCuts {
		return nil
	}
	n := len(s.Nodes[e.Node].Log.Entries) + len(e.Entries)
	return later.Nodes[e.Node].Log.Entries[:n:n]
}

// countCopies returns the number of log entries, keys and cached responses that s does not share with
// the earlier state prev.
func (s *State) countCopies(prev *State) (count int) {
	for i := range s.Nodes {
		n := &s.Nodes[i]
		old := &prev.Nodes[min(i, len(prev.Nodes)-1)] // The node may have been added since prev.
		count += unsharedLen(n.Log.Entries, old.Log.Entries)
		count += unsharedLen(n.StateMachine, old.StateMachine)
		count += unsharedLen(n.Responses, old.Responses)
	}
	return count
}

// unsharedLen returns the length of s, or 0 if s starts where prev does.
func unsharedLen[T any](s, prev []T) int {
	if len(s) > 0 && len(prev) > 0 && &s[0] == &prev[0] {
		return 0
	}
	return len(s)
}

// updateQueues applies the event's effect on pending messages. The affected message is in a queue
// of the event's node.
func (s *State) updateQueues(e *Event) {
	switch e.Kind {
	case Send:
		p := s.removePacket(e)
		p.Due = changedValue(e, Due)
		s.inbox(p.To).Push(p)

	case Handle, Lose, Drop:
		s.removePacket(e)
		s.queued--

	case Delay:
		p := s.packetOf(e)
		if due, timed := e.Value(Due); timed {
			p.Due = int64(due)
			p.Hold = NotHeld
		} else {
			p.Hold = HeldManually
		}

	case Release:
		p := s.packetOf(e)
		p.Due = changedValue(e, Due)
		p.Hold = NotHeld

	case HoldAtLink:
		s.packetOf(e).Hold = HeldOnLink

	case Reorder:
		p := s.removePacket(e)
		q, i := s.locateMessage(e.Node, MessageID(changedValue(e, After)))
		p.orderID = q.At(i).OrderKey()
		q.Insert(i+1, p)

	case ClientRequest:
		for _, m := range e.NewMessages {
			s.inbox(m.To).Push(Packet{Message: m, Due: changedValue(e, Due)})
		}

	case Duplicate:
		q, i := s.locateMessage(e.Node, e.Message)
		for _, m := range e.NewMessages {
			q.Push(Packet{Message: m, Due: changedValue(e, Due), Hold: q.At(i).Hold})
		}

	case Start, Section, Timeout, Heartbeat, Crash, Restart, Wipe, Network, Edit, Clock,
		StepDown, Abandon, Pause, Resume, Configure, ConfigureLink, ConfigureNetwork, AddNode,
		Compact, Transfer, Flush, MembershipRequest, Tick, LossReport, Fault:
		// These events do not affect pending messages.

	default:
		panic(fmt.Sprintf("trace: event %d has unknown kind %d", e.Seq, e.Kind))
	}
}

// apply updates n with an event that occurred at n. If log is not nil, it holds the node's entries after the event,
// and n shares it instead of appending the event's entries.
func (n *NodeState) apply(e *Event, log []raft.Entry) {
	if e.Kind == Start || e.Kind == AddNode || e.Kind == Configure {
		n.Overrides = e.Text
	}

	// The changes come first, because they can truncate the log and empty the state machine.
	n.applyChanges(e)
	if log != nil {
		n.Log.Entries = log
	} else {
		n.Log.append(e.Entries)
	}
	if len(e.Writes) > 0 {
		n.applyWrites(e.Writes)
	}

	// Requests and duplicates are not the node's output. [State.updateQueues] has already queued them.
	if e.Kind != ClientRequest && e.Kind != Duplicate {
		for _, m := range e.NewMessages {
			n.Outbox.Push(Packet{Message: m})
		}
	}
}

// applyChanges sets each field of n that e changes, in order. It panics if a field is unknown, so
// every [Field] needs a case.
func (n *NodeState) applyChanges(e *Event) {
	for _, c := range e.Changes {
		switch c.Field {
		case Role:
			n.Role = raft.Role(c.Value)
		case Unknown:
			n.Unknown = raft.StateParts(c.Value)
		case Foreign:
			n.Foreign = c.Value != 0
		case Inferred:
			n.Inferred = raft.StateParts(c.Value)
		case CurrentTerm:
			n.CurrentTerm = raft.Term(c.Value)
		case VotedFor:
			n.VotedFor = raft.NodeID(c.Value)
		case Leader:
			n.Leader = raft.NodeID(c.Value)
		case CommitIndex:
			n.CommitIndex = raft.Index(c.Value)
		case LastApplied:
			n.LastApplied = raft.Index(c.Value)
		case ContactUntil:
			n.ContactUntil = int64(c.Value)

		case Granted:
			n.Granted = raft.NodeSet(c.Value)
		case Rejected:
			n.Rejected = raft.NodeSet(c.Value)
		case Active:
			n.Active = raft.NodeSet(c.Value)
		case NextIndex:
			n.Progress[c.Peer].NextIndex = raft.Index(c.Value)
		case MatchIndex:
			n.Progress[c.Peer].MatchIndex = raft.Index(c.Value)

		case LogTruncatedTo:
			n.Log.truncateAfter(raft.Index(c.Value))
			n.logCuts++
		case SnapshotIndex:
			n.Log.setSnapshotIndex(raft.Index(c.Value))
			n.logCuts++
		case SnapshotTerm:
			n.Log.SnapshotTerm = raft.Term(c.Value)
		case SnapshotDigest:
			n.Log.SnapshotDigest = c.Value
		case Retained:
			n.Log.Retained = int(c.Value)
		case SnapshotVoters:
			n.Log.SnapshotConfiguration.Voters = raft.NodeSet(c.Value)
		case SnapshotOldVoters:
			n.Log.SnapshotConfiguration.Old = raft.NodeSet(c.Value)
		case SnapshotLearners:
			n.Log.SnapshotConfiguration.Learners = raft.NodeSet(c.Value)

		case StateMachineEmptied:
			n.StateMachine = nil
			n.sharedPairs = false
		case ResponsesEmptied:
			n.Responses = nil

		case Paused:
			n.Paused = PauseState(c.Value)
		case Up:
			n.Up = c.Value == 1
		case ElectionDue:
			n.ElectionDue = int64(c.Value)
		case HeartbeatDue:
			n.HeartbeatDue = int64(c.Value)

		case Voters:
			n.Configuration.Voters = raft.NodeSet(c.Value)
		case OldVoters:
			n.Configuration.Old = raft.NodeSet(c.Value)
		case Learners:
			n.Configuration.Learners = raft.NodeSet(c.Value)
		case Joining:
			n.Joining = raft.NodeSet(c.Value)
		case TransferTarget:
			n.TransferTarget = raft.NodeID(c.Value)
		case LeaseUntil:
			n.LeaseUntil = int64(c.Value)

		case UnflushedWrites:
			n.Disk.Writes = uint8(c.Value)
		case DiskTerm:
			n.Disk.Term = raft.Term(c.Value)
		case DiskVotedFor:
			n.Disk.VotedFor = raft.NodeID(c.Value)
		case DiskDue:
			n.DiskDue = int64(c.Value)
		case DiskLastIndex:
			n.Disk.LastIndex = raft.Index(c.Value)

		case LinkTo:
			n.setLinkOverride(LinkOverride{To: raft.NodeID(c.Value), Text: e.Text})
		case Timers, LatencyMin, LatencyMax, LossRate, DuplicationRate, Reordering,
			ElectionTimeoutMin, ElectionTimeoutMax, HeartbeatInterval, Due, After:
			// These fields belong to the cluster or to a message, not to a node.
		default:
			panic(fmt.Sprintf("trace: event %d changes unknown field %d", e.Seq, c.Field))
		}
	}
}

// setLinkOverride replaces the override of the link to o.To, or removes it if o.Text is empty.
func (n *NodeState) setLinkOverride(o LinkOverride) {
	var overrides []LinkOverride // Clones share the old slice.
	for _, other := range n.LinkOverrides {
		if other.To != o.To {
			overrides = append(overrides, other)
		}
	}
	if o.Text != "" {
		overrides = append(overrides, o)
	}
	slices.SortFunc(overrides, func(a, b LinkOverride) int { return cmp.Compare(a.To, b.To) })
	n.LinkOverrides = overrides
}

// applyWrites applies an event's writes to the node's state machine and response cache.
func (n *NodeState) applyWrites(writes []Write) {
	for i := range writes {
		w := &writes[i]
		if w.Request != 0 {
			n.updateResponseCache(w)
		} else {
			n.updateKey(w)
		}
	}
}

// updateKey sets or deletes the key that w names in the node's state machine, which is sorted by key.
func (n *NodeState) updateKey(w *Write) {
	if n.sharedPairs {
		n.StateMachine = slices.Clone(n.StateMachine)
		n.sharedPairs = false
	}

	at, found := slices.BinarySearchFunc(n.StateMachine, w.Key, func(p raft.Pair, key string) int {
		return strings.Compare(p.Key, key)
	})
	switch {
	case w.Deleted:
		if found {
			n.StateMachine = slices.Delete(n.StateMachine, at, at+1)
		}
	case found:
		n.StateMachine[at].Value = w.Value
	default:
		n.StateMachine = slices.Insert(n.StateMachine, at, raft.Pair{Key: w.Key, Value: w.Value})
	}
}

// updateResponseCache inserts or evicts the cached response that w describes. An evicted response must be in the cache.
func (n *NodeState) updateResponseCache(w *Write) {
	response := raft.CachedResponse{Serial: w.Request, Result: w.Value}
	sortsLast := len(n.Responses) == 0 || n.Responses[len(n.Responses)-1].Serial < w.Request
	if sortsLast {
		n.Responses = append(n.Responses, response)
		return
	}

	at, found := slices.BinarySearchFunc(n.Responses, w.Request, func(r raft.CachedResponse, id raft.RequestID) int {
		return cmp.Compare(r.Serial, id)
	})

	// Clones share the existing elements, so the slices are clipped to make each append copy them.
	before, after := slices.Clip(n.Responses[:at]), n.Responses[at:]
	if found {
		after = after[1:]
	}
	if !w.Deleted {
		before = append(before, response)
	}
	n.Responses = append(slices.Clip(before), after...)
}

func changedValue(e *Event, f Field) int64 {
	v, _ := e.Value(f)
	return int64(v)
}

// FindPending returns the pending message with the given ID, or nil if it is not pending.
func (s *State) FindPending(id MessageID) *Packet {
	for node := range s.Nodes {
		if q, i := s.locateMessage(raft.NodeID(node), id); q != nil {
			return q.At(i)
		}
	}
	if q, i := s.locateMessage(raft.Client, id); q != nil {
		return q.At(i)
	}
	return nil
}

func (s *State) inbox(to raft.NodeID) *Queue[Packet] {
	if to.IsClient() {
		return &s.Client
	}
	return &s.Nodes[to].Inbox
}

// locateMessage searches the inbox and outbox of the node with ID at for the message id. It returns
// the queue and the message's index, or nil and -1 if the message is not there.
func (s *State) locateMessage(at raft.NodeID, id MessageID) (*Queue[Packet], int) {
	in := s.inbox(at)
	if i := indexOf(in, id); i >= 0 {
		return in, i
	}
	if !at.IsClient() {
		out := &s.Nodes[at].Outbox
		if i := indexOf(out, id); i >= 0 {
			return out, i
		}
	}
	return nil, -1
}

// indexOf returns the position of the message id in q, or -1 if it is not there.
func indexOf(q *Queue[Packet], id MessageID) int {
	packets := q.All()
	for i := range packets {
		if packets[i].ID == id {
			return i
		}
	}
	return -1
}

// packetOf returns the pending message that the event affects.
func (s *State) packetOf(e *Event) *Packet {
	q, i := s.mustLocateMessage(e)
	return q.At(i)
}

// removePacket removes the message that the event affects from its queue and returns it.
func (s *State) removePacket(e *Event) Packet {
	q, i := s.mustLocateMessage(e)
	return q.Take(i)
}

// mustLocateMessage returns the queue and the index of the message that e affects. It panics if
// the message is not pending.
func (s *State) mustLocateMessage(e *Event) (*Queue[Packet], int) {
	if e.Kind == Send { // Check the outbox first, because it is usually much shorter than the inbox.
		out := &s.Nodes[e.Node].Outbox
		if i := indexOf(out, e.Message); i >= 0 {
			return out, i
		}
	}

	q, i := s.locateMessage(e.Node, e.Message)
	if q == nil {
		panic(fmt.Sprintf("trace: event %d refers to message m%d, which is not pending", s.Seq, e.Message))
	}
	return q, i
}
