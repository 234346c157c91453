package puzzle

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

func parseForOccurrence(t testing.TB, text string) Puzzle {
	t.Helper()
	p, err := Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// replayWitness checks that the run of a yes produces p by legitimate actions and without violations.
func replayWitness(t testing.TB, p Puzzle, o Occurrence) *sim.Run {
	t.Helper()
	witness, err := o.Run()
	if err != nil {
		t.Fatalf("%v: %v", p, err)
	}
	run, err := sim.NewRun(witness.Config)
	if err != nil {
		t.Fatal(err)
	}
	checkState := func(id raft.NodeID) {
		i, node := int(id-1), run.Cluster().Observe(id)
		log := simulatedLog(run, id)
		if !slices.Equal(log, p.Logs[i]) && !p.Unspecified.Has(id) || p.givenTerm(i) != 0 && node.CurrentTerm != p.givenTerm(i) ||
			p.givenCommit(i) != 0 && node.CommitIndex != p.givenCommit(i) || id == p.Leader && node.Role != raft.Leader {
			t.Fatalf("%v: %s ends as a %s in term %d with the log %v and commit index %d", p, id, node.Role, node.CurrentTerm, log, node.CommitIndex)
		}
	}
	var crashed raft.NodeSet
	for k, a := range witness.Actions {
		switch a.Do {
		case sim.Crash:
			if crashed = crashed.With(a.Node); k >= len(witness.Actions)-p.Crashed.Len() {
				checkState(a.Node)
			}
		case sim.Restart:
			crashed = crashed.Without(a.Node)
		case sim.Override:
			if a.Overrides != nil && a.Overrides.Rules != nil {
				t.Fatalf("%v: the run changes rules", p)
			}
		case sim.BeginSection, sim.Timeout, sim.StepDown, sim.Request, sim.Heartbeat, sim.Deliver, sim.Drop:
		default:
			t.Fatalf("%v: the run uses the action %q", p, a.Do)
		}
		if err := run.Apply(a); err != nil {
			t.Fatalf("%v: %v", p, err)
		}
	}
	if crashed != p.Crashed {
		t.Fatalf("%v: the crashed nodes are %s", p, crashed)
	}
	for _, id := range (raft.FirstNodes(len(p.Logs)) &^ crashed).IDs() {
		checkState(id)
	}
	if v := invariant.CheckJournal(run.Journal()).Violations(); len(v) > 0 {
		t.Fatalf("%v: the run has the violation %v", p, v[0])
	}
	return run
}

func TestEveryPresetCanOccur(t *testing.T) {
	for _, preset := range Presets {
		o := CanOccur(preset.Puzzle, nil)
		if o.Verdict != Yes {
			t.Fatalf("%s: %s: %s", preset.Name, o.Verdict, o.Reason)
		}
		run := replayWitness(t, preset.Puzzle, o)
		t.Logf("%s: %d actions: %s", preset.Name, run.ActionCount(), o.Reason)
	}
}

func TestWitnessHasOneSectionPerTerm(t *testing.T) {
	p := parseForOccurrence(t, "1,1,3 1,1 1 terms=3,3,5 crashed=2")
	var titles []string
	for _, a := range replayWitness(t, p, CanOccur(p, nil)).Actions() {
		if a.Do == sim.BeginSection {
			titles = append(titles, a.Title)
		}
	}
	want := []string{"Term 1: N-1 leads and appends entries 1–2", "Term 3: N-1 leads and appends entry 3", "Timeouts take N-3 to term 5", "Crash of N-2"}
	if !slices.Equal(titles, want) {
		t.Errorf("the sections are %q, want %q", titles, want)
	}
}

func TestOccurrenceGivesSpecificReasons(t *testing.T) {
	for _, c := range []struct {
		puzzle  string
		verdict Verdict
		reason  string
		cells   string
	}{
		{"- - -", Yes, "starts with empty logs", "[]"},
		{"1,2 1,2 1,3", Yes, "N-3 led term 3", "[]"},
		{"1 1,2 1,2 terms=1,2,2 leader=1", Yes, "N-1 still acts as the leader of term 1", "[]"},
		{"1 1,2 1 leader=1", Yes, "The logs have no entries from term 3", "[]"},
		{"3,3,4,8,8 3,3,4,4,4 1,1 2 3,3,4,8 1,1 6,6,6,6", Yes, "no entries from terms", "[]"}, // This history needs an entry that is later lost.
		{"2,2,8,8 2,2 2,2,8,8 2,2,8,8,8 2,2,8 2,2,8 terms=8,8,8,8,8,8 commits=1,1,1,3,3,1 leader=4", Yes, "N-4 led term 8", "[]"},
		{"1,3,2 1 1", No, "term 2 follows an entry of term 3", "[{N-1 2} {N-1 3}]"},
		{"1,3 2,3 -", No, "Log Matching", "[{N-1 1} {N-1 2} {N-2 1} {N-2 2}]"},
		{"1,1,2 1,2 1", No, "Term 2 had only one leader", "[{N-1 3} {N-2 2}]"},
		{"1,2 1 1 terms=1,_,_", No, "its current term is 1", "[{N-1 2}]"},
		{"1,2 1 1 terms=2,1,1", No, "N-2 and N-3 never reached that term", "[{N-1 2}]"},
		{"1 2 3", No, "No leader could have been elected in term 3", "[{N-3 1} {N-1 1} {N-2 1}]"},
		{"1,1 1,1 1,2 terms=2,2,2", No, "already existed on 2 different nodes", "[{N-3 2} {N-1 2} {N-2 2}]"},
		{"1,1 1,1 1,2", Yes, "no entries from term 3", "[]"},
		{"1 1,1 1 terms=1,1,1 leader=1", No, "that N-1 lacks", "[{N-2 2}]"},
		{"1 1,1 1,1 terms=2,2,2 leader=1", No, "No leader could have been elected in term 2", "[{N-1 1} {N-2 2} {N-3 2}]"},
		{"1 1 1 commits=2,_,_", No, "has no entry 2", "[]"},
		{"1,1 1 1 commits=2,_,_", No, "on only 1 of the 3 nodes", "[{N-1 2}]"},
		{"1 2 2 commits=1,1,_", No, "State Machine Safety", "[{N-1 1} {N-2 1}]"},
		{"1,2,4 1,2 1,2 1 1,3 commits=2,_,_,_,_", No, "The leader of term 3 was elected without the entry", "[{N-1 2} {N-5 2}]"},
		{"1,1 commits=1", No, "its own majority", "[{N-1 1}]"},
		{"1,1 1,1 1 terms=1,1,1 commits=1,2,_ leader=1", No, "the commit index of the leader N-1 is only 1", "[{N-2 2}]"},
		{"1,1,2 1,1,2 1,1,2 terms=2,2,2 commits=2,1,1 leader=1", Unknown, "AppendEntries", "[]"},
	} {
		p := parseForOccurrence(t, c.puzzle)
		o := CanOccur(p, nil)
		if o.Verdict != c.verdict || !strings.Contains(o.Reason, c.reason) || fmt.Sprint(o.Cells) != c.cells {
			t.Errorf("%s: got %s, %q and %v, want %s, %q and %s", c.puzzle, o.Verdict, o.Reason, o.Cells, c.verdict, c.reason, c.cells)
		}
		if o.Verdict == Yes {
			replayWitness(t, p, o)
		} else if _, err := o.Run(); err == nil {
			t.Errorf("%s: Run succeeds for the verdict %s", c.puzzle, o.Verdict)
		}
	}
}

// These puzzles meet every condition that can be checked directly.
func TestSearchExplainsWhichSettingIsImpossible(t *testing.T) {
	for text, want := range map[string]string{
		"1,2,2,6,6 1,2,2,6,6,6 1,2,2,2,3 1,4,8,8,8 1,1 1,1": "make those nodes reject it",
		"- 1 2 leader=1": "not with N-1 as the leader",
		"1,1 1,1 1,1 terms=1,1,2 commits=1,_,2 leader=1": "leaves N-1 with commit index 1 and N-3 with commit index 2",
	} {
		if o := CanOccur(parseForOccurrence(t, text), nil); o.Verdict != No || !strings.Contains(o.Reason, want) {
			t.Errorf("%s: got %s and %q, want a no with %q", text, o.Verdict, o.Reason, want)
		}
	}
}

func TestExhaustedWorkIsUnknownRatherThanNo(t *testing.T) {
	p := parseForOccurrence(t, "1,2,2,6,6 1,2,2,6,6,6 1,2,2,2,3 1,4,8,8,8 1,1 1,1")
	yields := 0
	o := decide(p, &workLimit{steps: maxSearchSteps - yieldInterval, yield: func() { yields++ }})
	if o.Verdict != Unknown || !strings.Contains(o.Reason, "limit") || yields == 0 {
		t.Errorf("got %s and %q after %d yields", o.Verdict, o.Reason, yields)
	}
}

func BenchmarkFigure7(b *testing.B) {
	p := Presets[slices.IndexFunc(Presets, func(p Preset) bool { return p.Name == "figure-7" })].Puzzle
	b.Run("occurrence", func(b *testing.B) {
		for b.Loop() {
			CanOccur(p, nil)
		}
	})
	b.Run("witness", func(b *testing.B) {
		o := CanOccur(p, nil)
		for b.Loop() {
			if _, err := o.Run(); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("answers", func(b *testing.B) {
		for b.Loop() {
			Solve(p, nil)
		}
	})
}

func TestOccurrenceEncodesAsJSON(t *testing.T) {
	got, err := json.Marshal(Occurrence{Verdict: No, Reason: "r", Cells: []Cell{{1, 3}}})
	if want := `{"verdict":"no","reason":"r","cells":[{"node":1,"index":3}]}`; err != nil || string(got) != want {
		t.Errorf("got %s and %v, want %s", got, err, want)
	}
}
