package modelcheck

import (
	"slices"

	"raftplay/raft"
)

// Coverage shows which parts of the protocol a search exercised. Its keys are note names, which
// identify node decisions such as granting a vote. Each value is the number of distinct pairs of
// node state and input that led to the decision.
type Coverage map[string]int

// manualNotes are notes that only a user's intervention can cause, so no search reaches them.
var manualNotes = []raft.NoteCode{
	raft.NoteFreeText, raft.NoteWiped, raft.NoteEdited, raft.NoteConfigurationForced,
	raft.NoteAlreadyFollower, raft.NoteForcedStepDown, raft.NoteConfigured, raft.NoteResumed,
}

// UnreachedNotes returns the names of the notes that never occurred, in the order of [raft.NoteKinds].
// It omits notes that require a manual intervention, and the deviation notes of rules that conform
// to Raft.
func (c Coverage) UnreachedNotes(rules raft.Rules) (names []string) {
	impossible := slices.Clone(manualNotes)
	for _, rule := range raft.RuleList {
		if !rule.DeviatesIn(rules) {
			impossible = append(impossible, rule.DeviationNote())
		}
	}
	for _, kind := range raft.NoteKinds {
		if c[kind.Name] == 0 && !slices.Contains(impossible, kind.Code) {
			names = append(names, kind.Name)
		}
	}
	return names
}

// ReachedNotes returns the names of the notes that occurred, in the order of [raft.NoteKinds].
func (c Coverage) ReachedNotes() (names []string) {
	for _, kind := range raft.NoteKinds {
		if c[kind.Name] > 0 {
			names = append(names, kind.Name)
		}
	}
	return names
}

// add adds the counts of another search to c.
func (c Coverage) add(other Coverage) {
	for _, name := range other.ReachedNotes() {
		c[name] += other[name]
	}
}
