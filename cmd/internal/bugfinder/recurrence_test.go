package bugfinder

import (
	"slices"
	"testing"

	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// recheck checks a node that does not compare logs when it votes. The node handles every input at the given position in source.
// It retries saved, and then plays one run in which N-3 is elected without a committed entry.
func recheck(t *testing.T, position, source string, saved ...Saved) *Result {
	t.Helper()
	node := labNode("voteComparesLogs")
	node.Intercept = func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
		reply.Handler = position
		return nil
	}
	s := searchOf(t, externaltest.Factory(node))
	s.opts.Saved, s.opts.ReadSource = saved, func(string) ([]byte, error) { return []byte(source), nil }
	s.retrySaved()
	r := s.start(3, 0)
	r.electAndCommit(1, n1, n2)
	r.takeOver(n3)
	s.collectFindings(r)
	s.assignSavedIDs()
	return &s.result
}

func TestAFindingIsStillFailingOnlyWithTheSavedCauseInTheSavedFunction(t *testing.T) {
	testenv.SkipIfSample(t)
	const (
		position, elsewhere = "raft.go:1 (*Raft).RequestVote", "raft.go:9 (*Raft).handleVote"
		bothFunctions       = "func (rf *Raft) RequestVote() {}\nfunc (rf *Raft) handleVote() {}"
		failing, again      = "still failing", "found again"
		fixed, otherFinding = "", "its schedule now ends in another finding"
		otherReason, mayBe  = "its schedule fails, but possibly for another reason", "a new finding may have the same cause"
	)
	original := onlyFinding(t, recheck(t, position, "")).Saved
	type edit func(*Saved)
	passes := func(s *Saved) { s.Schedule, s.FaultyMove = Schedule{Nodes: 3}, 0 }
	inOtherStep := func(s *Saved) { s.FaultyMove-- }
	olderFormat := func(s *Saved) { s.Signature, s.Function = "", "" }
	blames := func(signature string) edit { return func(s *Saved) { s.ID, s.Signature = signature, signature } }
	for _, test := range []struct {
		name, position, source string
		edits                  []edit
		want                   string
	}{
		{"moved lines", "raft.go:70 (*Node).RequestVote.func2", "", nil, failing},
		{"a renamed function", elsewhere, "func (rf *Raft) handleVote() {}", nil, failing},
		{"another function in the same step", elsewhere, bothFunctions, nil, otherFinding},
		{"another function in another step", elsewhere, "", []edit{inOtherStep}, otherFinding},
		{"another function in another run", elsewhere, bothFunctions, []edit{passes}, fixed},
		{"the same function in another run", position, "", []edit{passes}, again},
		{"another cause", position, "", []edit{blames("keepsMatchingEntries")}, otherFinding},
		{"another cause in another run", position, "", []edit{blames("keepsMatchingEntries"), passes}, fixed},
		{"a related cause", position, "", []edit{blames("voteComparesTerms")}, otherReason},
		{"a related cause in another run", position, "", []edit{blames("voteComparesTerms"), passes}, mayBe},
		{"an unknown cause", position, "", []edit{blames(string(original.Kind))}, otherReason},
		{"an unknown cause in another run", position, "", []edit{blames(string(original.Kind)), passes}, mayBe},
		{"no saved function", position, "", []edit{olderFormat}, failing},
		{"no saved function in another run", position, "", []edit{olderFormat, passes}, mayBe},
	} {
		saved := original
		for _, edit := range test.edits {
			edit(&saved)
		}
		result := recheck(t, test.position, test.source, saved)
		f, old := onlyFinding(t, result), result.Retried[0]
		got := old.Doubt
		if old.FoundAgain {
			got = again
		} else if old.StillFailing {
			got = failing
		}
		if got != test.want || (f.ID == saved.ID) != old.StillFailing {
			t.Errorf("%s: got %q, want %q; the saved ID is %s and the finding's is %s", test.name, got, test.want, saved.ID, f.ID)
		}
		if next := recheck(t, test.position, test.source, f.Saved); onlyFinding(t, next).ID != f.ID || !next.Retried[0].StillFailing {
			t.Errorf("%s: the next check does not recognize %s", test.name, f.ID)
		}
	}
}

func TestOnlyOneSavedFindingIsKeptForABug(t *testing.T) {
	saved := onlyFinding(t, recheck(t, "", "")).Saved
	duplicate := saved
	duplicate.ID += "-2"
	if retried := recheck(t, "", "", saved, duplicate).Retried; retried[0].IsObsolete || !retried[1].IsObsolete {
		t.Errorf("got %+v", retried)
	}
}

func TestASavedBugThatAClearerFindingReplacesIsNotFixed(t *testing.T) {
	old := Saved{ID: "stepsDown", Function: "a"}
	s := &search{opts: Options{Saved: []Saved{old}}, result: Result{Retried: []Retried{{Saved: old}}}}
	s.addFinding(&Finding{ID: old.ID, Severity: Warning, Saved: old})
	s.addFinding(&Finding{ID: old.ID, Severity: Violation, Saved: Saved{ID: old.ID, Function: "b"}})
	s.assignSavedIDs()
	if !s.result.Retried[0].StillFailing || slices.ContainsFunc(s.result.Findings, func(f Finding) bool { return f.ID == old.ID }) {
		t.Errorf("got %+v", s.result)
	}
}
