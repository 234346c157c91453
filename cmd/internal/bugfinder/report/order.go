package report

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"raftplay/cmd/internal/bugfinder"
)

// groupFindings returns the findings in the order in which to fix them. Each group has one cause, and begins with
// its most urgent finding.
func groupFindings(findings []bugfinder.Finding) (groups [][]*bugfinder.Finding) {
	var sorted []*bugfinder.Finding
	for i := range findings {
		sorted = append(sorted, &findings[i])
	}
	slices.SortStableFunc(sorted, func(a, b *bugfinder.Finding) int {
		// Among equally urgent findings, those that the course's tests can trigger come first.
		byCourse := compareBools(len(a.BeyondCourse) > 0, len(b.BeyondCourse) > 0)
		return cmp.Or(priority(a)-priority(b), byCourse)
	})

	for _, f := range sorted {
		i := slices.IndexFunc(groups, func(group []*bugfinder.Finding) bool { return group[0].SharesCause(f) })
		if i >= 0 {
			groups[i] = append(groups[i], f)
		} else {
			groups = append(groups, []*bugfinder.Finding{f})
		}
	}
	return groups
}

// compareBools is a comparison function that sorts false before true.
func compareBools(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// priority is lower for a finding that should be fixed sooner. A finding that points at no code waits, because it is
// harder to fix and may be a consequence of another.
func priority(f *bugfinder.Finding) int {
	rank := 0
	if !f.HasKnownCause() && f.Handler() == "" {
		rank++
	}
	if f.Severity != bugfinder.Violation {
		rank += 2 // Every warning follows every violation.
	}
	return rank
}

// goPositionPattern matches a position in Go code. It captures the line, and the name of the declared function without
// its receiver and the names that the compiler gives to function literals.
var goPositionPattern = regexp.MustCompile(`^(\S+\.go:\d+) (?:\S*?\.)??(\w+)(?:\.func\d+|\.gowrap\d+|\.deferwrap\d+|\.\d+|-range\d+)*$`)

// formatSource turns "raft.go:212 (*Raft).RequestVote" into "raft.go:212, RequestVote". It leaves
// other forms as they are.
func formatSource(position string) string {
	return goPositionPattern.ReplaceAllString(strings.TrimSpace(cleanLine(position)), "$1, $2")
}
