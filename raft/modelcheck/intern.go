package modelcheck

import (
	"slices"
	"sync"
	"sync/atomic"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/invariant"
	safety "raftplay/raft/monitor"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// internTable gives each distinct node state, message and history an ID, and memoizes node
// transitions. Many global states share few node states, so a global state is just a list of IDs,
// and the Raft code runs only once per transition. The table is safe for concurrent use.
type internTable struct {
	monitor *monitor
	// startTime is the time of every input, because waiting moves the nodes' deadlines instead of the clock.
	startTime    int64
	timed        bool // timed is true if a rule depends on clocks, so that election timers must not fire early.
	nodeConfigs  [raft.MaxNodes + 1]sim.NodeConfig
	waitDuration int64 // duration of a wait step in milliseconds
	// initial is the state at the start of the search. Links that are cut in this state stay cut.
	initial *trace.State
	// permutations holds the node permutations for symmetry reduction. The first is the identity.
	permutations      [][]raft.NodeID
	clearsDeadFields  bool                      // whether the DeadFields reduction is active
	eventCondition    *invariant.EventCondition // the EventCondition field of the goal that sets it, or nil
	initialNodes      []*nodeState              // the state of each node at the start of the search
	nodes             appendOnlyList[nodeState]
	messages          appendOnlyList[message]
	keepsAttemptFlags bool // whether messages keep their Resent and NotApplied flags, which matter only to the clients

	mu              sync.Mutex
	histories       appendOnlyList[history]
	nodesByHash     map[hash128]*nodeState
	historiesByHash map[hash128]*history
	messagesByHash  map[hash128]*message
	transitions     map[transitionKey]*transition
	logs            logTable
	chargedLogs     int // number of log prefixes whose memory has been charged
}

// hash128 identifies an interned value. It is wide enough that collisions are ignored.
type hash128 [2]uint64

// transitionKey identifies a transition by its node state and input.
type transitionKey struct {
	node uint32
	in   packedInput
}

// appendOnlyList holds interned values, indexed by intern ID. Readers need no lock.
type appendOnlyList[T any] struct{ items atomic.Pointer[[]*T] }

func (list *appendOnlyList[T]) get() []*T {
	if all := list.items.Load(); all != nil {
		return *all
	}
	return nil
}

// add appends a value and returns its index. Calls to add must not be concurrent.
func (list *appendOnlyList[T]) add(item *T) uint32 {
	all := append(list.get(), item)
	list.items.Store(&all)
	return uint32(len(all) - 1)
}

// nodeState is an interned state of one node. The most frequently read fields come first, so that
// they share a cache line.
type nodeState struct {
	internID         uint32
	id               raft.NodeID
	role             raft.Role
	up               bool
	shutDown         bool // whether the node has left the cluster permanently and ignores all input
	term             raft.Term
	timeUntilTimeout int32       // milliseconds before the election timer can fire; always 0 unless the search is timed
	pendingWrites    packedInput // number of unflushed writes, capped at maxPendingWrites
	// logHash is a hash of the node's log state. It is part of the cache key for invariant checks that compare the
	// logs of several nodes.
	logHash uint64
	// fingerprints caches the state's hash under each permutation of node IDs. It is nil until first needed.
	fingerprints atomic.Pointer[[]fingerprint]
	// reducer is the node field as an engine.Reducer, or nil if the node does not implement that interface.
	reducer engine.Reducer
	log     *logPrefix // the full log, including entries compacted into a snapshot

	fromLeaderMask uint64  // bit i is set if entry i+1 came directly from the leader of its own term
	hash           hash128 // identifies the state in the intern table
	// node is the Raft node in this state. It is shared, so it must be cloned before it is stepped.
	node     engine.Node
	observed engine.Observation

	parent *nodeState // the state and input that first produced this state; nil for an initial state
	cause  packedInput
}

// message is an interned message. Messages with the same sender, receiver and content share one
// instance.
type message struct {
	internID     uint32
	hash         hash128
	from         raft.NodeID
	to           raft.NodeID
	term         raft.Term
	raw          *raft.Message
	singleton    []*message // a preallocated slice that holds only this message
	fingerprints atomic.Pointer[[]fingerprint]
}

// transition is the memoized result of giving one input to one node state.
type transition struct {
	next *nodeState
	sent []*message
	// outcomes holds the violations and goals that can be detected from this node alone.
	outcomes outcomeSet
	// needsHistoryCheck is true if the transition must be checked against past leaders, commits and applied entries.
	needsHistoryCheck bool
	deviates          bool       // whether the node deviated from Raft because of a toggled rule
	votes             []vote     // the votes that the node casts
	responses         []*message // messages to clients
	// matchedEvents holds the event patterns of internTable.eventCondition that the transition matches.
	matchedEvents       uint16
	election, heartbeat raft.TimerOp // what the node does to its timers
	// step is the request and the reply of another implementation's node, or nil.
	step  *safety.Step
	delta atomic.Pointer[[]fingerprint] // the change to a state's fingerprints, or nil until first needed
}

// newInternTable returns an empty table for a search that starts from cluster, whose state is given.
func newInternTable(m *monitor, cluster *sim.Cluster, state *trace.State) *internTable {
	first := raft.Configuration{Voters: raft.FirstNodes(cluster.Config().Nodes)}
	return &internTable{
		monitor:         m,
		startTime:       state.Time,
		waitDuration:    cluster.Timers().ElectionMin,
		initial:         state,
		nodesByHash:     map[hash128]*nodeState{},
		historiesByHash: map[hash128]*history{},
		messagesByHash:  map[hash128]*message{},
		transitions:     map[transitionKey]*transition{},
		logs:            newLogTable(first),
	}
}

// addInitialNode interns the state of a node at the start of the search. The tracked argument
// identifies the node in cluster and supplies the fields that were derived from the journal.
func (t *internTable) addInitialNode(cluster *sim.Cluster, tracked *nodeState) *nodeState {
	node := cluster.CloneNode(tracked.id)
	shutDown := cluster.Stopped().Has(tracked.id)
	t.nodeConfigs[tracked.id] = cluster.NodeConfig(tracked.id)

	t.mu.Lock()
	defer t.mu.Unlock()

	reducer := t.reduceNode(node)
	prev := tracked.observed.Visible
	if prev == nil { // The node has not joined yet.
		prev = &raft.Visible{}
	}
	s := &nodeState{
		id:             tracked.id,
		node:           node,
		reducer:        reducer,
		up:             tracked.up,
		shutDown:       shutDown,
		observed:       withoutUnknowns(node.Observe(), prev, tracked.up),
		log:            tracked.log,
		fromLeaderMask: tracked.fromLeaderMask,
	}
	if t.timed {
		s.timeUntilTimeout = int32(cluster.TimeUntilElectionTimeout(s.id))
	}

	s = t.internNodeLocked(s)
	t.monitor.chargeObjects(node.UnsharedBytes(node))
	t.initialNodes = append(t.initialNodes, s)
	return s
}

// internNodeLocked returns the interned node state that equals s, adding s if there is none. The
// caller must hold the lock.
func (t *internTable) internNodeLocked(s *nodeState) *nodeState {
	s.hash = s.computeHash()
	if existing := t.nodesByHash[s.hash]; existing != nil {
		return existing
	}

	// Only a new state needs its derived fields.
	s.role = s.observed.Role
	s.term = s.observed.CurrentTerm
	s.pendingWrites = packedInput(min(s.observed.Disk.Writes, maxPendingWrites))
	entriesHash := raft.Mix(s.log.chainDigest, s.fromLeaderMask)
	s.logHash = raft.Mix(entriesHash, uint64(s.durableLength())<<nodeIDBits|uint64(s.id))

	s.internID = t.nodes.add(s)
	t.nodesByHash[s.hash] = s
	t.monitor.chargeObjects(sizeOf[nodeState]() + indexBytes)
	return s
}

// computeHash combines the node's own fingerprint with the state that only the search tracks.
func (s *nodeState) computeHash() hash128 {
	status := uint64(s.id)<<1 | boolToBit(s.up)
	nodeHash := raft.Mix(s.node.Fingerprint(), uint64(s.timeUntilTimeout)<<statusBits|status)

	// The two words mix the values differently, so that a collision in one does not imply one in the other.
	const salt = 0x51ed270b
	withLog := raft.Mix(nodeHash, s.log.chainDigest)
	return hash128{raft.Mix(nodeHash, s.fromLeaderMask), raft.Mix(s.fromLeaderMask+salt, withLog)}
}

// internMessageLocked is like internMessage, but the caller must hold the lock.
func (t *internTable) internMessageLocked(m *raft.Message) *message {
	if !t.keepsAttemptFlags {
		m = withoutAttemptFlags(m)
	}

	// The two words of the hash mix the content and the link in different orders.
	const salt = 0x2545f491
	content := messageDigest(m)
	link := uint64(m.From)<<nodeIDBits | uint64(m.To)
	reverseLink := uint64(m.To)<<nodeIDBits | uint64(m.From)
	hash := hash128{raft.Mix(content, link), raft.Mix(reverseLink, content^salt)}
	if existing := t.messagesByHash[hash]; existing != nil {
		return existing
	}

	msg := &message{hash: hash, from: m.From, to: m.To, term: m.Term, raw: m}
	msg.singleton = []*message{msg}
	msg.internID = t.messages.add(msg)
	t.messagesByHash[hash] = msg
	t.monitor.chargeObjects(sizeOf[message]() + sizeOf[raft.Message]() + indexBytes)
	return msg
}

// messageDigest hashes a message's content. It includes the digest of the log that a snapshot
// covers, because different logs can produce the same snapshot data.
func messageDigest(m *raft.Message) uint64 {
	if m.Data == nil {
		return m.Digest()
	}
	return raft.Mix(m.Digest(), m.Data.Digest)
}

// withoutAttemptFlags returns m, or a copy of m with its Resent and NotApplied flags cleared.
func withoutAttemptFlags(m *raft.Message) *raft.Message {
	if !m.Resent && !m.NotApplied {
		return m
	}
	plain := *m
	plain.Resent, plain.NotApplied = false, false
	return &plain
}

// internHistory returns the interned history that equals h, adding h if there is none. h must be
// derived from prev.
func (t *internTable) internHistory(h history, prev *history) *history {
	h.hash = h.permutedHash(t.permutations[0]) // The first permutation is the identity.

	t.mu.Lock()
	defer t.mu.Unlock()
	if existing := t.historiesByHash[h.hash]; existing != nil {
		return existing
	}

	h.fingerprints = make([]fingerprint, len(t.permutations))
	for i, perm := range t.permutations {
		h.fingerprints[i] = h.permutedHash(perm).fingerprint()
	}

	interned := &h
	interned.internID = t.histories.add(interned)
	t.historiesByHash[h.hash] = interned
	t.monitor.chargeObjects(h.unsharedBytes(prev) + indexBytes)
	return interned
}

// internMessage returns the interned message that equals m, adding m if there is none.
func (t *internTable) internMessage(m *raft.Message) *message {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.internMessageLocked(m)
}

// applyInput returns the transition of node state s on an input, computing it on first use.
func (t *internTable) applyInput(s *nodeState, in packedInput) *transition {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.applyInputLocked(s, in)
}

// applyInputLocked is like applyInput, but the caller must hold the lock. If the node cannot be run, it fails
// the search and returns a transition that changes nothing.
func (t *internTable) applyInputLocked(s *nodeState, in packedInput) *transition {
	key := transitionKey{node: s.internID, in: in}
	if existing := t.transitions[key]; existing != nil {
		return existing
	}

	if in >= inputElapse { // The passage of time moves the node's deadlines, but does not step the node.
		t.transitions[key] = &transition{next: t.elapseLocked(s, in)}
		t.monitor.chargeObjects(sizeOf[transition]() + indexBytes)
		return t.transitions[key]
	}

	decoded := t.decodeInput(in)
	next, out, err := t.stepNodeLocked(s, in, &decoded)
	if err != nil {
		t.monitor.fail(err)
		return &transition{next: s}
	}
	knownMessages := len(t.messagesByHash)
	tr := t.newTransitionLocked(s, next, decoded.Message, out)
	t.transitions[key] = tr

	// Count the new memory toward the search's limit. The stepped node stays alive only if its state or one
	// of its messages is new to the table.
	bytes := sizeOf[transition]() + indexBytes + sliceBytes(tr.sent) + sliceBytes(tr.votes) + sliceBytes(tr.responses)
	isNewState := tr.next == next
	hasNewMessage := len(t.messagesByHash) > knownMessages
	if isNewState || hasNewMessage {
		bytes += next.node.UnsharedBytes(s.node)
	}
	t.monitor.chargeObjects(bytes)
	t.chargeLogsLocked()
	return tr
}

// stepNodeLocked gives an input, in its packed and decoded forms, to a copy of the node in s. It returns the
// resulting state, which is not interned yet, and the node's output. The caller must hold the lock.
func (t *internTable) stepNodeLocked(
	s *nodeState, in packedInput, decoded *engine.Input,
) (*nodeState, *engine.Output, error) {
	node := s.node.Clone()
	out := node.Step(decoded)

	up := !in.isKind(inputCrash) && (s.up || in == inputBoot)
	if d := out.Diagnostics; d != nil {
		if d.Err != nil {
			return nil, nil, &sim.NodeError{Node: s.id, Err: d.Err}
		}
		if d.Fault != nil {
			up = false // A node whose code fails counts as crashed.
		}
	}

	reducer := t.reduceNode(node) // This may clear dead fields, so it precedes the observation.
	next := &nodeState{
		id:       s.id,
		reducer:  reducer,
		up:       up,
		shutDown: out.ShutDown,
		node:     node,
		observed: withoutUnknowns(node.Observe(), s.observed.Visible, up),
		parent:   s,
		cause:    in,
	}
	next.timeUntilTimeout = t.timeUntilTimeoutAfter(s, out.Election)
	next.log = t.logs.intern(s.log, next.observed.Log)
	next.fromLeaderMask = fromLeaderMaskAfter(s, next, sourceTermOf(next, decoded.Message))
	return next, out, nil
}

// sourceTermOf returns the term of the leader that supplied any new entries in a step, or 0 if there is none.
// cur is the node's state after the step, and handled is the message that it received, or nil.
func sourceTermOf(cur *nodeState, handled *raft.Message) raft.Term {
	switch {
	case cur.observed.Role == raft.Leader:
		return cur.observed.CurrentTerm
	case hasType(handled, raft.AppendEntries):
		return handled.Term
	}
	return 0
}

// newTransitionLocked interns next and the messages in out, and returns the transition from prev to next.
// handled is the message that the node received, or nil. The caller must hold the lock.
func (t *internTable) newTransitionLocked(
	prev, next *nodeState, handled *raft.Message, out *engine.Output,
) *transition {
	violations := localViolations(prev, next, next.cause)
	goals := localTransitionOutcomes(prev, next, handled, slices.Values(out.Notes))
	tr := &transition{
		election:      out.Election,
		heartbeat:     out.Heartbeat,
		outcomes:      violations | goals,
		matchedEvents: t.matchEvents(prev, next, out),
		votes:         votesCast(prev, next, out.Messages),
		deviates:      slices.ContainsFunc(out.Notes, isDeviation),
	}
	tr.next = t.internNodeLocked(next)
	tr.needsHistoryCheck = needsHistoryCheck(prev, tr.next)

	// A message on a cut link is left out, because the link stays cut for the whole search.
	for i := range out.Messages {
		m := &out.Messages[i]
		if m.To.IsClient() {
			response := *m // The copy does not retain the node's output buffer.
			tr.responses = append(tr.responses, t.internMessageLocked(&response))
		} else if t.initial.Links[m.From][m.To] == trace.Open {
			tr.sent = append(tr.sent, t.internMessageLocked(m))
		}
	}

	if next.observed.Reply != nil { // The node runs another implementation.
		t.monitorTransition(tr, next.observed)
	}
	return tr
}

// chargeLogsLocked charges for the log prefixes added since the last call. The caller must hold the
// lock.
func (t *internTable) chargeLogsLocked() {
	t.monitor.chargeObjects((len(t.logs.byChain) - t.chargedLogs) * (sizeOf[logPrefix]() + indexBytes))
	t.chargedLogs = len(t.logs.byChain)
}

// nodeFingerprints returns the node state's contribution to a global state's fingerprint under each
// permutation.
func (t *internTable) nodeFingerprints(s *nodeState) []fingerprint {
	if existing := s.fingerprints.Load(); existing != nil {
		return *existing
	}
	return t.computeFingerprints(&s.fingerprints, func(perm []raft.NodeID) hash128 {
		return t.permuteNode(s, perm).hash
	})
}

// messageFingerprints returns the message's contribution to a global state's fingerprint under each
// permutation.
func (t *internTable) messageFingerprints(msg *message) []fingerprint {
	if existing := msg.fingerprints.Load(); existing != nil {
		return *existing
	}
	return t.computeFingerprints(&msg.fingerprints, func(perm []raft.NodeID) hash128 {
		return t.internMessageLocked(permuteMessage(msg.raw, perm)).hash
	})
}

// computeFingerprints evaluates hashUnder for each permutation and stores the fingerprints in
// cache. It holds the lock while it calls hashUnder.
func (t *internTable) computeFingerprints(
	cache *atomic.Pointer[[]fingerprint], hashUnder func(perm []raft.NodeID) hash128,
) []fingerprint {
	t.mu.Lock()
	defer t.mu.Unlock()

	fingerprints := make([]fingerprint, len(t.permutations))
	for i, perm := range t.permutations {
		fingerprints[i] = hashUnder(perm).fingerprint()
	}
	cache.Store(&fingerprints)
	t.monitor.chargeObjects(sizeOf[[]fingerprint]() + sliceBytes(fingerprints))
	return fingerprints
}

// permuteNode returns the state that s would have if the node IDs were mapped through perm. Node
// states are opaque, so it replays the permuted inputs that produced s. The caller must hold the
// lock.
func (t *internTable) permuteNode(s *nodeState, perm []raft.NodeID) *nodeState {
	if s.parent == nil {
		return t.initialNodes[perm[s.id]-1]
	}
	return t.applyInputLocked(t.permuteNode(s.parent, perm), t.permuteInput(s.cause, perm)).next
}

// permuteMessage returns a copy of m with its node IDs mapped through perm.
func permuteMessage(m *raft.Message, perm []raft.NodeID) *raft.Message {
	r := *m
	for _, id := range []*raft.NodeID{&r.From, &r.To, &r.Leader} {
		if int(*id) < len(perm) { // A client's ID is beyond the permutation, and stays the same.
			*id = perm[*id]
		}
	}
	return &r
}

func boolToBit(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}

// logPrefix is a log up to a given entry, stored as a linked list. Prefixes are interned, so two
// logs are equal up to an index exactly when their prefixes at that index are the same pointer.
type logPrefix struct {
	parent      *logPrefix
	length      int
	term        raft.Term
	kind        raft.EntryKind
	entryDigest uint64 // digest of the last entry
	chainDigest uint64 // chained digest of all entries

	config raft.Configuration // the configuration in the last entry, if it is a configuration entry
}

// logTable interns the prefixes of every log that a search has seen.
type logTable struct {
	empty      *logPrefix
	byChain    map[uint64]*logPrefix
	bySnapshot map[uint64]*logPrefix // keyed by the digest of a snapshot that covers the prefix
}

func newLogTable(first raft.Configuration) logTable {
	empty := &logPrefix{config: first}
	return logTable{empty: empty, byChain: map[uint64]*logPrefix{}, bySnapshot: map[uint64]*logPrefix{0: empty}}
}

// intern returns the full log that corresponds to a node's observed log. It recovers the compacted
// entries from the node's previous log, or else from any interned log with the same snapshot
// digest.
func (t *logTable) intern(prev *logPrefix, observed trace.Log) *logPrefix {
	p := t.compactedPrefix(prev, &observed)
	for _, e := range observed.Entries {
		p = t.append(p, e)
	}
	return p
}

// compactedPrefix returns the entries that the snapshot of observed covers. prev is the node's previous log, or nil.
func (t *logTable) compactedPrefix(prev *logPrefix, observed *trace.Log) *logPrefix {
	covered := int(observed.SnapshotIndex)
	if covered <= 0 {
		return t.empty
	}

	if prev != nil && prev.length >= covered {
		own := prev.prefixOfLength(covered)
		if trace.TruncateDigest(own.chainDigest) == observed.SnapshotDigest {
			return own
		}
	}
	if other := t.bySnapshot[observed.SnapshotDigest]; other != nil && other.length == covered {
		return other
	}

	// The snapshot matches no known log, so use a placeholder.
	return &logPrefix{length: covered, term: observed.SnapshotTerm, chainDigest: observed.SnapshotDigest}
}

// append returns the interned log that consists of p followed by e.
func (t *logTable) append(p *logPrefix, e raft.Entry) *logPrefix {
	chain := e.DigestAfter(p.chainDigest)
	if existing := t.byChain[chain]; existing != nil {
		return existing
	}

	next := &logPrefix{
		parent:      p,
		length:      p.length + 1,
		term:        e.Term,
		kind:        e.Kind,
		entryDigest: e.Digest(),
		chainDigest: chain,
	}
	if e.Kind == raft.ConfigurationEntry {
		next.config = raft.ConfigurationOf(e)
	}

	t.byChain[chain] = next
	t.bySnapshot[trace.TruncateDigest(chain)] = next
	return next
}

// prefixOfLength returns the prefix with the given length, which must not exceed the length of p.
// If that prefix is hidden behind a snapshot that matches no log, it returns the snapshot's placeholder.
func (p *logPrefix) prefixOfLength(length int) *logPrefix {
	for p.length > length && p.parent != nil {
		p = p.parent
	}
	return p
}

// configEntryAt returns the prefix that ends with the configuration in effect at index, which is
// the empty prefix for the initial configuration. It returns nil if the entries are unknown.
func (p *logPrefix) configEntryAt(index int) *logPrefix {
	p = p.prefixOfLength(index)
	for p != nil && p.length > 0 && p.kind != raft.ConfigurationEntry {
		p = p.parent
	}
	return p
}

// hasPrefix reports whether the log p starts with other.
func (p *logPrefix) hasPrefix(other *logPrefix) bool {
	return other != nil && p.length >= other.length && p.prefixOfLength(other.length) == other
}
