package report

import (
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/cmd/internal/bugfinder"
)

// livenessKinds lists the kinds of warning that show only a delay or a stall. Any other warning concerns safety.
var livenessKinds = []bugfinder.Kind{
	bugfinder.NoLeader, bugfinder.NoCommit, bugfinder.SlowProgress, bugfinder.NeedlessDelay,
	bugfinder.BusyLoop, bugfinder.BlockedCall, bugfinder.DisruptiveTransfer,
}

// describeSafetyWarnings returns the [Report.SafetyAlert] for groups of findings, each of which counts as one bug.
func describeSafetyWarnings(groups [][]*bugfinder.Finding) string {
	concernsSafety := func(f *bugfinder.Finding) bool { return !slices.Contains(livenessKinds, f.Kind) }
	count := 0
	for _, group := range groups {
		if group[0].Severity == bugfinder.Warning && slices.ContainsFunc(group, concernsSafety) {
			count++
		}
	}
	if count == 0 {
		return ""
	}
	return "Your code may be unsafe: " + english.Plural(count, "warning concerns", "warnings concern") + " safety."
}
