package modelcheck

import (
	"slices"
	"testing"

	"raftplay/raft/invariant"
)

func TestCoverageListsReachedAndUnreachedNotes(t *testing.T) {
	run := newRun(t, toggleRule(t, "votesOncePerTerm"))
	result := mustSearch(t, Options{Start: run, Goals: ViolationGoals(invariant.LogMatching), Budget: Budget{Timeouts: 2}, Bounds: Bounds{Terms: 1, Depth: 6}})
	unreached := result.Coverage.UnreachedNotes(run.Config().Rules)
	for _, note := range []string{"elected", "vote-granted", "deviation-votesOncePerTerm"} {
		if result.Coverage[note] == 0 || slices.Contains(unreached, note) || !slices.Contains(result.Coverage.ReachedNotes(), note) {
			t.Errorf("note %s is not reported as reached: %v", note, result.Coverage)
		}
	}
	if !slices.Contains(unreached, "joint") || slices.Contains(unreached, "deviation-persistsVote") || slices.Contains(unreached, "edited") {
		t.Errorf("unexpected list of unreached notes: %q", unreached)
	}
}
