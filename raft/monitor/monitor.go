// Package monitor checks the externally visible behavior of another Raft implementation: the requests that its nodes
// get through the node protocol, and their replies. It never reads [nodeproto.Reply.Inferred].
//
// Every tool uses these checks. The simulator records their problems in the journal, from which package invariant
// reports them, and the bug finder and the model checker run a [Monitor] along each path that they search.
package monitor

import (
	"fmt"
	"iter"
	"strings"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// Kind identifies the symptom of a problem. Its value is stored in saved findings.
type Kind string

// These are the kinds of problem.
const (
	TwoLeaders      Kind = "twoLeaders"      // Two nodes were leaders in one term.
	DivergentApply  Kind = "divergentApply"  // Different commands were applied at one index.
	LostCommit      Kind = "lostCommit"      // A leader accepted a new command at the index of a committed one.
	NotLinearizable Kind = "notLinearizable" // A node allowed a read that misses a completed command.
	// A command was applied at another index than the one at which it was accepted.
	WrongIndex         Kind = "wrongIndex"
	ApplyOrder         Kind = "applyOrder"         // A node skipped an index or went back to an earlier one.
	StaleSnapshot      Kind = "staleSnapshot"      // A snapshot took a state machine backward.
	WrongSnapshot      Kind = "wrongSnapshot"      // The contents of a snapshot do not belong to its index.
	TermDecreased      Kind = "termDecreased"      // A node's term decreased, for example in a crash.
	DoubleVote         Kind = "doubleVote"         // A node voted for two candidates in one term.
	WrongConfiguration Kind = "wrongConfiguration" // Two nodes with the same applied log have different voters.
	Panic              Kind = "panic"              // A node panicked or had a fatal error.
	// A node's host stopped it, because its stored log would have had a gap.
	StorageGap  Kind = "storageGap"
	Deadlock    Kind = "deadlock"    // A node waits for a lock forever.
	BusyLoop    Kind = "busyLoop"    // A node never becomes idle.
	BlockedCall Kind = "blockedCall" // A node does not return from a call that must return at once.
)

// Problem is a violation or a warning. Its texts contain nothing that is private to the implementation's author.
type Problem struct {
	Kind      Kind
	IsWarning bool   // IsWarning is true if the node broke a rule, but no guarantee of Raft.
	Text      string // Text is one sentence.
	// Related is the earlier step that the problem contradicts, if any, and RelatedText describes
	// that step in one sentence.
	Related     Observation
	RelatedText string

	ReadID     string // ReadID identifies a stale read.
	UnderLease bool   // UnderLease is true if a deposed leader served that read under its lease.
}

// Step is one request to a node and the node's reply.
type Step struct {
	ID      int // ID is a positive number that grows from step to step, such as the number of an event.
	Node    raft.NodeID
	Request *nodeproto.Request
	Reply   *nodeproto.Reply
}

// Observation identifies a node and the step in which it led, received a vote, or accepted or applied a command.
type Observation struct {
	Node raft.NodeID
	Step int
}

// Monitor holds what the checks remember about a run. The zero value is ready for a new run. A copy is independent of
// the original, and the cost of copying does not depend on the length of the run.
type Monitor struct {
	// MayHideSnapshots excuses nodes that restore their stored snapshot at a restart without reporting it, and
	// HasLease excuses a stale read under a lease once a timer may have expired. Only a caller that has experimented
	// with the nodes can know either.
	MayHideSnapshots, HasLease bool

	Nodes [raft.MaxNodes + 1]NodeHistory
	// Acknowledged is the command with the highest index that the node that accepted it has applied.
	Acknowledged Proposal
	LastAccepted uint64       // LastAccepted is the index of the latest accepted command.
	Removed      raft.NodeSet // Removed holds the nodes whose removal a leader has accepted.

	leaders      table[Observation] // leaders is indexed by term.
	voteRequests table[uint64]      // voteRequests holds the term of each RequestVote, indexed by [messageKey].
	// votes holds the first candidate that each voter chose, indexed by [ballotKey].
	votes table[Observation]
	// commands holds the text of every command that was proposed, indexed by [textKey].
	commands table[string]
	// proposals holds the commands that a node has accepted or may yet accept, indexed by [textKey].
	proposals table[Proposal]
	applied   table[AppliedEntry] // applied is indexed by log index.
	// snapshots holds the snapshots that the simulator has taken, indexed by [snapshotKey].
	snapshots table[bool]
	// reads holds the value of Acknowledged when each read began, indexed by [textKey].
	reads          table[Proposal]
	configurations table[usedConfiguration] // configurations is indexed by log index.
	// lastExpiry is the last step that may have ended a follower's promise not to vote.
	lastExpiry int
}

// NodeHistory is what the monitor remembers about one node.
type NodeHistory struct {
	MaxTerm   uint64 // MaxTerm is the highest term that the node has ever had.
	Applied   uint64 // Applied is the index that the state machine has reached.
	Snapshot  uint64 // Snapshot is the highest index of a snapshot that the node took or installed.
	Installed uint64 // Installed is the index of the last snapshot applied since the node started.

	term      uint64 // term is the highest term since the node last started.
	replyTerm uint64 // replyTerm is the term in the node's latest reply, or 0 if that reply has none.
	sentTerm  uint64 // sentTerm is the highest term in which the node has sent a message.
	// resumeLimit is the highest index after which the node may resume applying commands. It is set
	// by a restart that may have restored the state machine without reporting that.
	resumeLimit uint64
	members     raft.NodeSet // members holds the members of the configuration in the node's latest reply.
}

// Proposal is a command that a leader has accepted. Index and Term are 0 if the node has not said
// where it put the command.
type Proposal struct {
	Observation
	Index, Term uint64
	Text        string // Text is the client's command, such as "set x 1".
	isRetried   bool   // isRetried is true if the command was accepted before, so that it may be at several indexes.
}

// AppliedEntry records the first time that any node applied an index.
type AppliedEntry struct {
	Observation
	Command string // Command is empty for a no-op.
	term    uint64 // term is an upper bound on the term in which the entry was committed, or 0 if that is unknown.
}

func textKey(text string) uint64                      { return raft.MixString(0, text) }
func snapshotKey(index uint64, data string) uint64    { return raft.MixString(index, data) }
func ballotKey(voter raft.NodeID, term uint64) uint64 { return term*(raft.MaxNodes+1) + uint64(voter) }

func messageKey(from, to raft.NodeID, payload string) uint64 {
	return raft.MixString(raft.Mix(uint64(from), uint64(to)), payload)
}

// Leader returns the first leader of a term, or the zero value.
func (m *Monitor) Leader(term uint64) Observation { return m.leaders.at(term) }

// Vote returns the first candidate that voter chose in a term, or the zero value.
func (m *Monitor) Vote(voter raft.NodeID, term uint64) Observation {
	return m.votes.at(ballotKey(voter, term))
}

// Proposal returns the latest proposal of a [nodeproto.Request.Command], or the zero value if no
// node can have accepted it.
func (m *Monitor) Proposal(command string) Proposal { return m.proposals.at(textKey(command)) }

// Proposals returns the commands that a node has accepted or may yet accept, with arbitrary keys.
func (m *Monitor) Proposals() iter.Seq2[uint64, Proposal] { return m.proposals.all }

// Applied returns the first entry that any node applied at an index, or the zero value.
func (m *Monitor) Applied(index uint64) AppliedEntry { return m.applied.at(index) }

// AppliedEntries returns each applied index and its first entry, in no particular order.
func (m *Monitor) AppliedEntries() iter.Seq2[uint64, AppliedEntry] { return m.applied.all }

// ProposalCount returns the number of commands that a node has accepted or may yet accept.
func (m *Monitor) ProposalCount() int { return m.proposals.len }

// ReadCount returns the number of reads that have begun, not counting retries.
func (m *Monitor) ReadCount() int { return m.reads.len }

// SnapshotCount returns the number of different snapshots that the simulator has taken.
func (m *Monitor) SnapshotCount() int { return m.snapshots.len }

// ForgetLeaders lets every term so far have another leader.
func (m *Monitor) ForgetLeaders() { m.leaders = table[Observation]{} }

// Wipe records that a node has lost its disk. That is an intervention from outside the protocol, so the
// node may forget its term.
func (m *Monitor) Wipe(id raft.NodeID) { m.Nodes[id] = NodeHistory{MaxTerm: m.Nodes[id].MaxTerm} }

// Fingerprint returns a hash of everything on which a future violation can depend, apart from the IDs of steps.
func (m *Monitor) Fingerprint() uint64 {
	// Each record begins with a tag, so that equal values in records of different kinds hash differently.
	const (
		clusterTag = iota + 1
		nodeTag
		leaderTag
		proposalTag
		retryTag
		appliedTag
		snapshotTag
		readTag
	)

	var sum uint64 // A sum does not depend on the order in which a table was filled.
	add := func(values ...uint64) {
		var h uint64
		for _, v := range values {
			h = raft.Mix(h, v)
		}
		sum += h
	}

	add(clusterTag, m.Acknowledged.Index, uint64(m.Removed))
	for id, n := range m.Nodes {
		add(nodeTag, uint64(id), n.term, n.MaxTerm, n.Applied, n.Snapshot, n.Installed, n.resumeLimit)
	}
	for term, leader := range m.leaders.all {
		add(leaderTag, term, uint64(leader.Node))
	}
	for key, p := range m.proposals.all {
		add(proposalTag, key, uint64(p.Node), p.Index)
		if p.isRetried {
			add(retryTag, key)
		}
	}
	for index, entry := range m.applied.all {
		add(appliedTag, index, textKey(entry.Command), entry.term)
	}
	for key := range m.snapshots.all {
		add(snapshotTag, key)
	}
	for key, write := range m.reads.all {
		add(readTag, key, write.Index)
	}
	return sum
}

// Outcome is what a step shows.
type Outcome struct {
	Problems []Problem
	Votes    []raft.NodeID // Votes lists the candidates for which the node voted, in its term after the step.
}

// stepCheck holds the state of one call to [Monitor.Observe].
type stepCheck struct {
	*Monitor
	Step
	Outcome
	history  *NodeHistory // history belongs to the step's node.
	term     uint64       // term is the node's term after the step, or 0 if it has not reported one.
	isLeader bool
}

// Observe checks the next step of the run. The reply must be valid. The steps that start nodes should be passed too,
// although they show no problem.
func (m *Monitor) Observe(s Step) Outcome {
	if s.Request.Op == nodeproto.Crash {
		return Outcome{} // The restart is compared with the state before the crash.
	}

	c := stepCheck{
		Monitor:  m,
		Step:     s,
		history:  &m.Nodes[s.Node],
		term:     valueOf(s.Reply.State.Term),
		isLeader: s.Reply.State.Role == "leader",
	}
	c.trackRemovals()
	if s.Request.Op != nodeproto.Start {
		c.findVotes()
		c.check()
	}

	// Later steps need these records to recognize votes.
	c.recordVoteRequests()
	c.history.replyTerm = c.term
	return c.Outcome
}

// check runs the checks that apply to the step, and adds their problems to c.Problems. If the node's code
// has failed, it checks only that fault.
func (c *stepCheck) check() {
	if c.Reply.Fault != nil {
		c.checkFault(c.Reply.Fault)
		return
	}

	switch c.Request.Op {
	case nodeproto.Restart:
		c.trackRestart()
	case nodeproto.TakeSnapshot:
		taken := c.Request.Snapshot
		c.history.Snapshot = max(c.history.Snapshot, taken.Index)
		c.snapshots.set(snapshotKey(taken.Index, taken.Data), true)
	default:
	}

	if c.Reply.State.Term != nil {
		c.checkTerm()
		c.checkLeader()
		c.checkVotes()
	}

	// A node can accept and apply a command in one step, so the proposal is recorded first.
	if c.Request.Op == nodeproto.Propose {
		c.checkProposal()
	}
	for _, a := range c.Reply.Applied {
		if a.Snapshot != nil {
			c.checkSnapshot(a.Index, *a.Snapshot)
		} else if a.Index > 0 { // Some implementations apply their placeholder entry.
			c.checkOrder(a.Index)
			c.checkCommand(a)
		}
	}

	// These checks depend on the index that the state machine has now reached.
	c.checkReads()
	c.checkConfiguration()
}

// report records p, with a text made from format and args. It keeps only the step's first problem
// of each kind and severity.
func (c *stepCheck) report(p Problem, format string, args ...any) {
	for _, other := range c.Problems {
		if other.Kind == p.Kind && other.IsWarning == p.IsWarning {
			return
		}
	}
	p.Text = fmt.Sprintf(format, args...)
	c.Problems = append(c.Problems, p)
}

func violation(kind Kind) Problem { return Problem{Kind: kind} }
func warning(kind Kind) Problem   { return Problem{Kind: kind, IsWarning: true} }

// contradicting returns p with an earlier step, which format and args describe.
func (p Problem) contradicting(earlier Observation, format string, args ...any) Problem {
	p.Related, p.RelatedText = earlier, fmt.Sprintf(format, args...)
	return p
}

// here returns the step's node and ID.
func (c *stepCheck) here() Observation { return Observation{c.Node, c.ID} }

// checkFault reports a failure of the node's code as a problem of the corresponding kind.
func (c *stepCheck) checkFault(fault *nodeproto.Fault) {
	switch fault.Kind {
	case nodeproto.Panic:
		c.report(violation(Panic), "%s panicked.", c.Node)
	case nodeproto.Exit:
		switch {
		case c.Removed.Has(c.Node): // A removed node may shut down.
		case strings.HasPrefix(fault.Message, nodeproto.StorageGap):
			c.report(violation(StorageGap), "%s tried to store entries after a gap in its stored log.", c.Node)
		default:
			c.report(violation(Panic), "%s stopped with a fatal error.", c.Node)
		}
	case nodeproto.Deadlock:
		c.report(violation(Deadlock), "%s deadlocked.", c.Node)
	case nodeproto.Blocked:
		c.report(violation(BlockedCall), "%s blocked the service that called it.", c.Node)
	case nodeproto.BusyLoop:
		const unresponsiveMs = 20_000
		// With a real clock, the loop might end. It is a violation only if the node stayed unresponsive
		// while its clock advanced.
		p := Problem{Kind: BusyLoop, IsWarning: c.Reply.ElapsedMs < unresponsiveMs}
		if len(fault.Stack) == 0 { // The loop may be the host's, which calls the node for as long as it has work.
			c.report(p, "%s never becomes idle.", c.Node)
		} else {
			c.report(p, "%s runs a loop that never sleeps or waits.", c.Node)
		}
	}
}

// valueOf returns *p, or the zero value if p is nil.
func valueOf[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}
