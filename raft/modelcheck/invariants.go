package modelcheck

import (
	"math/bits"
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

// outcomeSet is a bit set of the invariants that a step violates and the transition goals that it
// reaches. Bit i stands for [invariant.Invariant] i, and the [TransitionGoals] start at
// firstTransitionBit.
type outcomeSet uint64

func violationIf(violated bool, i invariant.Invariant) outcomeSet {
	if violated {
		return 1 << i
	}
	return 0
}

// localViolations returns the invariant violations that can be detected from one node's states
// before and after a step. It mirrors the single-event checks of package invariant.
func localViolations(prev, cur *nodeState, in packedInput) outcomeSet {
	crash := in.isKind(inputCrash)
	termDecreased := cur.observed.CurrentTerm < prev.observed.CurrentTerm
	if crash && prev.observed.Disk.Writes > 0 && cur.observed.CurrentTerm >= prev.observed.Disk.Term {
		termDecreased = false
	}
	truncated := cur.observed.Changed > 0 && int(cur.observed.Changed) <= prev.log.length // The step may have removed an entry and appended it again.
	mayApply := in == inputElectionTimeout || in == inputHeartbeat || in >= inputMessage
	keepsRunning := prev.up && !crash
	commitDecreased := keepsRunning && cur.observed.Knows(raft.CommitPart) && cur.observed.CommitIndex < prev.observed.CommitIndex
	appliedNothing := mayApply && cur.observed.LastApplied == prev.observed.LastApplied
	changedWithoutApplying := appliedNothing && len(cur.observed.Pairs) > 0 && !slices.Equal(prev.observed.Pairs, cur.observed.Pairs)
	isLeaderWithKnownLog := cur.observed.Role == raft.Leader && cur.observed.Knows(raft.LogPart)
	leaderLostEntries := isLeaderWithKnownLog && (truncated || commonPrefixLength(prev, cur) < prev.log.length)
	return violationIf(termDecreased, invariant.TermsNeverGoBack) |
		violationIf(commitDecreased, invariant.CommitNeverGoesBack) |
		violationIf(changedWithoutApplying, invariant.StateNeverGoesBack) |
		violationIf(leaderLostEntries, invariant.LeaderAppendOnly) |
		violationIf(!satisfiesConfigurationAgreement(cur), invariant.ConfigurationAgreement)
}

// satisfiesConfigurationAgreement reports whether a node's configuration and snapshot agree with
// its log (§6, §7).
func satisfiesConfigurationAgreement(s *nodeState) bool {
	o := &s.observed
	applied, covered := s.log.configEntryAt(int(o.LastApplied)), s.log.configEntryAt(int(o.Log.SnapshotIndex))
	hasNoConfig := o.Configuration == raft.Configuration{} && o.Log.SnapshotIndex == 0
	switch {
	case !o.Knows(raft.LogPart | raft.ConfigurationPart):
		return true
	case covered == nil:
		return true // The node's snapshot matches no log, so the entries that it covers are unknown.
	case o.Log.SnapshotIndex > 0 && o.Log.SnapshotConfiguration != covered.config:
		return false
	case hasNoConfig && applied.length == 0 && !applied.config.Voters.Has(s.id):
		return true // The node is new and has no configuration yet.
	}
	for p := s.log; p != applied; p = p.parent {
		if p.kind == raft.ConfigurationEntry && p.config == o.Configuration {
			return true
		}
	}
	return applied.config == o.Configuration
}

// needsHistoryCheck reports whether a step must be checked against the history and recorded in it.
// This is the case if the node stores or applies more entries, becomes leader, or as leader commits
// entries or changes its configuration.
func needsHistoryCheck(prev, cur *nodeState) bool {
	a, b := prev.observed, cur.observed
	same := commonPrefixLength(prev, cur)
	storesEntries := cur.log.length > same || cur.durableLength() > min(prev.durableLength(), same)
	if storesEntries || a.LastApplied < b.LastApplied {
		return true
	}
	if b.Role != raft.Leader {
		return false
	}
	wasElected := a.Role != b.Role || a.CurrentTerm != b.CurrentTerm
	return wasElected || a.Configuration != b.Configuration || a.CommitIndex < b.CommitIndex
}

// fromLeaderMaskAfter returns a bit mask of the log entries in cur that came directly from the
// leader of the entry's term. The argument source is the term of the leader that supplied any new
// entries in this step.
func fromLeaderMaskAfter(prev, cur *nodeState, source raft.Term) (ownBits uint64) {
	ownBits = prev.fromLeaderMask
	if n := cur.log.length; n < 64 {
		ownBits &= 1<<n - 1
	}
	covered, changed := int(cur.observed.Log.SnapshotIndex), int(cur.observed.Changed)
	for i := 1; i <= min(covered, 64); i++ { // Entries that arrived in a snapshot do not count toward a commit majority.
		if prev.log.length < i || prev.log.prefixOfLength(i) != cur.log.prefixOfLength(i) {
			ownBits &^= 1 << (i - 1)
		}
	}
	if changed == 0 {
		return ownBits
	}
	for i := max(changed, covered+1); i <= min(cur.log.length, 64); i++ {
		p := cur.log.prefixOfLength(i)
		restored := i <= prev.log.length && prev.log.prefixOfLength(i) == p && prev.fromLeaderMask&(1<<(i-1)) != 0
		if ownBits &^= 1 << (i - 1); p.term == source || restored {
			ownBits |= 1 << (i - 1)
		}
	}
	return ownBits
}

// durableLength returns the number of log entries that are on the node's disk.
func (s *nodeState) durableLength() int {
	if s.observed.Disk.Writes > 0 {
		return min(int(s.observed.Disk.LastIndex), s.log.length)
	}
	return s.log.length
}

// history records the past facts that the invariants depend on: the leader of each term and the
// committed and applied entries. It is immutable once interned.
type history struct {
	internID     uint32
	hash         hash128
	leaders      []leaderRecord     // sorted by term, then by order of election
	commits      []commitRecord     // sorted by term and by log length
	conflict     commitRecord       // conflict is the lowest-term committed log that diverges from a log in commits, if there is one.
	applied      []uint64           // digest of the first entry that any node applied at each index
	monitored    *monitoredHistory  // monitored is nil unless the nodes run another implementation.
	client       *clientState       // nil unless the search tracks the client
	votes        []vote             // votes lists the votes cast so far, in sorted order. It is empty unless a goal depends on votes.
	progress     invariant.Progress // progress records how much of Goal.EventCondition has been matched.
	fingerprints []fingerprint
}

// leaderRecord records that a node led a term.
type leaderRecord struct {
	term   raft.Term
	node   raft.NodeID
	log    *logPrefix // the leader's log when it was elected
	config raft.Configuration
	hidden bool // hidden is true if the leader's log is not known.
}

// commitRecord records that a log prefix was committed in a term.
type commitRecord struct {
	term raft.Term
	log  *logPrefix // the log up to the last committed entry
}

// nodeStates holds the state of each node at one instant. Node N-1 is at index 0, and a node that
// has not joined is nil.
type nodeStates []*nodeState

// checkStep returns the history after a node changes from prev to cur, and the invariants that the
// change violates. It mirrors the checks of package invariant that span several nodes or events.
func (h *history) checkStep(nodes nodeStates, prev, cur *nodeState) (history, outcomeSet) {
	after := history{
		leaders:   h.leaders,
		commits:   h.commits,
		conflict:  h.conflict,
		applied:   h.applied,
		monitored: h.monitored,
		client:    h.client,
		votes:     h.votes,
		progress:  h.progress,
	}
	var violations outcomeSet
	if prev.log != cur.log {
		violations |= violationIf(!satisfiesLogMatching(nodes, prev, cur), invariant.LogMatching)
	}
	if leading := cur.observed.Role == raft.Leader; leading && (prev.observed.Role != raft.Leader || prev.observed.CurrentTerm != cur.observed.CurrentTerm) {
		violations |= after.recordLeader(cur)
	} else if leading && prev.observed.Configuration != cur.observed.Configuration {
		after.leaders = slices.Clone(after.leaders)
		if l := after.leaderOf(cur.observed.CurrentTerm); l != nil {
			l.config = cur.observed.Configuration
		}
	}
	stored := after.majorityStoredIndex(nodes, cur, min(prev.durableLength(), commonPrefixLength(prev, cur)))
	if stored > 0 && cur.observed.Knows(raft.ConfigurationPart) {
		if l := after.leaderOf(cur.log.prefixOfLength(stored).term); l != nil {
			violations |= after.recordCommit(commitRecord{l.term, cur.log.prefixOfLength(stored)})
		}
	}
	if index := min(int(cur.observed.CommitIndex), cur.log.length); index > int(prev.observed.CommitIndex) && cur.observed.Role == raft.Leader {
		violations |= after.recordCommit(commitRecord{cur.observed.CurrentTerm, cur.log.prefixOfLength(index)})
	}
	if !cur.observed.Knows(raft.LogPart) {
		violations &^= 1 << invariant.LeaderCompleteness
	}
	for i := int(prev.observed.LastApplied); i < min(int(cur.observed.LastApplied), cur.log.length) && i <= len(after.applied); i++ {
		entry := cur.log.prefixOfLength(i + 1).entryDigest
		if i == len(after.applied) {
			after.applied = append(after.applied[:i:i], entry)
		} else if after.applied[i] != entry {
			violations |= 1 << invariant.StateMachineSafety
		}
	}
	return after, violations
}

// satisfiesLogMatching reports whether Log Matching (§5.3) holds between the entries that a step
// added to a node's log and every other log.
func satisfiesLogMatching(nodes nodeStates, prev, cur *nodeState) bool {
	for i := cur.log.length; i > 0 && (i > prev.log.length || prev.log.prefixOfLength(i) != cur.log.prefixOfLength(i)); i-- {
		p := cur.log.prefixOfLength(i)
		for _, other := range nodes {
			if other == nil || i > other.log.length {
				continue
			}
			if q := other.log.prefixOfLength(i); q.term == p.term && q != p {
				return false
			}
		}
	}
	return true
}

// recordLeader records that a node has become leader, and checks Election Safety and Leader
// Completeness for it.
func (h *history) recordLeader(s *nodeState) (violations outcomeSet) {
	term := s.observed.CurrentTerm
	first := h.leaderOf(term)
	violations = violationIf(first != nil && first.node != s.id, invariant.ElectionSafety)
	at := len(h.leaders)
	for at > 0 && h.leaders[at-1].term > term {
		at--
	}
	record := leaderRecord{term, s.id, s.log, s.observed.Configuration, !s.observed.Knows(raft.LogPart)}
	h.leaders = slices.Insert(slices.Clip(h.leaders), at, record)
	earlier := len(h.commits)
	for earlier > 0 && h.commits[earlier-1].term >= term {
		earlier--
	}
	if earlier > 0 {
		violations |= violationIf(!record.log.hasPrefix(h.commits[earlier-1].log), invariant.LeaderCompleteness)
	}
	if h.conflict.log != nil && h.conflict.term < term {
		violations |= violationIf(!record.log.hasPrefix(h.conflict.log), invariant.LeaderCompleteness)
	}
	return violations
}

func (h *history) leaderOf(t raft.Term) *leaderRecord {
	for i := range h.leaders {
		if h.leaders[i].term == t {
			return &h.leaders[i]
		}
	}
	return nil
}

// majorityStoredIndex returns the highest index of s's log above floor that a majority has durably
// stored, counting only replicas from the leader of the entry's own term. It returns 0 if there is
// none.
func (h *history) majorityStoredIndex(nodes nodeStates, s *nodeState, floor int) int {
	for i := s.durableLength(); i > floor; i-- {
		p := s.log.prefixOfLength(i)
		l := h.leaderOf(p.term)
		if s.fromLeaderMask&(1<<(i-1)) == 0 || l == nil {
			continue
		}
		var replicas raft.NodeSet
		for _, other := range nodes {
			if other == nil || i > other.durableLength() {
				continue
			}
			if other.fromLeaderMask&(1<<(i-1)) != 0 && other.log.prefixOfLength(i) == p {
				replicas = replicas.With(other.id)
			}
		}
		if l.config.IsQuorum(replicas) {
			return i
		}
	}
	return 0
}

// recordCommit records a committed log prefix, and checks that every known leader of a later term
// has it.
func (h *history) recordCommit(commit commitRecord) (violations outcomeSet) {
	from := 0
	for from < len(h.commits) && h.commits[from].term <= commit.term {
		from++
	}
	switch {
	case from > 0 && h.commits[from-1].log.hasPrefix(commit.log):
		return 0 // An earlier commit already covers this prefix.
	case from > 0 && !commit.log.hasPrefix(h.commits[from-1].log):
		if h.conflict.log == nil || h.conflict.term > commit.term {
			h.conflict = commit
		}
	default:
		to := from
		for to < len(h.commits) && commit.log.hasPrefix(h.commits[to].log) {
			to++
		}
		if from > 0 && h.commits[from-1].term == commit.term {
			from--
		}
		h.commits = slices.Concat(h.commits[:from], []commitRecord{commit}, h.commits[to:])
	}
	for _, l := range h.leaders {
		if l.term > commit.term && !l.hidden {
			violations |= violationIf(!l.log.hasPrefix(commit.log), invariant.LeaderCompleteness)
		}
	}
	return violations
}

// recordEditedCommit records that an edit has committed the log of s through index. As in package
// check, every leader that is elected afterward, in the node's term or a later one, must have those
// entries.
func (h *history) recordEditedCommit(s *nodeState, index int) {
	term := max(s.observed.CurrentTerm, 1) - 1
	if len(h.leaders) > 0 {
		term = max(term, h.leaders[len(h.leaders)-1].term)
	}
	h.recordCommit(commitRecord{term, s.log.prefixOfLength(index)})
}

// differsFrom reports whether h differs from the history that it was derived from. The slices are
// copied on write, so comparing their identities is enough.
func (h *history) differsFrom(prev *history) bool {
	if len(h.applied) != len(prev.applied) || h.monitored != prev.monitored {
		return true
	}
	if h.conflict != prev.conflict || h.client != prev.client || h.progress != prev.progress {
		return true
	}
	return isDifferentSlice(h.leaders, prev.leaders) || isDifferentSlice(h.commits, prev.commits) || isDifferentSlice(h.votes, prev.votes)
}

// isDifferentSlice reports whether two slices differ in length or backing array.
func isDifferentSlice[T any](a, b []T) bool { return len(a) != len(b) || len(a) > 0 && &a[0] != &b[0] }

// permutedHash returns the hash of the history with its node IDs mapped through perm.
func (h *history) permutedHash(perm []raft.NodeID) hash128 {
	p := hash128{uint64(len(h.applied)), uint64(len(h.commits))}
	add := func(v uint64) { p[0], p[1] = raft.Mix(p[0], v), raft.Mix(v^0x3c6ef372, bits.RotateLeft64(p[1], 7)) }
	for _, l := range h.leaders {
		add(uint64(l.term)<<8 | uint64(perm[l.node]))
		add(l.log.chainDigest)
		add(uint64(permuteSet(l.config.Voters, perm))<<16 | uint64(permuteSet(l.config.Old, perm)))
	}
	for _, c := range h.commits {
		add(uint64(c.term))
		add(c.log.chainDigest)
	}
	if h.conflict.log != nil {
		add(uint64(h.conflict.term) << 32)
		add(h.conflict.log.chainDigest)
	}
	for _, a := range h.applied {
		add(a)
	}
	if h.monitored != nil {
		add(h.monitored.hash)
	}
	if h.client != nil {
		add(h.client.hash)
	}
	if h.progress != (invariant.Progress{}) {
		packed := uint64(h.progress.Events)
		for _, n := range h.progress.Responses {
			packed = packed<<8 | uint64(n)
		}
		add(packed)
	}
	if len(h.votes) > 0 {
		all := uint64(0) // Sum the hashes of the votes, because permuting node IDs changes their order and a sum ignores order.
		for _, b := range h.votes {
			all += raft.Mix(uint64(b.term), uint64(perm[b.voter])<<8|uint64(perm[b.candidate]))
		}
		add(all)
	}
	return p
}

func permuteSet(set raft.NodeSet, perm []raft.NodeID) (renamed raft.NodeSet) {
	for id := set.Next(raft.None); id != raft.None; id = set.Next(id) {
		name := id
		if int(id) < len(perm) {
			name = perm[id]
		}
		renamed = renamed.With(name)
	}
	return renamed
}

// checkTransition returns the history after node i takes a transition, and all outcomes of that
// transition.
func (w *worker) checkTransition(i int, tr *cachedTransition) (*history, outcomeSet) {
	hist, outcomes := w.history, tr.outcomes
	prev, cur := w.nodes[i], tr.next
	w.nodes[i] = cur
	if w.needsGlobalCheck {
		outcomes = globalTransitionOutcomes(outcomes, w.goalOutcomes, w.nodes, prev, cur, hist)
	}
	if w.tracksVotes && (len(tr.votes) > 0 || becomesLeader(prev, cur)) {
		next, more := hist.recordVotes(tr.votes, prev, cur)
		hist, outcomes = w.internHistory(next), outcomes|more
	}
	if tr.needsHistoryCheck {
		v := w.checkHistory(tr, prev, hist)
		hist, outcomes = v.after, outcomes|v.outcomes
	}
	if tr.matchedEvents != 0 {
		progress := hist.progress
		progress.Events |= tr.matchedEvents
		hist = w.withProgress(hist, progress)
	}
	w.nodes[i] = prev
	return hist, outcomes
}

// historyCheck caches the result of [history.checkStep] for one transition. The result depends only
// on the history and the logs, which are usually the same the next time the transition is taken.
type historyCheck struct {
	before   *history
	logsHash uint64

	after    *history
	outcomes outcomeSet
}

// checkHistory checks a transition against the recorded leaders, commits and applied entries, using
// a cached result if possible. w.nodes must already include the new node state.
func (w *worker) checkHistory(tr *cachedTransition, prev *nodeState, hist *history) *historyCheck {
	if tr.lastCheck == nil {
		tr.lastCheck = &historyCheck{}
		w.charge(sizeOf[historyCheck]())
	}
	if tr.lastCheck.before != hist || tr.lastCheck.logsHash != w.logsHash {
		next, outcomes := hist.checkStep(w.nodes, prev, tr.next)
		if tr.step != nil {
			var violations outcomeSet
			next.monitored, violations = hist.monitored.observe(*tr.step)
			outcomes |= violations
		}
		*tr.lastCheck = historyCheck{hist, w.logsHash, w.internHistory(next), outcomes}
	}
	return tr.lastCheck
}

// internHistory returns the interned copy of h, which must be derived from the current state's
// history.
func (w *worker) internHistory(h history) *history {
	if !h.differsFrom(w.history) {
		return w.history
	}
	h.hash = h.permutedHash(w.table.permutations[0])
	slot := &w.historyCache[h.hash[0]%uint64(len(w.historyCache))]
	if *slot == nil || (*slot).hash != h.hash {
		*slot = w.table.internHistory(h, w.history)
	}
	return *slot
}
