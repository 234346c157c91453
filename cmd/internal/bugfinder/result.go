package bugfinder

import (
	"raftplay/raft"
	"raftplay/raft/monitor"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// Result is the outcome of a check. A result without findings does not show that the implementation
// is correct.
type Result struct {
	Findings []Finding // Findings lists each bug once, violations before warnings.
	Retried  []Retried // Retried has one element for each of [Options.Saved] that was retried.

	Features Features
	// Passed lists the rules whose schedules and probes ran and that no finding may break, such as "Elects a leader".
	Passed     []string
	NotChecked []Omission // NotChecked lists what was skipped and why.
	// HostFailures describes the requests to which a node gave no valid reply, and Nondeterminism
	// describes the cases in which it answered the same inputs differently. Neither is a Raft bug.
	HostFailures   []string
	Nondeterminism []string
	// Abandoned is true if host failures or nondeterminism stopped the search or kept it from checking a rule.
	Abandoned bool
	// Unchecked holds the main parts that could not be checked at all, although they do not seem to be missing
	// from the implementation.
	Unchecked Part

	// Sample is a reply of a leader that has committed commands. It shows which variables the host reads.
	Sample *nodeproto.Reply

	Schedules int // Schedules is the number of targeted and random schedules that were run.
	Steps     int // Steps is the number of simulator actions in all phases.
}

// Features lists the parts of Raft that calibration found to be implemented.
type Features struct {
	Elections, Replication, Persistence, Snapshots bool
}

// Severity separates proven violations from suspicious behavior.
type Severity string

// These are the severities.
const (
	Violation Severity = "violation" // The run breaks a guarantee of Raft, or a node fails.
	Warning   Severity = "warning"   // The run breaks a rule or a time limit, but shows no harm.
)

// Kind identifies the symptom of a finding. Its value is stored in saved findings.
type Kind string

// These are the kinds of finding that package monitor detects and defines.
const (
	TwoLeaders         = Kind(monitor.TwoLeaders)
	DivergentApply     = Kind(monitor.DivergentApply)
	LostCommit         = Kind(monitor.LostCommit)
	NotLinearizable    = Kind(monitor.NotLinearizable)
	WrongIndex         = Kind(monitor.WrongIndex)
	ApplyOrder         = Kind(monitor.ApplyOrder)
	StaleSnapshot      = Kind(monitor.StaleSnapshot)
	WrongSnapshot      = Kind(monitor.WrongSnapshot)
	TermDecreased      = Kind(monitor.TermDecreased)
	DoubleVote         = Kind(monitor.DoubleVote)
	WrongConfiguration = Kind(monitor.WrongConfiguration)
	Panic              = Kind(monitor.Panic)
	StorageGap         = Kind(monitor.StorageGap)
	Deadlock           = Kind(monitor.Deadlock)
	BusyLoop           = Kind(monitor.BusyLoop)
	BlockedCall        = Kind(monitor.BlockedCall)
)

// These are the other kinds of finding.
const (
	// IgnoredTerm means that a node acted on a message from a later term without adopting that term.
	IgnoredTerm Kind = "ignoredTerm"
	// ConflictingLogs means that the logs that the nodes report contradict an invariant.
	ConflictingLogs Kind = "conflictingLogs"
	// WrongLastTerm means that a candidate's log ends in an earlier term than its snapshot.
	WrongLastTerm Kind = "wrongLastTerm"
	// DisruptiveTransfer means that a TimeoutNow starts a needless or hopeless election.
	DisruptiveTransfer Kind = "disruptiveTransfer"
	// NoLeader means that a connected majority elects no leader.
	NoLeader Kind = "noLeader"
	// NoCommit means that a connected majority does not apply a new command.
	NoCommit Kind = "noCommit"
	// SlowProgress means that an election or a commit exceeds its time limit.
	SlowProgress Kind = "slowProgress"
	// NeedlessDelay means that a node delays a caller, a command or an election for no reason. It is always a warning.
	NeedlessDelay Kind = "needlessDelay"
	// SuspectedMistake means that a step seems to break a rule, judging by state that may be
	// inferred. It is always a warning.
	SuspectedMistake Kind = "suspectedMistake"
)

// Cause identifies the likely mistake behind a finding. If a rule in [raft.RuleList] forbids the
// mistake, the value is that rule's name, such as "votesOncePerTerm". Otherwise it is one of the
// constants below, or empty if the cause is unknown.
type Cause string

// These are the causes that have no rule in [raft.RuleList].
const (
	// RechecksState means that a goroutine acted on a term or role that had changed since it last held the lock.
	RechecksState Cause = "rechecksState"
	// UpdatesAtomically means that other code ran while a goroutine had left its work unfinished outside the lock.
	UpdatesAtomically Cause = "updatesAtomically"
	// SnapshotIndexing means that an index that a snapshot covers was used as a position in the log.
	SnapshotIndexing Cause = "snapshotIndexing"
	// AppliesInOrder means that commands and snapshots reached the state machine out of order.
	AppliesInOrder Cause = "appliesInOrder"
	// SerializesApplies means that a goroutine was overtaken while it held a command or snapshot for the state machine.
	SerializesApplies Cause = "serializesApplies"

	// LogBacktracking means that a leader does not find the point at which a follower's log matches
	// its own, or not in time.
	LogBacktracking Cause = "logBacktracking"
	// SendsSnapshot means that a leader does not send its snapshot to a follower that needs it.
	SendsSnapshot Cause = "sendsSnapshot"
	// AppliesCommitted means that a node does not commit or apply an entry that a majority stores.
	AppliesCommitted Cause = "appliesCommitted"
	// BlocksWithLock means that a goroutine is blocked while it holds a lock.
	BlocksWithLock Cause = "blocksWithLock"
	// ReturnsAtOnce means that a method that the service calls waits instead of returning.
	ReturnsAtOnce Cause = "returnsAtOnce"
	// SendsAtOnce means that a leader keeps a new command until its next heartbeat.
	SendsAtOnce Cause = "sendsAtOnce"
	// LongTimeout means that a timer is set to minutes or more.
	LongTimeout Cause = "longTimeout"
	// AbortsTransfer means that a leader waits forever for a leadership transfer to complete.
	AbortsTransfer Cause = "abortsTransfer"

	// AcceptsMatchingLog means that a follower rejects a request although it has the entry at prevLogIndex.
	AcceptsMatchingLog Cause = "acceptsMatchingLog"
	// ConflictHint means that the hint in a rejection does not let the leader back up.
	ConflictHint Cause = "conflictHint"
	// InstallsSnapshot means that a follower does not install a snapshot that it needs.
	InstallsSnapshot Cause = "installsSnapshot"
	// AdvancesAfterSnapshot means that a leader keeps sending a snapshot that the follower has.
	AdvancesAfterSnapshot Cause = "advancesAfterSnapshot"
	// RepliesWithTerm means that a reply is ignored because it does not carry its sender's term.
	RepliesWithTerm Cause = "repliesWithTerm"
	// GrantsVote means that a node rejects a candidate for which it must vote.
	GrantsVote Cause = "grantsVote"
	// CountsGrantedVotes means that a candidate with the votes of a majority does not become leader.
	CountsGrantedVotes Cause = "countsGrantedVotes"

	// FreshConfirmation means that a read was confirmed by a message that is older than the read.
	FreshConfirmation Cause = "freshConfirmation"
	// ConfigurationFromLog means that a node's configuration did not follow its log and snapshot.
	ConfigurationFromLog Cause = "configurationFromLog"

	// TermOnlyIncreases means that a running node lowered its term.
	TermOnlyIncreases Cause = "termOnlyIncreases"
	// IgnoresStaleReplies means that a leader acted on the reply to a request from an earlier term.
	IgnoresStaleReplies Cause = "ignoresStaleReplies"
	// NextIndexInLog means that a leader moved a nextIndex outside its log.
	NextIndexInLog Cause = "nextIndexInLog"
	// ResetsMatchIndex means that a new leader started with a matchIndex that no follower had confirmed.
	ResetsMatchIndex Cause = "resetsMatchIndex"
	// OnlyLeaderReplicates means that a node sent AppendEntries for a term that it did not lead.
	OnlyLeaderReplicates Cause = "onlyLeaderReplicates"
	// SendsOwnLog means that a request disagreed with the log of the leader that sent it.
	SendsOwnLog Cause = "sendsOwnLog"
	// StoresAtIndex means that a follower stored an entry at another index than the leader.
	StoresAtIndex Cause = "storesAtIndex"
	// ReturnsNewIndex means that a leader accepted two commands at one index in one term.
	ReturnsNewIndex Cause = "returnsNewIndex"
	// PersistsSnapshot means that a node lost its snapshot, or the snapshot's place in the log.
	PersistsSnapshot Cause = "persistsSnapshot"
)

// Finding is one bug, with a short run that shows it.
type Finding struct {
	// ID identifies the bug within a result and across checks. It reveals nothing about the source code.
	ID        string
	Kind      Kind
	Severity  Severity
	Title     string // Title is the symptom in one sentence, such as "Two leaders were elected in term 1."
	Invariant string // Invariant is the name of the violated [invariant.Invariant], or empty if none applies.

	// Config and Actions reproduce the run, and Run is the result of applying them to fresh nodes.
	// Those nodes are closed, so Config.Implementation can repeat the run but cannot extend it.
	Config  sim.Config
	Actions []sim.Action
	Run     *sim.Run
	Steps   []Step

	// FaultyStep is the number of the step that most likely went wrong, or 0 if unknown. If CauseText is empty, no
	// mistake was identified, and FaultyStep is the step with which a probe attacked a node.
	FaultyStep int
	Cause      Cause  // Cause is the likely mistake in that step.
	CauseText  string // CauseText says what the node did in that step, such as "N-3 voted twice in term 1."
	// Fault is set for a Panic, StorageGap, Deadlock, BusyLoop or BlockedCall. Its message and stack
	// are private to the author.
	Fault *nodeproto.Fault
	// Final describes each connected node at the end of a NoLeader or NoCommit run, or the node in a Deadlock.
	// It is private to the author.
	Final []FinalState

	// OtherSymptoms lists the other failures that have the same or a related cause.
	OtherSymptoms []Symptom

	// BeyondCourse names the conditions that the run needs and that the course's tests never create,
	// such as "a duplicated message". It is empty if there are none, or if [Options.Course] is not set.
	BeyondCourse []string

	OriginalSteps int   // OriginalSteps is the number of steps before shrinking.
	Replays       int   // Replays is the number of times that the finding was reproduced on fresh nodes.
	Saved         Saved // Saved is the form in which a later check can retry the finding.

	site string // site identifies the statement that panicked, if any.
	// releasedAt is the position at which the paused goroutine of a race left its critical
	// section, if that is to blame.
	releasedAt string
	isRace     bool     // isRace is true if the run needs a paused goroutine.
	otherRules []string // otherRules names the rules that any step of the run breaks or seems to break.
	// asLateMessage is the mistake that a race shows if its message arrives late and no goroutine is paused. It
	// is zero if there is none.
	asLateMessage locatedCause
	attempts      int // attempts is the number of times that the finding was replayed.
}

// FinalState describes a node at the end of a stall.
type FinalState struct {
	Node raft.NodeID
	// Reply is the node's last reply, which says where its goroutines wait if its host can tell.
	Reply   *nodeproto.Reply
	Applied uint64   // Applied is the index that the node's state machine has reached.
	Debug   []string // Debug holds the last lines that the node printed.
}

// Step is one numbered step of a finding.
type Step struct {
	Number int    // Number counts from 1.
	Text   string // Text is one sentence, such as "N-1 receives RequestVote from N-3 and grants its vote."
	// Private is the suffix of Text that refers to the user's source code, such as the line at which a
	// goroutine was paused. It can be empty. Callers must remove it from Text before they share the step.
	Private string
	// Action is the 1-based position in [Finding.Actions] of the step's last action, and Event is the
	// sequence number of its last event in [Finding.Run].
	Action int
	Event  int
	// Node is the node that took the step, or [raft.None] if the step involves the whole cluster. If it
	// is set, Request is the node's input, Before is its previous reply and After is its reply to Request.
	Node          raft.NodeID
	Request       *nodeproto.Request
	Before, After *nodeproto.Reply
	Repeats       bool            // Repeats is true if the step is part of the exchange that repeats in a stall.
	Message       trace.MessageID // Message is the message that the step delivers, drops or duplicates, or 0.
	// Received is that message within its sender's reply, or nil if it is unknown.
	Received *nodeproto.Message
}

// Saved is a finding in a form that survives changes to the implementation. It can be encoded as
// JSON, and contains nothing from the source code.
type Saved struct {
	ID       string   `json:"id"`
	Kind     Kind     `json:"kind"`
	Severity Severity `json:"severity"`
	Title    string   `json:"title"`
	Schedule Schedule `json:"schedule"`
	// FaultyMove is the ID of the move that most likely went wrong, or 0 if it is unknown.
	FaultyMove int `json:"faultyMove,omitempty"`
	// Signature is the cause of the bug, or its kind if the cause is unknown, or hashes of an unexplained panic. If it
	// is empty, ID has that value.
	Signature string `json:"signature,omitempty"`
	// Function is a hash of the name of the function that ran in the faulty step, or empty if that is unknown.
	Function string `json:"function,omitempty"`
}

// Retried is the outcome of retrying a saved finding.
type Retried struct {
	Saved
	// StillFailing is true if the schedule, or the search that followed, showed the same cause in the same function.
	StillFailing bool
	FoundAgain   bool // FoundAgain is true if the schedule passed, but another run showed the problem.
	// Doubt is a clause that says why a finding that did not recur may not be fixed. It is empty if the
	// finding is fixed or still failing.
	Doubt string
	// IsObsolete is true if the schedule no longer leads to the faulty step, or if another saved
	// finding has the same bug.
	IsObsolete bool
}
