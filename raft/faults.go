package raft

import (
	"fmt"
	"slices"
	"strings"
)

// This file implements the faults and interventions that come from outside the protocol: crash,
// restart, disk wipe, manual edit, rule change and clock pause.

// Configure replaces the node's rules and timeouts with those in o, and ignores the other options.
// It does not undo anything that the node did under the old rules, except that a leader gives up a
// lease whose bound has changed.
func (n *Node) Configure(now int64, o Options) {
	n.beginStep(now)

	// A leader uses its election timer for the quorum checks.
	if n.Role == Leader && o.Rules.CheckQuorum != n.Rules.CheckQuorum {
		// The timer must also keep running if it is the deadline of a leadership transfer or a catch-up round.
		hasOtherDeadline := n.TransferTarget != None || n.raftengineHasLoadingDeadline()
		if o.Rules.CheckQuorum {
			n.out.Election = Restart
		} else if !hasOtherDeadline {
			n.out.Election = Stop
		}
	}

	n.Rules = o.Rules
	n.Deviations = deviatingRules(o.Rules)
	n.minElectionTimeout = o.MinElectionTimeout
	n.recordNote(NoteConfigured)

	if o.LeaseTimeout != n.leaseTimeout {
		n.changeLeaseTimeout(o.LeaseTimeout)
	}
}

// changeLeaseTimeout replaces the node's [Options.LeaseTimeout].
func (n *Node) changeLeaseTimeout(timeout int64) {
	n.leaseTimeout = timeout
	if n.Role == Leader {
		// The current lease and the heartbeat round in progress both started under the old timeout.
		n.LeaseUntil = 0
		n.FirstLeaseRound = n.ReadRound + 1
	}
	if n.Rules.LeaseReads {
		n.recordNote(NoteLeaseBound, uint64(n.leaseDuration()))
	}
}

// Resume reports that the node's clock was stopped for pausedFor milliseconds. The node extends its
// leader-contact and lease deadlines by that time.
func (n *Node) Resume(now, pausedFor int64) {
	n.beginStep(now)
	if n.ContactUntil > 0 {
		n.ContactUntil += pausedFor
	}
	if n.LeaseUntil > 0 {
		n.LeaseUntil += pausedFor
	}
	n.recordNote(NoteResumed)
}

// Crash discards the node's volatile state (Figure 2, §5.5), along with any state that is not
// persisted because a rule is off. On a slow disk, the oldest pending writes can survive the crash.
// The argument gives their number.
func (n *Node) Crash(flushed int) {
	n.beginStep(n.now)
	n.losePendingWrites(flushed)

	if !n.Rules.PersistsTerm {
		n.CurrentTerm = 0
	}
	if !n.Rules.PersistsVote {
		n.VotedFor = None
	}
	if !n.Rules.PersistsLog {
		n.Log.TruncateFrom(n.Log.FirstIndex())
		n.Log.discardRetained()
		n.committedConfig = committedConfiguration{}
	}
	n.resetVolatileState()
	n.markPersisted()

	n.out.Election, n.out.Heartbeat = Stop, Stop
	n.recordNote(NoteCrashed)
}

// resetVolatileState makes the node a follower whose state derives only from what it has persisted.
func (n *Node) resetVolatileState() {
	// Entries covered by the snapshot are committed and applied (§7).
	snapshot := n.Log.Snapshot()
	n.State = State{Visible: Visible{
		ID:          n.ID,
		CurrentTerm: n.CurrentTerm,
		VotedFor:    n.VotedFor,
		CommitIndex: max(snapshot.LastIndex, n.raftenginePersistedCommit()),
		LastApplied: snapshot.LastIndex,
	}}
	n.Configuration = n.activeConfiguration()
	n.StateMachine = snapshot.StateMachine.Clone()
	n.StateMachine.responsesEvicted = true

	n.reads = nil
	n.incomingSnapshot = Snapshot{}
	n.admission = admission{}
	n.membershipRequestState = membershipRequestState{}
	n.deferredSnapshot = 0
	n.keptProgress = nil
}

// Boot restarts the node after a crash: "when servers start up, they begin as followers" (§5.2).
func (n *Node) Boot(now int64) {
	n.beginStep(now)
	n.out.Election = Restart
	n.recordNote(NoteRestarted, uint64(n.CurrentTerm), uint64(n.Log.LastIndex()))
	if n.Rules.LeaseReads { // The node may have acknowledged a leader's lease just before it crashed.
		n.ContactUntil = now + n.minElectionTimeout
	}
	n.raftengineApplyPersistedCommit()
}

// Wipe erases the node's disk, so that it restarts with no term, vote or log. The argument
// reconfigured tells the node that the cluster no longer has its initial configuration, as an operator
// would when replacing a disk. The node then starts no election until it has heard from a leader.
func (n *Node) Wipe(reconfigured bool) {
	n.beginStep(n.now)

	// These two fields outlive the wipe, so that the node can recognize replies to its earlier requests.
	n.wipes++
	n.wipedTerm = max(n.wipedTerm, n.CurrentTerm)

	n.Log.Wipe()
	n.committedConfig = committedConfiguration{}
	if reconfigured {
		n.committedConfig.index = unknownIndex
	}
	n.State = State{Visible: Visible{ID: n.ID}}
	n.StateMachine = StateMachine{}
	n.Configuration = n.activeConfiguration()

	n.markPersisted()
	n.recordNote(NoteWiped)
}

// Edit is a manual change to a node's persistent state. Nil and zero fields are ignored.
type Edit struct {
	Term         *Term   `json:"term,omitempty"`         // the new currentTerm
	Vote         *NodeID `json:"vote,omitempty"`         // the new votedFor
	TruncateFrom Index   `json:"truncateFrom,omitempty"` // remove the entries from this index on
	// Append lists entries to add to the end of the log, after any truncation.
	Append []EditedEntry `json:"append,omitempty"`
	// Commit is the new commitIndex, which must be within the edited log. The node applies the log
	// through that index.
	Commit Index `json:"commit,omitempty"`
}

// EditedEntry is a log entry that an [Edit] appends.
type EditedEntry struct {
	Term Term `json:"term"`
	// Command is a client command, a configuration such as "members N-1 N-2", or empty for a no-op.
	Command string `json:"command,omitempty"`
}

// configurationPrefix starts the command of an [EditedEntry] that holds a configuration.
const configurationPrefix = "members "

// EditedConfiguration returns an entry of term t that holds the configuration c.
func EditedConfiguration(t Term, c Configuration) EditedEntry {
	return EditedEntry{Term: t, Command: configurationPrefix + c.String()}
}

// Entry returns the log entry that e describes.
func (e EditedEntry) Entry() Entry {
	if e.Command == "" {
		return Entry{Term: e.Term, Kind: NoOpEntry}
	}
	if text, ok := strings.CutPrefix(e.Command, configurationPrefix); ok {
		return Entry{Term: e.Term, Kind: ConfigurationEntry, Command: text}
	}
	return Entry{Term: e.Term, Command: e.Command}
}

// Validate checks the entry's command. The error describes the problem and the accepted syntax.
func (e EditedEntry) Validate() error {
	switch entry := e.Entry(); entry.Kind {
	case CommandEntry:
		return CheckCommand(e.Command)
	case ConfigurationEntry:
		// The parser skips words that it does not understand, so the text must survive a round trip.
		config := ConfigurationOf(entry)
		isCanonical := config.String() == entry.Command
		hasVotingLearner := config.Voters&config.Learners != 0
		if config.Voters == 0 || hasVotingLearner || !isCanonical {
			return fmt.Errorf("invalid configuration %.100q: list each node once and in order, "+
				`as in "members N-1 N-2" or "members N-1 N-2 learners N-3"`, e.Command)
		}
	case NoOpEntry:
	}
	return nil
}

// ApplyEdit applies a manual change to the node's state, bypassing the protocol. An edit that
// appends a configuration also makes the node a follower without a leader.
func (n *Node) ApplyEdit(e Edit) {
	n.beginStep(n.now)

	isConfiguration := func(edited EditedEntry) bool { return edited.Entry().Kind == ConfigurationEntry }
	if slices.ContainsFunc(e.Append, isConfiguration) {
		n.forceConfiguration(e)
		return
	}

	n.editState(e)
	if len(n.writes) == 0 { // Otherwise the edit queues behind the pending writes.
		n.markPersisted()
	}
	n.recordNote(NoteEdited)
}

// forceConfiguration applies an edit that appends a configuration.
func (n *Node) forceConfiguration(e Edit) {
	// The node's role and its leader stem from the previous configuration.
	n.becomeFollower(n.CurrentTerm, None)
	n.forgetLeader()
	n.out.Election = Restart

	n.editState(e)
	n.markPersisted() // An operator writes straight to the disk, without waiting for the pending writes.

	config, _ := n.Log.Configuration()
	n.recordNote(NoteConfigurationForced, uint64(config.Voters))
}

// editState makes all the changes in e, and switches to the configuration of the edited log.
func (n *Node) editState(e Edit) {
	n.editPersistentState(e)
	n.reconfigure()
	if e.Commit > 0 {
		n.commitSilently(e.Commit)
	}
}

// editPersistentState makes the changes in e to the term, the vote and the log.
func (n *Node) editPersistentState(e Edit) {
	if e.Term != nil {
		n.CurrentTerm = *e.Term
	}
	if e.Vote != nil {
		n.VotedFor = *e.Vote
	}

	if e.TruncateFrom > 0 || len(e.Append) > 0 {
		n.committedConfig = committedConfiguration{} // The index may not apply to the edited log.
	}
	if e.TruncateFrom > 0 {
		n.Log.TruncateFrom(e.TruncateFrom)
	}
	for _, entry := range e.Append {
		n.Log.Append(entry.Entry())
	}
}

// commitSilently commits and applies the log through index for an edit. It adds no notes and drops all
// outgoing messages, because an edit sends nothing, even if a client is waiting for one of the entries.
func (n *Node) commitSilently(index Index) {
	earlierNotes := len(n.out.Notes)
	n.CommitIndex = index
	n.applyCommitted()

	n.out.Messages = n.out.Messages[:0]
	n.out.Notes = n.out.Notes[:earlierNotes]
}
