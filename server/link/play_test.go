package link

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
)

func journalJSON(run *sim.Run) []byte {
	var b []byte
	for seq := range run.Journal().Len() {
		b = append(run.Journal().Event(seq+1).AppendJSON(b), '\n')
	}
	return b
}

// A link reproduces the journal byte for byte, even for a branch that was forked in the middle of a
// delivery policy.
func TestPlayReproducesTheJournal(t *testing.T) {
	for seed := range uint64(20) {
		run := randomRun(t, 3+int(seed%3), 150, seed)
		if err := run.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Random, Count: 30}); err != nil && err != sim.ErrNothingToDo {
			t.Fatal(err)
		}
		fork, err := run.Fork(run.Journal().Len() - int(seed))
		if err != nil {
			t.Fatal(err)
		}
		for _, run := range []*sim.Run{run, fork} {
			r, err := Unpack(mustPack(t, FromRun(run, 7)))
			if err != nil {
				t.Fatal(err)
			}
			again, err := r.Play(budget.DefaultLimits())
			if err != nil || again.Cursor != 7 || again.Divergence != nil || !bytes.Equal(journalJSON(run), journalJSON(again.Run)) {
				t.Fatalf("seed %d: the replay differs: error %v, cursor %d, divergence %+v", seed, err, again.Cursor, again.Divergence)
			}
		}
	}
}

// When Play fails, it explains why and returns no partial run.
func TestPlayRejectsInvalidOrOversizedRuns(t *testing.T) {
	good := FromRun(randomRun(t, 3, 40, 1), 5)
	nine, fast := 9, 500
	for _, c := range []struct {
		name, want string
		change     func(*Run)
	}{
		{"a rule with a long name", strings.Repeat("m", 200), func(r *Run) { r.Config.Rules = map[string]bool{strings.Repeat("m", 1000): true} }},
		{"no such rule", "configuration is invalid: unknown rule", func(r *Run) { r.Config.Rules = map[string]bool{"magic": true} }},
		{"no such rule, from another behavior version",
			"created with behavior version 99, but this program has behavior version 1.0: open it with the raftplay that created it",
			func(r *Run) { r.BehaviorVersion, r.Config.Rules = "99", map[string]bool{"magic": true} }},
		{"too many nodes", "nodes is 9, but the limit is 7", func(r *Run) { r.Config.Nodes = &nine }},
		{"too many entries", "maxEntries is 500, but the limit is 64", func(r *Run) { r.Config.MaxEntries = &fast }},
		{"too many actions", "a link may have at most 50000", func(r *Run) { r.Actions = make([]sim.Action, MaxActions+1) }},
		{"a policy that never ends", "the run is too long: action 1 of 1 exceeds the limit of 1000 events", func(r *Run) {
			r.Config.Timers = &sim.TimerSettings{Mode: "running"}
			r.Actions = []sim.Action{{Do: sim.RunPolicy, Policy: sim.Timed, Count: 1 << 40}}
		}},
		{"too many events", "exceeds the limit of 1000 events", func(r *Run) {
			r.Actions = nil
			for range 1000 {
				r.Actions = append(r.Actions, sim.Action{Do: sim.Campaign, Node: 1})
			}
			r.Actions = append(r.Actions, sim.Action{Do: sim.Request, Node: 1, Command: "get x"})
		}},
	} {
		r := good
		c.change(&r)
		p, err := r.Play(budget.Limits{Nodes: 7, Entries: 64, Events: 1000})
		if err == nil || p.Run != nil || !strings.Contains(err.Error(), c.want) || len(err.Error()) > 600 {
			t.Errorf("%s: %v; want %s", c.name, err, c.want)
		}
	}
}

// A run that replays differently still opens, and the outcome says where and why it diverges.
func TestPlayReportsDivergences(t *testing.T) {
	run := randomRun(t, 3, 40, 1)
	good := FromRun(run, 5)
	length := run.Journal().Len()
	after := func(actions int) int { // This returns the number of events that the first actions produced.
		for seq := range length {
			if run.Journal().Event(seq+1).Action > actions {
				return seq
			}
		}
		return length
	}
	altered := "which is the current version, so either the recording is corrupted or Raftplay has a bug"
	for _, c := range []struct {
		name   string
		want   sim.Divergence // The Text of want is a substring of the expected text.
		cursor int
		change func(*Run)
	}{
		{"nothing", sim.Divergence{}, 5, func(*Run) {}},
		{"another behavior version with the same result", sim.Divergence{}, 5, func(r *Run) { r.BehaviorVersion = "0" }},
		{"a cursor beyond the end", sim.Divergence{}, length, func(r *Run) { r.Cursor = 100_000 }},
		{"a missing action", sim.Divergence{Event: after(39) + 1, Text: altered}, 5, func(r *Run) { r.Actions = r.Actions[:39] }},
		{"an extra action", sim.Divergence{
			Event: length + 1,
			Text:  fmt.Sprintf("starting at event %d. The run was created with behavior version 1.0, ", length+1),
		}, 5,
			func(r *Run) { r.Actions = append(r.Actions[:40:40], sim.Action{Do: sim.Campaign, Node: 1}) }},
		{"an extra action from another behavior version",
			sim.Divergence{Event: length + 1, Text: "behavior version 0, which this program does not support; the current version is 1.0"}, 5,
			func(r *Run) {
				r.BehaviorVersion, r.Actions = "0", append(r.Actions[:40:40], sim.Action{Do: sim.Campaign, Node: 1})
			}},
		{"a behavior version with a long name", sim.Divergence{Event: 1, Text: "version 99999999999999999999, which"}, 5,
			func(r *Run) {
				r.BehaviorVersion, r.Digest = strings.Repeat("9", 1000), &trace.Digest{Events: 3, Sum: []byte("12345678"), Checks: []byte("abc")}
			}},
		{"an impossible action at the end", sim.Divergence{
			Event:  length + 1,
			Action: 41,
			Text:   "Action 41 (deliver) cannot be replayed, so the rest of the run is omitted: there is no message m999",
		}, length,
			func(r *Run) {
				r.Cursor, r.Actions = length+7, append(r.Actions[:40:40], sim.Action{Do: sim.Deliver, Message: 999})
			}},
		{"an impossible action in the middle", sim.Divergence{Event: after(20) + 1, Action: 21, Text: altered}, 5,
			func(r *Run) {
				r.Actions = slices.Concat(r.Actions[:20], []sim.Action{{Do: sim.Deliver, Message: 999}}, r.Actions[20:])
			}},
		{"an unknown action first", sim.Divergence{Event: 4, Action: 1, Text: `unknown action "fly"`}, 3,
			func(r *Run) { r.Actions = []sim.Action{{Do: "fly"}} }},
		{"an action with a long name", sim.Divergence{Event: 4, Action: 1, Text: strings.Repeat("m", 40) + ") cannot"}, 3,
			func(r *Run) { r.Actions = []sim.Action{{Do: sim.Verb(strings.Repeat("m", 1000))}} }},
	} {
		r := good
		c.change(&r)
		p, err := r.Play(budget.DefaultLimits())
		if err != nil || p.Cursor != c.cursor {
			t.Errorf("%s: %v, at %d", c.name, err, p.Cursor)
			continue
		}
		got := p.Divergence
		if got == nil {
			got = &sim.Divergence{}
		}
		if got.Event != c.want.Event || got.Action != c.want.Action || !strings.Contains(got.Text, c.want.Text) || len(got.Text) > 700 ||
			(got.Text != "") != (c.want.Text != "") || got.Action > 0 && strings.Contains(got.Text, "The replay differs") ||
			p.Divergence != nil && got.Version != r.BehaviorVersion {
			t.Errorf("%s: %+v, want %+v", c.name, got, c.want)
		}
	}
}

// New rules and defaults do not affect a link from an older behavior version. A bug fix does, and
// the outcome reports where.
func TestLinksFromOlderBehaviorVersionsReplay(t *testing.T) {
	run := randomRun(t, 3, 40, 1)
	elected := 0
	for seq := 1; elected == 0; seq++ {
		if v, changed := run.Journal().Event(seq).Value(trace.Role); changed && v == uint64(raft.Leader) {
			elected = seq
		}
	}
	payload := mustPack(t, FromRun(run, 5))
	play := func(t *testing.T, payload string) Outcome {
		r, err := Unpack(payload)
		if err != nil {
			t.Fatal(err)
		}
		p, err := r.Play(budget.DefaultLimits())
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	t.Run("new defaults", func(t *testing.T) {
		was := play(t, payload)
		simtest.AddVersion(t)
		if p := play(t, payload); p.Divergence != nil || !bytes.Equal(journalJSON(p.Run), journalJSON(was.Run)) || p.Run.Config() != was.Run.Config() {
			t.Errorf("a link from an older behavior version replays differently: %+v", p.Divergence)
		}
		again := FromRun(play(t, payload).Run, 5)
		p := play(t, mustPack(t, again))
		if again.BehaviorVersion != simtest.NextVersion || p.Divergence != nil || !bytes.Equal(journalJSON(p.Run), journalJSON(was.Run)) {
			t.Errorf("the run replays differently after being shared again with behavior version %s: %+v", again.BehaviorVersion, p.Divergence)
		}
	})
	t.Run("bug fix", func(t *testing.T) {
		simtest.AddVersionWithFix(t)
		p := play(t, payload)
		if p.Divergence == nil || p.Divergence.Event != elected || p.Divergence.Last != elected || p.Divergence.Version != "1.0" ||
			!strings.Contains(p.Divergence.Text,
				fmt.Sprintf("starting at event %d. The run was created with behavior version 1.0; the current version is next. Changes since then: %s",
					elected, simtest.FixText)) {
			t.Errorf("want a divergence at event %d, where N-1 becomes leader, got %+v", elected, p.Divergence)
		}
	})
}

// Pending messages count against the event limit, which bounds the work that a hostile link can
// cause with few events.
func TestPendingMessagesCountAgainstTheEventLimit(t *testing.T) {
	nodes, heartbeat, slow := 9, int64(1), [2]int64{60_000, 60_000}
	for name, r := range map[string]Run{
		"by timers": {Config: sim.Settings{
			Nodes:   &nodes,
			Timers:  &sim.TimerSettings{Mode: "running", HeartbeatInterval: &heartbeat, ElectionTimeout: &[2]int64{1, 1}},
			Network: &sim.NetworkSettings{Latency: &slow},
		},
			Actions: []sim.Action{{Do: sim.RunPolicy, Policy: sim.Timed, Count: 1 << 40}}},
		"by manual actions": {Config: sim.Settings{Nodes: &nodes}, Actions: append(slices.Repeat([]sim.Action{{Do: sim.Campaign, Node: 1}}, MaxActions-1),
			sim.Action{Do: sim.RunPolicy, Policy: sim.Random})},
	} {
		p, err := r.Play(budget.Limits{Nodes: 9, Entries: 64, Events: 20_000})
		if err == nil || p.Run != nil || !strings.Contains(err.Error(), "exceeds the limit of 20000 events") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestEveryBuiltInScenarioCanBeShared(t *testing.T) {
	for _, name := range scenarios.List() {
		s, err := lang.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		player, err := s.Play()
		if err != nil {
			t.Fatal(err)
		}
		r := FromRun(player.Run(), 3)
		r.Scenario = name
		opened, err := Unpack(mustPack(t, r))
		if err != nil {
			t.Fatal(err)
		}
		if p, err := opened.Play(budget.DefaultLimits()); err != nil || p.Divergence != nil {
			t.Errorf("%s: %v, %+v", name, err, p.Divergence)
		}
		if scenario, err := opened.LoadScenario(); err != nil || scenario == nil || scenario.Title != s.Title {
			t.Errorf("%s: %v, %+v", name, err, scenario)
		}
	}
}

// A run can have no scenario, name a built-in scenario, or carry its own source.
func TestLoadScenarioUsesNameOrSource(t *testing.T) {
	for _, r := range []Run{{}, {Scenario: "withdrawn"}} {
		if scenario, err := r.LoadScenario(); scenario != nil || err != nil {
			t.Errorf("%+v: got scenario %+v and error %v, want neither", r, scenario, err)
		}
	}
	if scenario, err := (Run{Source: "title: T\nsteps:\n  - campaign: N-1\n"}).LoadScenario(); err != nil || scenario.Title != "T" {
		t.Errorf("%v, %+v", err, scenario)
	}
	if _, err := (Run{Source: "title: ["}).LoadScenario(); err == nil {
		t.Error("LoadScenario accepted invalid YAML")
	}
}
