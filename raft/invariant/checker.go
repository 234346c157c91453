// Package invariant verifies Raft's safety invariants against the journal of a run. It also warns when
// a lemma of the safety proof fails, which often precedes a violation.
//
// Use [CheckJournal] to check a finished run, or create a [Checker] with [NewChecker] and pass it each event in
// order. A checker reads only the journal, never the nodes. The cost of checking an event depends
// on how much the event changed, not on the length of the run.
//
// For another implementation, the verdicts on elections, terms, votes, applied entries, snapshots and
// configurations come from package monitor, whose problems the journal holds. The checker adds the
// checks on logs and on clients' responses. It never uses a value that is unknown or inferred, and
// skips the checks that need one.
package invariant

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// Checker checks the invariants incrementally as events arrive. It stores the first violation of
// each invariant and only counts later ones, so its memory grows only with the logs, the votes and
// the number of leaders. It is not safe for concurrent use.
//
// Editing a node or wiping its disk is an intervention from outside the protocol, and is not itself a
// violation. The checker does not look for causes. Package violation does.
type Checker struct {
	nodes [raft.MaxNodes + 1]node
	// progress[l][f] is leader l's nextIndex and matchIndex for follower f.
	progress [raft.MaxNodes + 1][raft.MaxNodes + 1]raft.Progress
	maxID    raft.NodeID // maxID is the highest node ID in the cluster.
	// initialConfig is the configuration that the cluster was created with.
	initialConfig raft.Configuration
	// appendTerms has the term and sender of each AppendEntries, by message ID.
	appendTerms []appendTermRange
	// leaders lists every elected leader, sorted by term and then by time of election.
	leaders []leaderRecord
	// commits lists the committed log prefixes, sorted by term. Each prefix is longer than the one before.
	commits []commitRecord
	// conflictingCommit is a committed log that diverges from a log in commits, or nil. No later
	// leader can contain both logs.
	conflictingCommit *commitRecord
	applied           []appliedEntry
	history           history     // history holds the client operations for the linearizability check.
	violations        []Violation // violations lists the invariant violations in the order in which they occurred.
	warnings          []Warning   // warnings lists the lemma failures in the order in which they occurred.

	foreign bool            // foreign is true if the nodes run another implementation.
	hidden  raft.StateParts // hidden holds the parts of the state that some node has not reported at some time.
	fault   *Fault          // fault is the first failure of a node's code, or nil.
}

// node is the checker's copy of the state of one Raft node.
type node struct {
	role           raft.Role
	term           raft.Term
	votedFor       raft.NodeID
	commit         raft.Index
	applied        raft.Index
	log            entryLog   // log includes the entries that a snapshot covers.
	installedUpTo  raft.Index // installedUpTo is the last index that came from another node's snapshot.
	snapshotIndex  raft.Index // snapshotIndex is the last index covered by the node's snapshot.
	config         raft.Configuration
	snapshotConfig raft.Configuration // snapshotConfig is the configuration that the node's snapshot stores.
	configEntries  []configEntry      // configEntries lists the configurations in the log, in index order.
	disk           raft.Disk          // disk describes the durable state while writes are unflushed.
	votes          []vote             // votes lists every vote that the node has granted, sorted by term.

	reported reportedState
}

// configEntry is a configuration and the log index at which it takes effect.
type configEntry struct {
	index  raft.Index
	config raft.Configuration
}

// appliedEntry records the first entry that any node applied at a given index.
type appliedEntry struct {
	term   raft.Term
	digest uint64
	node   raft.NodeID
	event  int
}

// NewChecker returns a checker for a run that starts with the given number of nodes and has no events yet.
func NewChecker(nodes int) *Checker {
	initial := raft.Configuration{Voters: raft.FirstNodes(nodes)}
	c := &Checker{maxID: raft.NodeID(nodes), initialConfig: initial}
	for id := 1; id <= nodes; id++ {
		c.nodes[id].config = initial
		c.nodes[id].configEntries = []configEntry{{index: 0, config: initial}}
	}
	return c
}

// Clone returns an independent copy of the checker. The copy shares immutable data with c, so the
// cost does not depend on the length of the run.
func (c *Checker) Clone() *Checker {
	clone := *c

	// The elements of these slices never change in place, so they can be shared. Clipping makes the
	// clone's next append allocate a new array.
	for i := range clone.nodes {
		n := &clone.nodes[i]
		n.votes = slices.Clip(n.votes)
		n.configEntries = slices.Clip(n.configEntries)
	}
	clone.appendTerms = slices.Clip(c.appendTerms)
	clone.leaders = slices.Clip(c.leaders)
	clone.applied = slices.Clip(c.applied)

	// These do change in place.
	clone.history = c.history.clone()
	clone.commits = slices.Clone(c.commits)
	clone.violations = slices.Clone(c.violations)
	clone.warnings = slices.Clone(c.warnings)
	return &clone
}

// Violations returns the first violation of each violated invariant, in event order. The caller
// must not modify the slice.
func (c *Checker) Violations() []Violation { return c.violations }

// Warnings returns the first failure of each lemma that has failed, in event order. The caller must
// not modify the slice.
func (c *Checker) Warnings() []Warning { return c.warnings }

// Check processes the next event of the run. Events must be passed in order, without gaps.
func (c *Checker) Check(e *trace.Event) {
	if e.Kind == trace.AddNode {
		c.maxID = e.Node
		c.nodes[e.Node].configEntries = []configEntry{{index: 0, config: c.initialConfig}}
	}
	c.trackClients(e)

	isNodeEvent := e.Node != raft.None && e.Node <= c.maxID
	if isNodeEvent {
		n := &c.nodes[e.Node]
		trusted := c.withoutUnknowns(e, n)
		c.checkNodeEvent(trusted, n)
	}
}

// checkNodeEvent applies e to n, the checker's copy of the event's node, and checks the result. The nodes of
// another implementation (c.foreign) get fewer checks here, because package monitor also watches them.
func (c *Checker) checkNodeEvent(e *trace.Event, n *node) {
	old := *n
	c.checkSnapshot(e, n)
	c.applyChanges(e, n)

	isIntervention := e.Kind == trace.Edit || e.Kind == trace.Wipe
	switch {
	case isIntervention:
		// A change from outside the protocol may take the node's state backward.
	case c.foreign:
		c.checkReportedState(e, &old, n)
	default:
		c.checkLocalInvariants(e, &old, n)
		c.recordVotes(e, &old, n)
	}

	c.trackEntries(e, &old, n)
	c.history.trackEditedCommands(e, n)

	if !c.foreign {
		c.checkConfiguration(e, &old, n)
	}
	if !isIntervention && c.knows(raft.LogPart|raft.ProgressPart|raft.TermPart) {
		c.checkProgress(e, n)
	}
	if c.foreign {
		c.reportProblems(e) // This comes last, because a violation that cites the logs has the fuller explanation.
	}
}

// trackEntries records and checks the entries that the event appends, commits and applies, and any new leader.
// The log of n must already reflect the event's truncation, but not its new entries. old is n before the event.
func (c *Checker) trackEntries(e *trace.Event, old, n *node) {
	c.recordAppendTerms(e)
	alreadyStored := min(old.durableIndex(), raft.Index(n.log.len))
	if len(e.Entries) > 0 {
		c.appendEntries(e, old.log, n)
	}

	// A new leader is recorded first, because its configuration decides what counts as a majority.
	c.trackLeader(e, old, n)
	c.trackReplication(e, n, alreadyStored)
	c.trackCommitIndex(e, old, n)
	if n.applied > old.applied {
		c.checkApplied(e, n, old.applied)
	}
}

// trackLeader records that the event's node has won an election, or has changed its configuration as leader.
func (c *Checker) trackLeader(e *trace.Event, old, n *node) {
	if n.role != raft.Leader {
		return
	}
	isNewLeader := old.role != raft.Leader || old.term != n.term
	if isNewLeader {
		c.checkNewLeader(e, old, n)
	} else if old.config != n.config {
		c.updateLeaderConfig(n)
	}
}

// applyChanges updates n, the event's node, with the event's state changes.
func (c *Checker) applyChanges(e *trace.Event, n *node) {
	for _, change := range e.Changes {
		switch change.Field {
		case trace.Role:
			n.reported.role = raft.Role(change.Value)
		case trace.CurrentTerm:
			n.reported.term = raft.Term(change.Value)
		case trace.VotedFor:
			n.reported.votedFor = raft.NodeID(change.Value)
		case trace.CommitIndex:
			n.reported.commit = raft.Index(change.Value)
		case trace.Up:
			n.reported.down = change.Value == 0
		case trace.LastApplied:
			n.applied = raft.Index(change.Value)
		case trace.NextIndex:
			c.progress[e.Node][change.Peer].NextIndex = raft.Index(change.Value)
		case trace.MatchIndex:
			c.progress[e.Node][change.Peer].MatchIndex = raft.Index(change.Value)
		case trace.LogTruncatedTo:
			// The log can be shorter than the node's if the node kept entries after a snapshot that they do not follow.
			n.log = n.log.prefix(int(change.Value))
			n.installedUpTo = min(n.installedUpTo, raft.Index(change.Value))
			n.truncateConfigEntries()
		case trace.Voters:
			n.config.Voters = raft.NodeSet(change.Value)
		case trace.OldVoters:
			n.config.Old = raft.NodeSet(change.Value)
		case trace.Learners:
			n.config.Learners = raft.NodeSet(change.Value)
		case trace.SnapshotVoters:
			n.snapshotConfig.Voters = raft.NodeSet(change.Value)
		case trace.SnapshotOldVoters:
			n.snapshotConfig.Old = raft.NodeSet(change.Value)
		case trace.SnapshotLearners:
			n.snapshotConfig.Learners = raft.NodeSet(change.Value)
		case trace.UnflushedWrites:
			n.disk.Writes = uint8(change.Value)
		case trace.DiskTerm:
			n.disk.Term = raft.Term(change.Value)
		case trace.DiskVotedFor:
			n.disk.VotedFor = raft.NodeID(change.Value)
		case trace.DiskLastIndex:
			n.disk.LastIndex = raft.Index(change.Value)
		}
	}
	n.applyReported()
}

// trackReplication records a commit if a majority now stores an entry of n's log above the index stored.
func (c *Checker) trackReplication(e *trace.Event, n *node, stored raft.Index) {
	replicated := c.majorityStoredIndex(n, stored)
	if replicated == 0 || !c.knows(raft.ConfigurationPart) {
		return
	}

	last := n.log.at(int(replicated) - 1)
	c.recordCommit(e, commitRecord{
		term:          last.term,
		log:           n.log.prefix(int(replicated)),
		node:          last.originalLeader,
		event:         e.Seq,
		byReplication: true,
	})
}

// trackCommitIndex records and checks the commit if the event has raised the node's commit index.
func (c *Checker) trackCommitIndex(e *trace.Event, old, n *node) {
	index := min(n.commit, raft.Index(n.log.len))
	if index <= old.commit {
		return
	}
	if e.Kind == trace.Edit {
		c.recordEditedCommit(e, n, index)
		return
	}
	if n.role == raft.Leader {
		c.recordCommit(e, commitRecord{term: n.term, log: n.log.prefix(int(index)), node: e.Node, event: e.Seq})
	}
	c.checkCommit(e, n, index)
}

// checkLocalInvariants checks the invariants that compare one node before and after an event. They
// are Terms Never Go Back, Commit Never Goes Back, State Never Goes Back and Leader Append-Only.
func (c *Checker) checkLocalInvariants(e *trace.Event, old, n *node) {
	// A crash may take the node back to the term on its disk.
	losesUnflushedTerm := e.Kind == trace.Crash && old.disk.Writes > 0 && n.term >= old.disk.Term
	if n.term < old.term && !losesUnflushedTerm {
		c.reportViolation(TermsNeverGoBack, e, func(f *Finding) {
			f.Text = fmt.Sprintf("currentTerm of %s decreases from %d to %d", e.Node, old.term, n.term)
		})
	}

	// commitIndex is volatile (Figure 2), so it need not survive a crash.
	resetsVolatileState := e.Kind == trace.Crash || e.Kind == trace.Restart
	if n.commit < old.commit && !resetsVolatileState {
		c.reportViolation(CommitNeverGoesBack, e, func(f *Finding) {
			f.Text = fmt.Sprintf("commitIndex of %s decreases from %d to %d", e.Node, old.commit, n.commit)
		})
	}

	// A running node may change a key of its state machine only if lastApplied changes too.
	mayApply := e.Kind == trace.Handle || e.Kind == trace.Timeout || e.Kind == trace.Heartbeat
	writesKey := len(e.Writes) > 0 && e.Writes[0].Request == 0
	if mayApply && writesKey && n.applied == old.applied {
		c.reportViolation(StateNeverGoesBack, e, func(f *Finding) {
			f.Text = fmt.Sprintf("the state machine of %s changes without applying an entry (lastApplied is still %d)",
				e.Node, n.applied)
		})
	}

	c.checkAppendOnly(e, old, n)
}

// checkAppendOnly checks Leader Append-Only for the event's node.
func (c *Checker) checkAppendOnly(e *trace.Event, old, n *node) {
	retained := commonPrefixLen(old.log, n.log)
	if n.role != raft.Leader || retained >= old.log.len {
		return
	}

	c.reportViolation(LeaderAppendOnly, e, func(f *Finding) {
		for i := retained; i < old.log.len; i++ {
			f.Entries = append(f.Entries, old.log.entryID(raft.Index(i+1)))
		}
		removed := formatEntries(f.Entries)
		f.Text = fmt.Sprintf("%s, leader of term %d, removes %s from its log", e.Node, n.term, removed)
	})
}

// commonPrefixLen returns the number of leading entries that two logs have in common.
func commonPrefixLen(old, current entryLog) int {
	n := min(old.len, current.len)
	for n > 0 && old.at(n-1).prefixDigest != current.at(n-1).prefixDigest {
		n--
	}
	return n
}

// appendEntries adds the event's entries to the log of n, and checks Log Matching for each of them.
// oldLog is the node's log before the event.
func (c *Checker) appendEntries(e *trace.Event, oldLog entryLog, n *node) {
	var prefixDigest uint64
	if n.log.len > 0 {
		prefixDigest = n.log.at(n.log.len - 1).prefixDigest
	}
	source, sourceTerm := c.sourceLeader(e, n)

	for i := range e.Entries {
		entry := &e.Entries[i]
		position := n.log.len
		prefixDigest = entry.DigestAfter(prefixDigest)
		summary := logEntry{term: entry.Term, digest: entry.Digest(), prefixDigest: prefixDigest}

		// A node that is in a later term may already have voted for a leader that lacks the entry (Figure 8).
		if entry.Term == sourceTerm && n.term <= sourceTerm {
			summary.originalLeader = source
		}
		// An entry that is truncated and appended again still counts as coming from its original leader.
		if summary.originalLeader == raft.None && position < oldLog.len {
			if previous := oldLog.at(position); previous.prefixDigest == prefixDigest {
				summary.originalLeader = previous.originalLeader
			}
		}

		n.log = n.log.with(summary)
		if entry.Kind == raft.ConfigurationEntry {
			added := configEntry{index: raft.Index(position + 1), config: raft.ConfigurationOf(*entry)}
			n.configEntries = append(n.configEntries, added)
		}
		c.checkLogMatching(e, n.log)
	}
}

// checkLogMatching checks Log Matching for the last entry of log, which the event's node has just appended.
// Two logs that have an entry with the same index and term must be identical up to that entry.
func (c *Checker) checkLogMatching(e *trace.Event, log entryLog) {
	for id := raft.NodeID(1); id <= c.maxID; id++ {
		otherLog := c.nodes[id].log
		if otherLog.len < log.len {
			continue
		}
		counterpart := otherLog.at(log.len - 1)
		if counterpart.term != log.last.term || counterpart.prefixDigest == log.last.prefixDigest {
			continue
		}

		c.reportViolation(LogMatching, e, func(f *Finding) {
			shared := log.entryID(raft.Index(log.len))
			firstDifference := raft.Index(commonPrefixLen(otherLog, log) + 1)
			f.Nodes = append(f.Nodes, id)
			f.Entries = []EntryID{shared, log.entryID(firstDifference)}
			f.Text = fmt.Sprintf("%s and %s both have entry %s, but their logs differ at index %d",
				e.Node, id, shared, firstDifference)
		})
	}
}

// durableIndex returns the index of the last log entry that is on the node's disk.
func (n *node) durableIndex() raft.Index {
	if n.disk.Writes > 0 {
		return min(n.disk.LastIndex, raft.Index(n.log.len))
	}
	return raft.Index(n.log.len)
}

// truncateConfigEntries discards the configurations whose entries lie beyond the end of the log.
func (n *node) truncateConfigEntries() {
	i := len(n.configEntries)
	for i > 0 && n.configEntries[i-1].index > raft.Index(n.log.len) {
		i--
	}
	n.configEntries = slices.Clip(n.configEntries[:i])
}

// majorityStoredIndex returns the highest log index, greater than the argument after, whose entry is
// stored on a majority and is therefore committed (§5.3). It counts only copies that came from the
// leader of the entry's term. It returns 0 if there is no such index.
func (c *Checker) majorityStoredIndex(n *node, after raft.Index) raft.Index {
	for index := n.durableIndex(); index > after; index-- {
		entry := n.log.at(int(index) - 1)
		leader := c.leaderOf(entry.term)
		if entry.originalLeader == raft.None || leader == nil {
			continue
		}
		if leader.config.IsQuorum(c.directReplicas(index, entry)) {
			return index
		}
	}
	return 0
}

// directReplicas returns the nodes that durably store entry at index, and that got it from the leader of
// its term rather than from a later leader or a snapshot.
func (c *Checker) directReplicas(index raft.Index, entry *logEntry) raft.NodeSet {
	var replicas raft.NodeSet
	for id := raft.NodeID(1); id <= c.maxID; id++ {
		n := &c.nodes[id]
		if index > n.durableIndex() || index <= n.installedUpTo {
			continue
		}
		stored := n.log.at(int(index) - 1)
		if stored.originalLeader != raft.None && stored.prefixDigest == entry.prefixDigest {
			replicas = replicas.With(id)
		}
	}
	return replicas
}

// checkApplied records the entries that the node has applied after index before. It checks State
// Machine Safety, which forbids applying different entries at the same index.
func (c *Checker) checkApplied(e *trace.Event, n *node, before raft.Index) {
	// Position i of the log and of c.applied holds the entry with index i+1.
	for i := before; i < n.applied && int(i) < n.log.len; i++ {
		index := i + 1
		entry := n.log.at(int(i))
		if int(i) > len(c.applied) {
			return // The node skipped entries that no node has applied.
		}
		if int(i) == len(c.applied) {
			first := appliedEntry{term: entry.term, digest: entry.digest, node: e.Node, event: e.Seq}
			c.applied = append(c.applied, first)
			continue
		}

		first := &c.applied[i]
		if first.digest == entry.digest {
			continue
		}
		c.reportViolation(StateMachineSafety, e, func(f *Finding) {
			if first.node != e.Node {
				f.Nodes = append(f.Nodes, first.node)
			}
			appliedNow := EntryID{Index: index, Term: entry.term}
			appliedFirst := EntryID{Index: index, Term: first.term}
			f.Entries = []EntryID{appliedNow, appliedFirst}
			f.Related = []int{first.event}
			f.Text = fmt.Sprintf("%s applies entry %s, but %s applied entry %s at event %d",
				e.Node, appliedNow, first.node, appliedFirst, first.event)
		})
	}
}

// reportViolation counts a violation of the invariant at event e. For the invariant's first violation, it
// calls describe to fill in the details.
func (c *Checker) reportViolation(invariant Invariant, e *trace.Event, describe func(*Finding)) {
	for i := range c.violations {
		if c.violations[i].Invariant == invariant {
			c.violations[i].countOccurrence(e.Seq)
			return
		}
	}
	c.violations = append(c.violations, Violation{invariant, newFinding(e, describe)})
}

// newFinding creates a finding for event e and its node, and lets describe fill in the details.
func newFinding(e *trace.Event, describe func(*Finding)) Finding {
	f := Finding{Event: e.Seq, Nodes: []raft.NodeID{e.Node}, Count: 1, lastEvent: e.Seq}
	describe(&f)
	return f
}

func formatEntries(entries []EntryID) string {
	if len(entries) == 1 {
		return "entry " + entries[0].String()
	}
	return fmt.Sprintf("entries %d to %d", entries[0].Index, entries[len(entries)-1].Index)
}

// CheckJournal checks every event in j and returns the checker, which holds the violations and warnings
// found.
func CheckJournal(j *trace.Journal) *Checker {
	c := NewChecker(j.Nodes())
	for e := range j.Events(0) {
		c.Check(e)
	}
	return c
}
