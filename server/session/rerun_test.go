package session

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/link"
)

// startWithoutLogCheck starts a session with voteComparesLogs off, in which N-3 misses an entry and
// is elected anyway. The last action is a heartbeat from N-3.
func startWithoutLogCheck(t testing.TB, h *Hub) *Session {
	t.Helper()
	config, err := sim.DefaultConfig().WithRules(map[string]bool{"voteComparesLogs": false})
	if err != nil {
		t.Fatal(err)
	}
	s, err := h.Start(nil, config)
	if err != nil {
		t.Fatal(err)
	}
	mustAct(t, s, 1, timeout, sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Until: &sim.StopCondition{When: sim.Elected}},
		sim.Action{Do: sim.Isolate, Node: 3}, drain, sim.Action{Do: sim.Crash, Node: 1}, sim.Action{Do: sim.Rejoin, Node: 3},
		sim.Action{Do: sim.Timeout, Node: 3}, drain, sim.Action{Do: sim.Heartbeat, Node: 3})
	return s
}

// rerun replays branch id with the given rule changes.
func rerun(t testing.TB, s *Session, id int, rules map[string]bool) (api.DoneFrame, error) {
	t.Helper()
	p := mustJoin(t, s, s.Key, nil)
	defer p.Leave()
	return p.ExecuteRequest(Rerun{Branch: id, Rules: rules})
}

// Restoring the missing rule creates a branch that diverges at the vote and skips the
// action that is no longer possible.
func TestRerunReplaysActionsUnderOtherRules(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startWithoutLogCheck(t, h)
	done, err := rerun(t, s, 1, map[string]bool{"voteComparesLogs": true})
	if err != nil || done.Branch != 2 {
		t.Fatalf("got %+v, %v; want branch 2", done, err)
	}
	all := branchInfos(t, s)
	main, fixed := all[0], all[1]
	if len(main.Violations) == 0 || main.Config != nil || main.StopReason != "" {
		t.Errorf("unexpected original branch: %+v", main)
	}
	const name = "with “Vote only for an up-to-date log”"
	if fixed.Name != name || fixed.Parent != 1 || !fixed.Last || len(fixed.Violations) > 0 || !fixed.Config.Rules["voteComparesLogs"] {
		t.Errorf("unexpected rerun branch: %+v", fixed)
	}
	if fixed.Skipped != 1 || fixed.StopReason != "" {
		t.Errorf("skipped %d actions with stop reason %q, want to skip only the heartbeat", fixed.Skipped, fixed.StopReason)
	}
	original, current := ownEvents(t, s, 1)[fixed.ForkPoint], ownEvents(t, s, 2)[0]
	if !strings.Contains(original, "vote-granted") || !strings.Contains(current, "vote-log-behind") {
		t.Errorf("the branches diverge at event %d, which is not N-2's vote:\n%s\n%s", fixed.ForkPoint+1, original, current)
	}
}

// A fork of a rerun inherits the changed rules, even at an event that the original branch also has.
// Links and exports use those rules too.
func TestForksInheritRerunRules(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startWithoutLogCheck(t, h)
	if _, err := rerun(t, s, 1, map[string]bool{"voteComparesLogs": true}); err != nil {
		t.Fatal(err)
	}
	mustFork(t, s, 2, branchInfos(t, s)[1].ForkPoint-4, clientRequest)
	mustFork(t, s, 1, 5, clientRequest)
	all := branchInfos(t, s)
	if f := all[2]; f.Parent != 2 || f.Config == nil || !f.Config.Rules["voteComparesLogs"] || f.StopReason != "" {
		t.Errorf("unexpected fork of the rerun: %+v", f)
	}
	if f := all[3]; f.Parent != 1 || f.Config != nil {
		t.Errorf("unexpected fork of the original branch: %+v", f)
	}
	shared, err := s.ExportLink(nil, s.Key, 3, 0)
	if err != nil {
		t.Fatal(err)
	}
	played, err := shared.Play(h.Limits.Budget())
	if err != nil || played.Divergence != nil || !played.Run.Config().Rules.VoteComparesLogs || played.Run.Journal().Len() != all[2].Length {
		t.Errorf("the link replays differently: %+v, %v", played.Divergence, err)
	}
	source, err := s.ExportScenario(nil, s.Key, 3)
	if err != nil {
		t.Fatal(err)
	}
	if written, err := lang.Parse("saved.yaml", source); err != nil || !written.Config.Rules.VoteComparesLogs {
		t.Errorf("the exported scenario has the wrong rules: %v\n%s", err, source)
	}
	if doc, err := s.ExportDocument(nil, s.Key, 3); err != nil || !strings.Contains(string(api.Encode(doc.Config)), `"voteComparesLogs":true`) {
		t.Errorf("the exported document has the wrong rules: %v", err)
	}
}

// A rerun is stored as its resulting run, so it reloads unchanged even if the translation of
// actions changes later.
func TestRerunSurvivesReload(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startWithoutLogCheck(t, h)
	if _, err := rerun(t, s, 1, map[string]bool{"voteComparesLogs": true}); err != nil {
		t.Fatal(err)
	}
	mustAct(t, s, 2, sim.Action{Do: sim.Timeout, Node: 2}, drain)
	mustFork(t, s, 2, 5, clientRequest)
	if _, err := rerun(t, s, 3, map[string]bool{"preVote": true}); err != nil {
		t.Fatal(err)
	}
	original := string(api.Encode(branchInfos(t, s)))
	events := [][]string{ownEvents(t, s, 1), ownEvents(t, s, 2), ownEvents(t, s, 3), ownEvents(t, s, 4)}
	s = reopen(t, h, s)
	if current := string(api.Encode(branchInfos(t, s))); current != original {
		t.Errorf("branches after reloading:\n%s\nwant:\n%s", current, original)
	}
	for i := range events {
		if !slices.Equal(ownEvents(t, s, i+1), events[i]) {
			t.Errorf("branch %d has different events after reloading", i+1)
		}
	}
}

// A rerun that replays differently under a newer behavior version reports the divergence and makes
// the session read-only.
func TestRerunDivergesUnderNewerVersion(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startEmptyScenario(t, h)
	mustAct(t, s, 1, timeout, drain)
	if _, err := rerun(t, s, 1, map[string]bool{"preVote": true}); err != nil {
		t.Fatal(err)
	}
	mustAct(t, s, 2, clientRequest)
	simtest.AddVersionWithFix(t)
	s = reopen(t, h, s)
	all := branchInfos(t, s)
	rerunBranch := all[slices.IndexFunc(all, func(b api.BranchInfo) bool { return b.Name == "with “Hold a pre-vote before an election”" })]
	if rerunBranch.Divergence == nil || rerunBranch.Config == nil || !rerunBranch.Config.Rules["preVote"] {
		t.Errorf("unexpected rerun branch: %+v", rerunBranch)
	}
	expectReadOnly(t, s)
}

func TestRerunOfLargestClusterSurvivesReload(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Nodes = raft.MaxNodes })
	defer closeHub(h)
	config := sim.DefaultConfig()
	config.Nodes = raft.MaxNodes
	s, err := h.Start(nil, config)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := rerun(t, s, 1, map[string]bool{"preVote": true}); err != nil {
		t.Fatal(err)
	}
	if s = reopen(t, h, s); len(branchInfos(t, s)) != 2 {
		t.Errorf("got branches %+v, want 2", branchInfos(t, s))
	}
}

// An invalid rerun request returns an error and creates no branch.
func TestInvalidRerunIsRejected(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(func(l *api.Limits) { l.Branches = 2 })
	defer closeHub(h)
	s := startWithoutLogCheck(t, h)
	for _, c := range []struct {
		branch  int
		rules   map[string]bool
		wantErr string
	}{
		{1, nil, `branch "main" already uses these rules`},
		{1, map[string]bool{"voteComparesLogs": false}, "already uses these rules"},
		{1, map[string]bool{"votesTwice": true}, "votesTwice"},
		{2, map[string]bool{"preVote": true}, "branch 2 does not exist"},
	} {
		if _, err := rerun(t, s, c.branch, c.rules); err == nil || !strings.Contains(err.Error(), c.wantErr) {
			t.Errorf("rules %v: error = %v, want %q", c.rules, err, c.wantErr)
		}
	}
	if _, err := rerun(t, s, 1, map[string]bool{"preVote": true}); err != nil {
		t.Fatal(err)
	}
	if _, err := rerun(t, s, 1, map[string]bool{"fastBackup": true}); api.CodeOf(err) != api.LimitReached {
		t.Errorf("third branch: error = %v, want a limit error", err)
	}
	if n := len(branchInfos(t, s)); n != 2 {
		t.Errorf("got %d branches, want 2", n)
	}
}

// If the changed rules have no effect so far, the rerun shares all of its events with the original
// branch.
func TestRerunWithIrrelevantRuleSharesAllEvents(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	s := startEmptyScenario(t, h)
	mustAct(t, s, 1, timeout, drain)
	if _, err := rerun(t, s, 1, map[string]bool{"persistsVote": false}); err != nil {
		t.Fatal(err)
	}
	if all := branchInfos(t, s); all[1].ForkPoint != all[0].Length || all[1].Length != all[0].Length || all[1].Name != "without “Persist the vote”" {
		t.Errorf("unexpected rerun branch: %+v", all[1])
	}
	mustAct(t, s, 2, sim.Action{Do: sim.Crash, Node: 2})
}

// A rerun has its own copy of the events that it shares with its parent, so they count again.
func TestRerunCountsCopiedEvents(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	p := startLongRun(t, h)
	before := p.session.totalEvents()
	done := must[api.DoneFrame](t)(p.ExecuteRequest(Rerun{Branch: 1, Rules: map[string]bool{"preVote": true}}))
	if added := p.session.totalEvents() - before; added != done.Length || p.session.branches[1].forkPoint == 0 {
		t.Errorf("a rerun with %d events, some of them shared, counts as %d", done.Length, added)
	}
}

func TestRerunBranchNameListsChangedRules(t *testing.T) {
	for want, change := range map[string]map[string]bool{
		"with “Hold a pre-vote before an election”":                   {"preVote": true},
		"without “Vote once per term”, with “Pipeline AppendEntries”": {"pipelining": true, "votesOncePerTerm": false},
		"without “Use a configuration as soon as it is appended”":     {"appliesConfigOnAppend": false},
		"with preVote, with checkQuorum":                              {"preVote": true, "checkQuorum": true},
		"with 4 rules changed":                                        {"preVote": true, "checkQuorum": true, "leaderStickiness": true, "fastBackup": true},
	} {
		original := sim.DefaultConfig()
		current, err := original.WithRules(change)
		if err != nil {
			t.Fatal(err)
		}
		if got := rerunBranchName(original.Rules, current.Rules); got != want {
			t.Errorf("name = %q, want %q", got, want)
		}
	}
	var none raft.Rules
	if got := rerunBranchName(none, sim.DefaultConfig().Rules); len(got) > link.MaxBranchName {
		t.Errorf("name %q is too long", got)
	}
}
