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
	before, after := &prev.observed, &cur.observed
	crashes := in.isKind(inputCrash)

	// A crash may take the node back to the term on its disk.
	losesUnflushedTerm := crashes && before.Disk.Writes > 0 && after.CurrentTerm >= before.Disk.Term
	termDecreased := after.CurrentTerm < before.CurrentTerm && !losesUnflushedTerm

	// commitIndex is volatile (Figure 2), so it need not survive a crash.
	keepsRunning := prev.up && !crashes
	commitDecreased := keepsRunning && after.Knows(raft.CommitPart) && after.CommitIndex < before.CommitIndex

	// On a timeout or a message, the state machine may change only if lastApplied does too.
	mayApply := in == inputElectionTimeout || in == inputHeartbeat || in >= inputMessage
	appliedNothing := mayApply && after.LastApplied == before.LastApplied
	changedWithoutApplying := appliedNothing && len(after.Pairs) > 0 && !slices.Equal(before.Pairs, after.Pairs)

	// Comparing the logs is not enough, because the step may have removed an entry and appended it again.
	truncated := after.Changed > 0 && int(after.Changed) <= prev.log.length
	isLeaderWithKnownLog := after.Role == raft.Leader && after.Knows(raft.LogPart)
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
	if !o.Knows(raft.LogPart | raft.ConfigurationPart) {
		return true
	}

	// A snapshot must store the configuration as of its last entry.
	covered := s.log.configEntryAt(int(o.Log.SnapshotIndex))
	if covered == nil {
		return true // The node's snapshot matches no log, so the entries that it covers are unknown.
	}
	if o.Log.SnapshotIndex > 0 && o.Log.SnapshotConfiguration != covered.config {
		return false
	}

	applied := s.log.configEntryAt(int(o.LastApplied))
	hasNoConfig := o.Configuration == raft.Configuration{} && o.Log.SnapshotIndex == 0
	if hasNoConfig && applied.length == 0 && !applied.config.Voters.Has(s.id) {
		return true // The node is new and has no configuration yet.
	}

	// The node must use the last configuration that it has applied, or a later one in its log.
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
	before, after := prev.observed, cur.observed
	retained := commonPrefixLength(prev, cur)
	storesEntries := cur.log.length > retained || cur.durableLength() > min(prev.durableLength(), retained)
	if storesEntries || before.LastApplied < after.LastApplied {
		return true
	}

	if after.Role != raft.Leader {
		return false
	}
	wasElected := before.Role != after.Role || before.CurrentTerm != after.CurrentTerm
	return wasElected || before.Configuration != after.Configuration || before.CommitIndex < after.CommitIndex
}

// fromLeaderMaskAfter returns a bit mask of the log entries in cur that the node received directly from the
// leader of the entry's term, during that term. The argument source is the term of the leader that supplied any new
// entries in this step.
func fromLeaderMaskAfter(prev, cur *nodeState, source raft.Term) uint64 {
	mask := prev.fromLeaderMask
	if cur.log.length < MaxLogLength {
		mask &= 1<<cur.log.length - 1 // Clear the bits beyond the end of the log.
	}

	// Entries that arrived in a snapshot do not count toward a commit majority.
	covered := int(cur.observed.Log.SnapshotIndex)
	for index := 1; index <= min(covered, MaxLogLength); index++ {
		if !keepsEntry(prev, cur, index) {
			mask &^= entryBit(index)
		}
	}

	firstChanged := int(cur.observed.Changed)
	if firstChanged == 0 {
		return mask // The step wrote no entries.
	}
	for index := max(firstChanged, covered+1); index <= min(cur.log.length, MaxLogLength); index++ {
		// An entry that is truncated and appended again still counts as coming from its original leader.
		isRestored := keepsEntry(prev, cur, index) && prev.fromLeaderMask&entryBit(index) != 0
		isFromOwnLeader := cur.log.prefixOfLength(index).term == source && cur.observed.CurrentTerm <= source
		if isFromOwnLeader || isRestored {
			mask |= entryBit(index)
		} else {
			mask &^= entryBit(index)
		}
	}
	return mask
}

// entryBit returns the bit of nodeState.fromLeaderMask for the entry at a log index.
func entryBit(index int) uint64 { return 1 << (index - 1) }

// keepsEntry reports whether the log of cur through index was already part of the log of prev.
func keepsEntry(prev, cur *nodeState, index int) bool {
	return index <= prev.log.length && prev.log.prefixOfLength(index) == cur.log.prefixOfLength(index)
}

// committedLength returns the number of entries in the node's log that it considers committed.
func (s *nodeState) committedLength() int { return min(int(s.observed.CommitIndex), s.log.length) }

// appliedLength returns the number of entries in the node's log that it has applied.
func (s *nodeState) appliedLength() int { return min(int(s.observed.LastApplied), s.log.length) }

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
	internID uint32
	hash     hash128
	leaders  []leaderRecord // sorted by term, then by order of election
	commits  []commitRecord // sorted by term and by log length
	// conflict is the lowest-term committed log that diverges from a log in commits, if there is one.
	conflict  commitRecord
	applied   []uint64          // digest of the first entry that any node applied at each index
	monitored *monitoredHistory // monitored is nil unless the nodes run another implementation.
	client    *clientState      // nil unless the search tracks the client
	// votes lists the votes cast so far, in sorted order. It is empty unless a goal depends on votes.
	votes        []vote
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
	// The ID, hash and fingerprints are left out, because they belong to the interned history.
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

	// The leader is recorded first, because its configuration decides what counts as a majority.
	if becomesLeader(prev, cur) {
		violations |= after.recordLeader(cur)
	} else if cur.observed.Role == raft.Leader && prev.observed.Configuration != cur.observed.Configuration {
		after.updateLeaderConfig(cur)
	}
	violations |= after.recordNewCommits(nodes, prev, cur)
	if !cur.observed.Knows(raft.LogPart) {
		violations &^= 1 << invariant.LeaderCompleteness // An unknown log looks empty.
	}

	violations |= after.recordApplied(prev, cur)
	return after, violations
}

// updateLeaderConfig records the new configuration of the leader s, which determines its quorums from now on.
func (h *history) updateLeaderConfig(s *nodeState) {
	h.leaders = slices.Clone(h.leaders) // Other histories share the slice.
	if leader := h.leaderOf(s.observed.CurrentTerm); leader != nil {
		leader.config = s.observed.Configuration
	}
}

// recordNewCommits records the entries that a step from prev to cur commits, and checks Leader Completeness for them.
func (h *history) recordNewCommits(nodes nodeStates, prev, cur *nodeState) (violations outcomeSet) {
	// An entry is committed once a majority stores it, even before its leader learns that (§5.3).
	alreadyStored := min(prev.durableLength(), commonPrefixLength(prev, cur))
	replicated := h.majorityStoredIndex(nodes, cur, alreadyStored)
	if replicated > 0 && cur.observed.Knows(raft.ConfigurationPart) {
		log := cur.log.prefixOfLength(replicated)
		if leader := h.leaderOf(log.term); leader != nil {
			violations |= h.recordCommit(commitRecord{term: leader.term, log: log})
		}
	}

	if cur.observed.Role == raft.Leader && cur.committedLength() > int(prev.observed.CommitIndex) {
		log := cur.log.prefixOfLength(cur.committedLength())
		violations |= h.recordCommit(commitRecord{term: cur.observed.CurrentTerm, log: log})
	}
	return violations
}

// recordApplied records the entries that a step from prev to cur applies, and checks State Machine Safety for them.
func (h *history) recordApplied(prev, cur *nodeState) (violations outcomeSet) {
	// h.applied[i] belongs to the entry with index i+1.
	for i := int(prev.observed.LastApplied); i < cur.appliedLength(); i++ {
		if i > len(h.applied) {
			break // The node skipped entries that no node has applied.
		}

		digest := cur.log.prefixOfLength(i + 1).entryDigest
		if i == len(h.applied) {
			h.applied = append(slices.Clip(h.applied), digest) // Other histories share the slice.
		} else if h.applied[i] != digest {
			violations |= 1 << invariant.StateMachineSafety
		}
	}
	return violations
}

// satisfiesLogMatching reports whether Log Matching (§5.3) holds between the entries that a step
// added to a node's log and every other log.
func satisfiesLogMatching(nodes nodeStates, prev, cur *nodeState) bool {
	for index := cur.log.length; index > 0 && !keepsEntry(prev, cur, index); index-- {
		own := cur.log.prefixOfLength(index)
		for _, other := range nodes {
			if other == nil || index > other.log.length {
				continue
			}

			// Prefixes are interned, so different pointers mean different logs.
			theirs := other.log.prefixOfLength(index)
			if theirs.term == own.term && theirs != own {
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

	// The leaders are sorted by term. Clipping makes the insertion copy the slice, which other histories share.
	at := len(h.leaders)
	for at > 0 && h.leaders[at-1].term > term {
		at--
	}
	record := leaderRecord{
		term:   term,
		node:   s.id,
		log:    s.log,
		config: s.observed.Configuration,
		hidden: !s.observed.Knows(raft.LogPart),
	}
	h.leaders = slices.Insert(slices.Clip(h.leaders), at, record)

	return violations | violationIf(h.lacksEarlierCommit(s.log, term), invariant.LeaderCompleteness)
}

// lacksEarlierCommit reports whether log lacks an entry that was committed before term.
func (h *history) lacksEarlierCommit(log *logPrefix, term raft.Term) bool {
	// Each record in h.commits extends the one before it, so only the last from an earlier term needs a check.
	earlier := len(h.commits)
	for earlier > 0 && h.commits[earlier-1].term >= term {
		earlier--
	}
	if earlier > 0 && !log.hasPrefix(h.commits[earlier-1].log) {
		return true
	}

	hasEarlierConflict := h.conflict.log != nil && h.conflict.term < term
	return hasEarlierConflict && !log.hasPrefix(h.conflict.log)
}

// leaderOf returns the first leader of term t, or nil if the term has had no leader.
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
	for index := s.durableLength(); index > floor; index-- {
		prefix := s.log.prefixOfLength(index)
		leader := h.leaderOf(prefix.term)
		if s.fromLeaderMask&entryBit(index) == 0 || leader == nil {
			continue
		}

		var replicas raft.NodeSet
		for _, other := range nodes {
			if other == nil || index > other.durableLength() {
				continue
			}
			isFromLeader := other.fromLeaderMask&entryBit(index) != 0
			if isFromLeader && other.log.prefixOfLength(index) == prefix {
				replicas = replicas.With(other.id)
			}
		}
		if leader.config.IsQuorum(replicas) {
			return index
		}
	}
	return 0
}

// recordCommit records a committed log prefix, and checks that every known leader of a later term
// has it.
func (h *history) recordCommit(commit commitRecord) (violations outcomeSet) {
	// The commits are sorted by term, and each extends the one before it.
	position := 0
	for position < len(h.commits) && h.commits[position].term <= commit.term {
		position++
	}
	isCovered := position > 0 && h.commits[position-1].log.hasPrefix(commit.log)
	if isCovered {
		return 0
	}

	extendsPrevious := position == 0 || commit.log.hasPrefix(h.commits[position-1].log)
	if extendsPrevious {
		h.insertCommit(position, commit)
	} else if h.conflict.log == nil || h.conflict.term > commit.term {
		// The two logs diverge. Keep the conflict with the lowest term, which constrains the most leaders.
		h.conflict = commit
	}

	for _, leader := range h.leaders {
		if leader.term > commit.term && !leader.hidden {
			violations |= violationIf(!leader.log.hasPrefix(commit.log), invariant.LeaderCompleteness)
		}
	}
	return violations
}

// insertCommit inserts commit at position into a copy of h.commits, which other histories share. It replaces the
// previous record if that has the same term, and any later records whose logs it covers.
func (h *history) insertCommit(position int, commit commitRecord) {
	start, end := position, position
	if start > 0 && h.commits[start-1].term == commit.term {
		start--
	}
	for end < len(h.commits) && commit.log.hasPrefix(h.commits[end].log) {
		end++
	}
	h.commits = slices.Concat(h.commits[:start], []commitRecord{commit}, h.commits[end:])
}

// recordEditedCommit records that an edit has committed the log of s through index. As in package
// invariant, every leader that is elected afterward, in the node's term or a later one, must have those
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
	return isDifferentSlice(h.leaders, prev.leaders) ||
		isDifferentSlice(h.commits, prev.commits) ||
		isDifferentSlice(h.votes, prev.votes)
}

// isDifferentSlice reports whether two slices differ in length or backing array.
func isDifferentSlice[T any](a, b []T) bool { return len(a) != len(b) || len(a) > 0 && &a[0] != &b[0] }

// permutedHash returns the hash of the history with its node IDs mapped through perm.
func (h *history) permutedHash(perm []raft.NodeID) hash128 {
	// The two words mix each value differently, so that a collision in one does not imply one in the other.
	const salt, rotation = 0x3c6ef372, 7
	hash := hash128{uint64(len(h.applied)), uint64(len(h.commits))}
	add := func(v uint64) {
		hash[0] = raft.Mix(hash[0], v)
		hash[1] = raft.Mix(v^salt, bits.RotateLeft64(hash[1], rotation))
	}

	for _, leader := range h.leaders {
		voters := permuteSet(leader.config.Voters, perm)
		oldVoters := permuteSet(leader.config.Old, perm)
		add(uint64(leader.term)<<nodeIDBits | uint64(perm[leader.node]))
		add(leader.log.chainDigest)
		add(uint64(voters)<<nodeSetBits | uint64(oldVoters))
	}
	for _, commit := range h.commits {
		add(uint64(commit.term))
		add(commit.log.chainDigest)
	}
	if h.conflict.log != nil {
		add(uint64(h.conflict.term) << halfBits) // The shift tells the conflict from an ordinary commit.
		add(h.conflict.log.chainDigest)
	}
	for _, digest := range h.applied {
		add(digest)
	}

	if h.monitored != nil {
		add(h.monitored.hash)
	}
	if h.client != nil {
		add(h.client.hash)
	}
	if h.progress != (invariant.Progress{}) {
		add(packProgress(h.progress))
	}
	if len(h.votes) > 0 {
		add(hashVotes(h.votes, perm))
	}
	return hash
}

// packProgress packs the matched events and one byte for each response pattern into a word.
func packProgress(progress invariant.Progress) uint64 {
	packed := uint64(progress.Events)
	for _, matched := range progress.Responses {
		packed = packed<<8 | uint64(matched)
	}
	return packed
}

// hashVotes returns the hash of votes with their node IDs mapped through perm. It sums the hashes of the votes,
// because permuting node IDs changes their order and a sum ignores order.
func hashVotes(votes []vote, perm []raft.NodeID) (sum uint64) {
	for _, v := range votes {
		sum += raft.Mix(uint64(v.term), uint64(perm[v.voter])<<nodeIDBits|uint64(perm[v.candidate]))
	}
	return sum
}

// permuteSet returns set with its node IDs mapped through perm. An ID beyond perm stays the same.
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
	hist := w.history
	outcomes := tr.outcomes

	// The checks read w.nodes, so it holds the node's new state until they are done.
	prev, cur := w.nodes[i], tr.next
	w.nodes[i] = cur

	if w.needsGlobalCheck {
		outcomes = globalTransitionOutcomes(outcomes, w.goalOutcomes, w.nodes, prev, cur, hist)
	}
	if w.tracksVotes && (len(tr.votes) > 0 || becomesLeader(prev, cur)) {
		next, voteOutcomes := hist.recordVotes(tr.votes, prev, cur)
		hist = w.internHistory(next)
		outcomes |= voteOutcomes
	}
	if tr.needsHistoryCheck {
		check := w.checkHistory(tr, prev, hist)
		hist = check.after
		outcomes |= check.outcomes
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
	isCached := tr.lastCheck.before == hist && tr.lastCheck.logsHash == w.logsHash
	if isCached {
		return tr.lastCheck
	}

	next, outcomes := hist.checkStep(w.nodes, prev, tr.next)
	if tr.step != nil { // The node runs another implementation, which package monitor also checks.
		var violations outcomeSet
		next.monitored, violations = hist.monitored.observe(*tr.step)
		outcomes |= violations
	}
	*tr.lastCheck = historyCheck{before: hist, logsHash: w.logsHash, after: w.internHistory(next), outcomes: outcomes}
	return tr.lastCheck
}

// internHistory returns the interned copy of h, which must be derived from the current state's
// history.
func (w *worker) internHistory(h history) *history {
	if !h.differsFrom(w.history) {
		return w.history
	}

	// A hit in the worker's direct-mapped cache avoids the shared table's lock.
	h.hash = h.permutedHash(w.table.permutations[0]) // The first permutation is the identity.
	slot := &w.historyCache[h.hash[0]%uint64(len(w.historyCache))]
	if *slot == nil || (*slot).hash != h.hash {
		*slot = w.table.internHistory(h, w.history)
	}
	return *slot
}
