package session

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/scenarios"
	"raftplay/server/api"
)

// blind is a session in which N-3 misses an entry, and is elected all the same: voters do
// not look at its log. Its last action is a heartbeat of the leader that N-3 became.
func blind(t testing.TB, h *Hub) *Session {
	t.Helper()
	config, err := sim.DefaultConfig().Switch(map[string]bool{"voteComparesLogs": false})
	if err != nil {
		t.Fatal(err)
	}
	s, err := h.Start(nil, config)
	if err != nil {
		t.Fatal(err)
	}
	acts(t, s, 1, timeout, sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Until: &sim.Until{When: sim.Elected}},
		sim.Action{Do: sim.Isolate, Node: 3}, drain, sim.Action{Do: sim.Crash, Node: 1}, sim.Action{Do: sim.Rejoin, Node: 3},
		sim.Action{Do: sim.Timeout, Node: 3}, drain, sim.Action{Do: sim.Heartbeat, Node: 3})
	return s
}

// playAgain asks for a branch's actions under other rules.
func playAgain(t testing.TB, s *Session, id int, rules map[string]bool) (api.Done, error) {
	t.Helper()
	p := attach(t, s, s.Key, nil)
	defer p.Leave()
	return p.Do(PlayAgain{Branch: id, Rules: rules})
}

// The same actions under the missing rule are a branch beside the first, which parts from
// it where the voter looks, and ends at the action that is no longer possible.
func TestActionsArePlayedAgainUnderOtherRules(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := blind(t, h)
	done, err := playAgain(t, s, 1, map[string]bool{"voteComparesLogs": true})
	if err != nil || done.Branch != 2 {
		t.Fatalf("%+v, %v", done, err)
	}
	all := infos(t, s)
	main, fixed := all[0], all[1]
	if len(main.Violations) == 0 || main.Config != nil || main.Stopped != "" {
		t.Errorf("the first branch is %+v", main)
	}
	if fixed.Name != "with voteComparesLogs" || fixed.Parent != 1 || !fixed.Last || len(fixed.Violations) > 0 || !fixed.Config.Rules["voteComparesLogs"] {
		t.Errorf("the new branch is %+v", fixed)
	}
	if want := "Action 9, heartbeat: N-3, is not possible under these rules, and what followed is left out: N-3 is no leader: only a leader sends heartbeats."; fixed.Stopped != want {
		t.Errorf("it stopped: %q", fixed.Stopped)
	}
	was, now := eventsOf(t, s, 1)[fixed.At], eventsOf(t, s, 2)[0]
	if !strings.Contains(was, "vote-granted") || !strings.Contains(now, "vote-log") {
		t.Errorf("they part at event %d, where N-2 does not decide on its vote:\n%s\n%s", fixed.At+1, was, now)
	}
}

// What begins on such a branch has its rules, also where it begins at an event that the
// first branch has too. It is shared and exported with them.
func TestABranchKeepsItsRules(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := blind(t, h)
	if _, err := playAgain(t, s, 1, map[string]bool{"voteComparesLogs": true}); err != nil {
		t.Fatal(err)
	}
	forks(t, s, 2, infos(t, s)[1].At-4, ask)
	forks(t, s, 1, 5, ask)
	all := infos(t, s)
	if f := all[2]; f.Parent != 2 || f.Config == nil || !f.Config.Rules["voteComparesLogs"] || f.Stopped != "" {
		t.Errorf("a branch that began on it is %+v", f)
	}
	if f := all[3]; f.Parent != 1 || f.Config != nil {
		t.Errorf("a branch that began on the first is %+v", f)
	}
	shared, err := s.Link(nil, s.Key, 3, 0)
	if err != nil {
		t.Fatal(err)
	}
	played, err := shared.Play(h.Limits.Budget())
	if err != nil || played.Differs != nil || !played.Run.Config().Rules.VoteComparesLogs || played.Run.Journal().Len() != all[2].Length {
		t.Errorf("its link is another run: %+v, %v", played.Differs, err)
	}
	source, err := s.Scenario(nil, s.Key, 3)
	if err != nil {
		t.Fatal(err)
	}
	if written, err := scenarios.Parse("saved.yaml", source); err != nil || !written.Config.Rules.VoteComparesLogs {
		t.Errorf("its scenario has other rules: %v\n%s", err, source)
	}
	if doc, err := s.Document(nil, s.Key, 3); err != nil || !strings.Contains(string(api.Encode(doc.Config)), `"voteComparesLogs":true`) {
		t.Errorf("its export has other rules: %v", err)
	}
}

// A kept session has the branch again, as it was, whatever is later thought of what an
// action means under other rules.
func TestAKeptBranchKeepsItsRules(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := blind(t, h)
	if _, err := playAgain(t, s, 1, map[string]bool{"voteComparesLogs": true}); err != nil {
		t.Fatal(err)
	}
	acts(t, s, 2, sim.Action{Do: sim.Timeout, Node: 2}, drain)
	forks(t, s, 2, 5, ask)
	if _, err := playAgain(t, s, 3, map[string]bool{"preVote": true}); err != nil {
		t.Fatal(err)
	}
	was := string(api.Encode(infos(t, s)))
	events := [][]string{eventsOf(t, s, 1), eventsOf(t, s, 2), eventsOf(t, s, 3), eventsOf(t, s, 4)}
	s = reopen(t, h, s)
	if now := string(api.Encode(infos(t, s))); now != was {
		t.Errorf("the branches are\n%s, were\n%s", now, was)
	}
	for i := range events {
		if !slices.Equal(eventsOf(t, s, i+1), events[i]) {
			t.Errorf("branch %d has other events", i+1)
		}
	}
}

// Under an engine that plays it otherwise the branch says so, and goes on all the same.
func TestAKeptBranchWithRulesUnderAnotherEngine(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout, drain)
	if _, err := playAgain(t, s, 1, map[string]bool{"preVote": true}); err != nil {
		t.Fatal(err)
	}
	acts(t, s, 2, ask)
	simtest.Mend(t)
	s = reopen(t, h, s)
	all := infos(t, s)
	again := all[slices.IndexFunc(all, func(b api.BranchInfo) bool { return b.Name == "with preVote" })]
	if again.Differs == nil || again.Differs.Event == 0 || again.Config == nil || !again.Config.Rules["preVote"] {
		t.Errorf("it is %+v", again)
	}
	acts(t, s, again.ID, timers)
	was := seen(t, s)
	if s = reopen(t, h, s); !slices.Equal(seen(t, s), was) {
		t.Errorf("it is not as it was: %+v", infos(t, s))
	}
}

// A branch that was the same up to a later change goes on as a new one, whether it has
// rules of its own or not. Taken up by the first engine again, later changes find the
// branches that they were made to.
func TestKeptBranchesThatDifferLater(t *testing.T) {
	crash := sim.Action{Do: sim.Crash, Node: 3}
	for name, begins := range map[string]func(s *Session, id int){
		"with rules": func(s *Session, id int) {
			if _, err := playAgain(t, s, 1, map[string]bool{"persistsVote": false, "persistsTerm": id == 2}); err != nil {
				t.Fatal(err)
			}
			acts(t, s, id, crash)
		},
		"without": func(s *Session, _ int) { forks(t, s, 1, 5, crash) },
	} {
		h := newHub(nil)
		s := begin(t, h)
		acts(t, s, 1, timeout)
		begins(s, 2)
		begins(s, 3)
		before := lengths(t, s)[1]
		acts(t, s, 2, drain)
		t.Run(name+", mended", func(t *testing.T) {
			simtest.Mend(t)
			s = reopen(t, h, s)
			all := infos(t, s)
			if len(all) != 4 || all[1].Differs != nil || all[1].Length != before || all[3].Parent != 2 || all[3].At != before || all[3].Differs == nil {
				t.Fatalf("it is %+v", all)
			}
			acts(t, s, 4, sim.Action{Do: sim.Crash, Node: 2})
			s.end(api.Ending{Code: api.CloseEnded, Why: "put away"})
			<-s.over
		})
		s, err := h.Session("", s.ID)
		if err != nil {
			t.Fatal(err)
		}
		all := infos(t, s)
		crashed := eventsOf(t, s, 2)
		if len(all) != 3 || all[2].Length != before || !strings.Contains(crashed[len(crashed)-1], "crash") {
			t.Errorf("%s: taken up by the first engine, it is %+v", name, all)
		}
		h.Close()
	}
}

// A branch of the largest cluster was in the limits once, and is taken up again.
func TestKeptBranchesOfManyNodes(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Nodes = raft.MaxNodes })
	defer h.Close()
	config := sim.DefaultConfig()
	config.Nodes = raft.MaxNodes
	s, err := h.Start(nil, config)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := playAgain(t, s, 1, map[string]bool{"preVote": true}); err != nil {
		t.Fatal(err)
	}
	if s = reopen(t, h, s); len(infos(t, s)) != 2 {
		t.Errorf("it is %+v", infos(t, s))
	}
}

// What is not possible says why, and begins no branch.
func TestWhatCannotBePlayedAgain(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Branches = 2 })
	defer h.Close()
	s := blind(t, h)
	for _, c := range []struct {
		branch int
		rules  map[string]bool
		says   string
	}{
		{1, nil, `branch "main" has these rules already`},
		{1, map[string]bool{"voteComparesLogs": false}, "has these rules already"},
		{1, map[string]bool{"votesTwice": true}, "votesTwice"},
		{2, map[string]bool{"preVote": true}, "there is no branch 2"},
	} {
		if _, err := playAgain(t, s, c.branch, c.rules); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%v: %v, want %q", c.rules, err, c.says)
		}
	}
	if _, err := playAgain(t, s, 1, map[string]bool{"preVote": true}); err != nil {
		t.Fatal(err)
	}
	if _, err := playAgain(t, s, 1, map[string]bool{"fastBackup": true}); api.CodeOf(err) != api.Limit {
		t.Errorf("a third branch of two: %v", err)
	}
	if n := len(infos(t, s)); n != 2 {
		t.Errorf("there are %d branches", n)
	}
}

// Rules that play no part leave a branch that is the same up to now, and goes on under them.
func TestRulesThatPlayNoPart(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout, drain)
	if _, err := playAgain(t, s, 1, map[string]bool{"persistsVote": false}); err != nil {
		t.Fatal(err)
	}
	if all := infos(t, s); all[1].At != all[0].Length || all[1].Length != all[0].Length || all[1].Name != "without persistsVote" {
		t.Errorf("the new branch is %+v", all[1])
	}
	acts(t, s, 2, sim.Action{Do: sim.Crash, Node: 2})
}

// The events that a branch played again shares with its parent are in memory twice, and
// count twice for the server.
func TestWhatIsPlayedAgainCounts(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout, drain)
	alone := s.memory
	if _, err := playAgain(t, s, 1, map[string]bool{"persistsVote": false}); err != nil {
		t.Fatal(err)
	}
	again := s.branches[1]
	if all, _ := h.memory.Used(""); all != s.memory || all != alone+again.memory()+int64(again.from)*eventOwnBytes || again.from == 0 {
		t.Errorf("%d bytes count, %d before", all, alone)
	}
}

// The name of a branch tells what it is about.
func TestNamesOfOtherRules(t *testing.T) {
	for want, change := range map[string]map[string]bool{
		"with preVote":                           {"preVote": true},
		"without votesOncePerTerm, with preVote": {"preVote": true, "votesOncePerTerm": false},
		"with 4 other rules":                     {"preVote": true, "checkQuorum": true, "leaderStickiness": true, "fastBackup": true},
	} {
		was := sim.DefaultConfig()
		now, err := was.Switch(change)
		if err != nil {
			t.Fatal(err)
		}
		if got := nameOf(was.Rules, now.Rules); got != want {
			t.Errorf("the name is %q, want %q", got, want)
		}
	}
	var none raft.Rules
	if got := nameOf(none, sim.DefaultConfig().Rules); len(got) > maxName {
		t.Errorf("the name is too long: %q", got)
	}
}
