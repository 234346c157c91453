package invariant

import (
	"fmt"
	"strings"

	"raftplay/raft"
	"raftplay/raft/monitor"
)

// Invariant is a safety property that Raft guarantees at all times. Invariant names appear in
// scenario files, so they must not change.
type Invariant uint8

// The invariants are the five properties in Figure 3 of the Raft paper, three per-node properties
// from Figure 2, linearizability as seen by clients (§8), and the agreement of configurations with
// the log (§6, §7).
const (
	ElectionSafety Invariant = iota
	LeaderAppendOnly
	LogMatching
	LeaderCompleteness
	StateMachineSafety
	TermsNeverGoBack
	CommitNeverGoesBack
	StateNeverGoesBack
	Linearizability
	ConfigurationAgreement
	numInvariants
)

// Invariants lists every invariant.
var Invariants = [numInvariants]Invariant{ElectionSafety, LeaderAppendOnly, LogMatching,
	LeaderCompleteness, StateMachineSafety, TermsNeverGoBack, CommitNeverGoesBack, StateNeverGoesBack, Linearizability,
	ConfigurationAgreement}

var invariantTexts = [numInvariants]struct{ name, section, statement, violation, question string }{
	{"Election Safety", "§5.2", "At most one leader can be elected in a given term.",
		"two nodes become leader in the same term", "Why did two nodes become leader in the same term?"},
	{"Leader Append-Only", "§5.3",
		"A leader never overwrites or deletes entries in its log; it only appends new entries.",
		"a leader overwrites or deletes entries in its own log",
		"Why did a leader overwrite or delete its own entries?"},
	{"Log Matching", "§5.3",
		"If two logs contain an entry with the same index and term, then the logs are identical in all entries up through the given index.",
		"two logs contain the same entry but differ before it",
		"Why do two logs differ before an entry that they share?"},
	{"Leader Completeness", "§5.4",
		"If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all higher-numbered terms.",
		"a leader is missing a committed entry", "Why is a leader missing a committed entry?"},
	{"State Machine Safety", "§5.4.3",
		"If a node has applied a log entry at a given index to its state machine, no other node will ever apply a different log entry for the same index.",
		"two nodes apply different entries at the same index",
		"Why did two nodes apply different entries at the same index?"},
	{"Terms Never Go Back", "§5.1", "A node's currentTerm never decreases, even across crashes.",
		"a node’s term decreases", "Why did a node’s term decrease?"},
	{"Commit Never Goes Back", "Figure 2", "A node's commitIndex never decreases while the node is running.",
		"a running node’s commit index decreases", "Why did a node’s commit index decrease?"},
	{"State Never Goes Back", "Figure 2, §7",
		"A running node's state machine changes only by applying the next log entries in order.",
		"a running node’s state machine skips or loses entries", "Why did a state machine skip or lose entries?"},
	{"Linearizability", "§8",
		"Each operation appears to execute instantaneously, exactly once, at some point between its invocation and its response.",
		"clients receive responses that are not linearizable", "Why are the responses not linearizable?"},
	{"Configuration Agreement", "§6, §7",
		"A snapshot stores the configuration that was committed as of its last entry, " +
			"and a node uses the last configuration that it has applied or a later one in its log.",
		"a node’s configuration or snapshot disagrees with the committed log",
		"Why does a configuration disagree with the committed log?"},
}

// String returns the invariant's name.
func (i Invariant) String() string { return invariantTexts[i].name }

// Section returns the section or figure of the Raft paper that states the invariant.
func (i Invariant) Section() string { return invariantTexts[i].section }

// Statement returns the invariant's definition as one sentence.
func (i Invariant) Statement() string { return invariantTexts[i].statement }

// ViolationClause describes a violation of the invariant as a lowercase clause for use in a
// sentence, such as "two nodes become leader in the same term".
func (i Invariant) ViolationClause() string { return invariantTexts[i].violation }

// Question asks for the cause of a violation of the invariant, such as "Why did a node’s term decrease?".
func (i Invariant) Question() string { return invariantTexts[i].question }

// ByName returns the invariant with the given name. If there is none, the error lists
// the valid names.
func ByName(name string) (Invariant, error) {
	names := make([]string, numInvariants)
	for i, v := range Invariants {
		if v.String() == name {
			return v, nil
		}
		names[i] = v.String()
	}
	return 0, fmt.Errorf("unknown invariant %q: the invariants are %s", name, strings.Join(names, ", "))
}

// EntryID identifies a log entry by its index and term.
type EntryID struct {
	Index raft.Index `json:"index"`
	Term  raft.Term  `json:"term"`
}

// String formats the entry as index and term, such as "3 from term 2", to follow the word "entry".
func (e EntryID) String() string { return fmt.Sprintf("%d from term %d", e.Index, e.Term) }

// Violation describes the first time that an invariant was violated in a run.
type Violation struct {
	Invariant Invariant
	Finding
}

// String describes the violation in one sentence.
func (v Violation) String() string {
	return fmt.Sprintf("%s (%s) is violated at %s", v.Invariant, v.Invariant.Section(), v.Finding)
}

// Finding holds the details of a [Violation] or a [Warning].
type Finding struct {
	Event   int // Event is the sequence number of the event at which the problem was detected.
	Nodes   []raft.NodeID
	Entries []EntryID
	// Related holds the earlier events that a violation contradicts. They are the first election for
	// Election Safety, the commit and the election for Leader Completeness, and the first application
	// of the index for State Machine Safety.
	Related  []int
	Requests []int  // Requests holds the event numbers of the client requests involved in a linearizability violation.
	Text     string // Text describes the problem to the user.
	Count    int    // Count is the number of events with the same problem so far, including the first.

	// Symptom is set if package monitor found the problem. RelatedText then describes the event in
	// Related, if any, as a sentence.
	Symptom     monitor.Kind
	RelatedText string

	lastEvent int // lastEvent is the sequence number of the latest event included in Count.
}

// String formats the event number and the description, for use at the end of a sentence.
func (f Finding) String() string { return fmt.Sprintf("event %d: %s", f.Event, f.Text) }

// countOccurrence increments Count, at most once per event.
func (f *Finding) countOccurrence(event int) {
	if f.lastEvent != event {
		f.lastEvent = event
		f.Count++
	}
}
