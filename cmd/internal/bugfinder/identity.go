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
	{
		ruleCause(raft.RuleElectionNeedsMajority),
		ruleCause(raft.RuleCountsCurrentVotesOnly),
		ruleCause(raft.RuleCountsVotersOnce),
	},
	{ruleCause(raft.RuleTruncatesConflicts), ruleCause(raft.RuleTruncatesTail)},
	{
		ruleCause(raft.RuleCommitNeedsMajority),
		ruleCause(raft.RuleAppliesCommittedOnly),
		ruleCause(raft.RuleMatchIndexFromRequest),
		ruleCause(raft.RuleReportsMatchedOnly),
		ruleCause(raft.RuleCommitsOwnTermOnly),
	},
	{ruleCause(raft.RuleCountsCurrentAcksOnly), IgnoresStaleReplies},
	{RechecksState, OnlyLeaderReplicates},
	{LogBacktracking, SendsSnapshot}, // A leader that does not back up never reaches its snapshot.
	{ruleCause(raft.RuleIgnoresOldSnapshots), AppliesInOrder},
	{AppliesInOrder, SerializesApplies},
}

func areRelated(a, b Cause) bool {
	hasBoth := func(group []Cause) bool { return slices.Contains(group, a) && slices.Contains(group, b) }
	return slices.ContainsFunc(relatedCauses, hasBoth)
}

// These patterns match what varies between occurrences of one panic: the values in its message, and the numbers that
// the compiler gives to function literals.
var (
	valuePattern   = regexp.MustCompile(`(?s)\[-|0x[[:xdigit:]]+|\d+|\{.*`)
	literalPattern = regexp.MustCompile(`\.(func|gowrap|deferwrap)\d[\d.]*|-range\d+`)
)

var namePattern = regexp.MustCompile(`[\pL\d_]+`)

// functionName returns the name of the declared function at a position such as "raft.go:312 (*Raft).Start.func1",
// without its receiver. It returns "" if the position names no function.
func functionName(position string) string {
	_, function, _ := strings.Cut(position, " ")
	names := namePattern.FindAllString(literalPattern.ReplaceAllString(function, ""), -1)
	if len(names) == 0 {
		return ""
	}
	return names[len(names)-1]
}

func hashFunction(name string) string { return fmt.Sprintf("%08x", uint32(raft.MixString(0, name))) }

// identifyFunction returns the value of [Saved.Function] for f. If the node reports no source positions, the type of
// the faulty step's input stands for the function that handles it.
func (f *Finding) identifyFunction() string {
	if name := functionName(f.Handler()); name != "" {
		return hashFunction(name)
	}
	if f.FaultyStep == 0 {
		return ""
	}
	step := f.Steps[f.FaultyStep-1]
	if step.Received != nil {
		return hashFunction(view(step.Received).Type)
	}
	return hashFunction(string(valueOf(step.Request).Op))
}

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

// identify returns the ID of the finding for p. That is its cause, or else its kind, unless p is a panic that no
// earlier step explains.
func (s *search) identify(r *run, p *problem, d diagnosis) string {
	if p.site() == "" || d.precedes(p) {
		return cmp.Or(string(d.cause), string(p.kind))
	}

	return s.identifyPanic(r, p)
}

// identifyPanic returns an ID for the panic p, whose stack may be empty. The ID consists of hashes of the function, the
// message, and the text of the failing line and of its caller. Unlike line numbers, those survive unrelated edits.
func (s *search) identifyPanic(r *run, p *problem) string {
	// A position has the form "raft.go:312 (*Raft).Start.func1", and the innermost comes first.
	stack := p.fault.Stack
	var site, statement string
	if len(stack) > 0 {
		site = stack[0]
		statement = s.sourceLine(site)
	}
	if len(stack) > 1 {
		caller := stack[1]
		statement = s.sourceLine(caller) + statement
	}

	_, function, _ := strings.Cut(site, " ")
	function = literalPattern.ReplaceAllString(function, "")

	// Leave out the function's name, or the caller's line would change if the function were renamed.
	statement = strings.ReplaceAll(statement, functionName(site)+"(", "(")
	if statement == "" { // Without the source, the type of the message stands for the statement.
		statement = r.steps[p.step-1].received().Type
	}

	hash := func(text string) uint16 { return uint16(raft.MixString(0, text)) }
	return fmt.Sprintf("%s-%04x-%04x.%04x", p.kind, hash(function), hash(p.faultShape()), hash(statement))
}

// precedes reports whether d names a mistake that comes before the statement at which p shows. That is an earlier step,
// or a check that the node omitted in the same step.
func (d diagnosis) precedes(p *problem) bool {
	if !d.blamesStep() {
		return false
	}
	return d.step < p.step || d.cause == IgnoresStaleReplies || d.cause == RechecksState
}

// sourceLine returns the text at a position such as "raft.go:312 (*Raft).Start" without its spaces and its comment, or
// "" if the source is not available.
func (s *search) sourceLine(position string) string {
	lines, n := s.readSource(position)
	if n < 1 || n > len(lines) {
		return ""
	}
	line, _, _ := strings.Cut(lines[n-1], "//")
	return strings.Join(strings.Fields(line), "")
}

// readSource returns the lines of the file that a position names, and the number of its line. It returns no lines if
// the source is not available.
func (s *search) readSource(position string) (lines []string, n int) {
	position, _, _ = strings.Cut(position, " ")
	name, number, _ := strings.Cut(position, ":")
	n, err := strconv.Atoi(number)
	if err != nil || s.opts.ReadSource == nil {
		return nil, 0
	}
	text, _ := s.opts.ReadSource(name) // A missing file has no lines.
	return strings.Split(string(text), "\n"), n
}

// isAbout reports whether the finding with the given ID shows the bug that was saved.
func (saved Saved) isAbout(id string) bool {
	return saved.signature() == id || areRelated(Cause(saved.signature()), Cause(id))
}

// isSafetyViolation reports whether k is one of the symptoms that almost any broken rule can lead to.
func (k Kind) isSafetyViolation() bool {
	return slices.Contains([]Kind{TwoLeaders, DivergentApply, LostCommit, WrongIndex, NotLinearizable}, k)
}

// isSameBug reports whether two findings probably have one cause. It avoids reporting one bug twice, at the cost of
// sometimes hiding a second bug until the first is fixed.
func isSameBug(a, b *Finding) bool {
	// Two panics, or two races, at one statement are one bug.
	if a.site != "" && a.site == b.site {
		return true
	}
	if a.releasedAt != "" && a.releasedAt == b.releasedAt {
		return true
	}

	// A race needs a different fix from a bug that shows without a pause.
	if a.isRace != b.isRace {
		return false
	}

	// Findings with the same signature or with related causes are one bug.
	if a.Saved.isAbout(b.ID) {
		return true
	}

	// Almost any bug can violate safety, so two violations count as one unless both causes are known.
	hasUnknownCause := a.Cause == "" || b.Cause == ""
	return hasUnknownCause && a.Kind.isSafetyViolation() && b.Kind.isSafetyViolation()
}
