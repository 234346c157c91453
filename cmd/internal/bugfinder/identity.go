package bugfinder

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
)

// relatedCauses lists groups of causes that are hard to tell apart. One bug can be diagnosed as
// several causes in a group.
var relatedCauses = [][]Cause{
	{ruleCause(raft.RuleVotesOncePerTerm), ruleCause(raft.RuleKeepsVoteOnStepDown)},
	{ruleCause(raft.RuleVotesOncePerTerm), ruleCause(raft.RulePersistsVote)},
	{ruleCause(raft.RuleVoteComparesLogs), ruleCause(raft.RuleVoteComparesTerms)},
	{ruleCause(raft.RuleElectionNeedsMajority), ruleCause(raft.RuleCountsCurrentVotesOnly), ruleCause(raft.RuleCountsVotersOnce)},
	{ruleCause(raft.RuleTruncatesConflicts), ruleCause(raft.RuleTruncatesTail)},
	{
		ruleCause(raft.RuleCommitNeedsMajority), ruleCause(raft.RuleAppliesCommittedOnly), ruleCause(raft.RuleMatchIndexFromRequest),
		ruleCause(raft.RuleReportsMatchedOnly), ruleCause(raft.RuleCommitsOwnTermOnly),
	},
	{ruleCause(raft.RuleCountsCurrentAcksOnly), IgnoresStaleReplies},
	{RechecksState, OnlyLeaderReplicates},
	{LogBacktracking, SendsSnapshot}, // A leader that does not back up never reaches its snapshot.
	{ruleCause(raft.RuleIgnoresOldSnapshots), AppliesInOrder},
	{AppliesInOrder, SerializesApplies},
}

func areRelated(a, b Cause) bool {
	return slices.ContainsFunc(relatedCauses, func(group []Cause) bool { return slices.Contains(group, a) && slices.Contains(group, b) })
}

// These patterns match what varies between occurrences of one panic: the values in its message, and the numbers that
// the compiler gives to function literals.
var (
	valuePattern   = regexp.MustCompile(`(?s)\[-|0x[[:xdigit:]]+|\d+|\{.*`)
	literalPattern = regexp.MustCompile(`\.(func|gowrap)\d[\d.]*`)
)

// site identifies the statement at which the node panicked within one check. It is empty for any other problem.
func (p *problem) site() string {
	if p.kind != Panic {
		return ""
	}
	return fmt.Sprint(p.fault.Stack[:min(1, len(p.fault.Stack))], p.faultShape())
}

// faultShape returns the message of a panic without its values, except for the sign of an index.
func (p *problem) faultShape() string {
	return valuePattern.ReplaceAllStringFunc(p.fault.Message, func(value string) string {
		if value == "[-" {
			return value
		}
		return ""
	})
}

// identify returns the ID of the finding for p. That is its cause, or else its kind. A panic that no earlier step explains
// is instead identified by hashes of its function, of its message, and of the text of the failing line and of its caller.
// Unlike line numbers, those survive edits elsewhere in the file.
func (s *search) identify(r *run, p *problem, d diagnosis) string {
	if p.site() == "" || d.precedes(p) {
		return cmp.Or(string(d.cause), string(p.kind))
	}
	var function, statement string
	for _, position := range slices.Backward(p.fault.Stack[:min(2, len(p.fault.Stack))]) {
		_, function, _ = strings.Cut(position, " ")
		statement += s.sourceLine(position)
	}
	statement = cmp.Or(statement, r.steps[p.step-1].received().Type)
	hash := func(text string) uint16 { return uint16(raft.MixString(0, text)) }
	return fmt.Sprintf("%s-%04x-%04x.%04x", p.kind, hash(literalPattern.ReplaceAllString(function, "")), hash(p.faultShape()), hash(statement))
}

// precedes reports whether d names a mistake that comes before the statement at which p shows. That is an earlier step, or a
// check that the node omitted in the same step.
func (d diagnosis) precedes(p *problem) bool {
	if d.step == 0 {
		return false
	}
	return d.step < p.step || d.cause == IgnoresStaleReplies || d.cause == RechecksState
}

// sourceLine returns the text at a position such as "raft.go:312 (*Raft).Start" without its spaces and its comment, or ""
// if the source is not available.
func (s *search) sourceLine(position string) string {
	position, _, _ = strings.Cut(position, " ")
	name, number, _ := strings.Cut(position, ":")
	n, err := strconv.Atoi(number)
	if err != nil || s.opts.ReadSource == nil {
		return ""
	}
	text, _ := s.opts.ReadSource(name) // A missing file has no lines.
	lines := strings.Split(string(text), "\n")
	if n < 1 || n > len(lines) {
		return ""
	}
	line, _, _ := strings.Cut(lines[n-1], "//")
	return strings.Join(strings.Fields(line), "")
}

// shows reports whether p, a problem in the replay of the saved finding's own schedule, is the same failure.
func (r *run) shows(saved Saved, p *problem) bool {
	id := r.search.identify(r, p, r.blamePause(p, diagnose(r.stepsBefore(p), r.all, p)))
	return saved.isAbout(id) || saved.resembles(p.kind, id)
}

// resembles reports whether a finding has the saved bug's symptom and a compatible ID. The IDs need not be equal, because
// the cause of either bug may be unknown, and because an unsuccessful fix changes the text of the line that panics.
func (saved Saved) resembles(kind Kind, id string) bool {
	prefix, _, _ := strings.Cut(saved.ID, ".")
	if kind != saved.Kind {
		return false
	}
	hasUnknownCause := id == string(kind) || saved.ID == string(kind)
	return hasUnknownCause || strings.HasPrefix(id, prefix)
}

// assignSavedIDs gives each finding that shows a saved bug the saved ID, and marks that bug as still failing.
func (s *search) assignSavedIDs() {
	findings, retried := s.result.Findings, s.result.Retried
	for i := range retried {
		old := &retried[i]
		if j := s.findRecurrence(old); j >= 0 {
			*old, findings[j].ID, findings[j].Saved.ID = Retried{Saved: old.Saved, StillFailing: true, FoundAgain: old.FoundAgain}, old.ID, old.ID
		}
	}
}

// findRecurrence returns the index of the finding that shows the saved bug old, or -1.
func (s *search) findRecurrence(old *Retried) int {
	if i := slices.IndexFunc(s.result.Findings, func(f Finding) bool { return f.ID == old.ID }); i >= 0 {
		return i
	}
	return slices.IndexFunc(s.result.Findings, func(f Finding) bool {
		if slices.ContainsFunc(s.result.Retried, func(other Retried) bool { return other.ID == f.ID }) {
			return false // The finding belongs to another saved bug.
		}
		if old.isAbout(f.ID) {
			return true
		}
		return old.StillFailing && old.resembles(f.Kind, f.ID)
	})
}

// isAbout reports whether the finding with the given ID shows the bug that was saved.
func (saved Saved) isAbout(id string) bool {
	return saved.ID == id || areRelated(Cause(saved.ID), Cause(id))
}

// isSafetyViolation reports whether k is one of the symptoms that almost any broken rule can lead to.
func (k Kind) isSafetyViolation() bool {
	return slices.Contains([]Kind{TwoLeaders, DivergentApply, LostCommit, WrongIndex, NotLinearizable}, k)
}

// isSameBug reports whether two findings probably have one cause. Two safety violations count as one
// bug if the cause of either is unknown, and so do two panics at one statement. This avoids reporting one bug twice, at the cost of
// sometimes hiding a second bug until the first is fixed. A race needs a different fix from a bug that shows without a pause.
func isSameBug(a, b *Finding) bool {
	if a.site != "" && a.site == b.site {
		return true
	}
	if a.isRace != b.isRace {
		return false
	}
	if a.Saved.isAbout(b.ID) {
		return true
	}
	hasUnknownCause := a.Cause == "" || b.Cause == ""
	return hasUnknownCause && a.Kind.isSafetyViolation() && b.Kind.isSafetyViolation()
}
