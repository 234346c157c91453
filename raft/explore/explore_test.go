package explore

import (
	"context"
	"testing"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// from returns a run that has just begun.
func from(t testing.TB, change func(*sim.Config)) *sim.Run {
	t.Helper()
	config := sim.DefaultConfig()
	if change != nil {
		change(&config)
	}
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// without switches a rule the other way round.
func without(t testing.TB, name string) func(*sim.Config) {
	return func(c *sim.Config) {
		rule, err := raft.RuleNamed(name)
		if err != nil {
			t.Fatal(err)
		}
		rule.Set(&c.Rules, !rule.On(c.Rules))
	}
}

func answerTo(t testing.TB, q Question) Answer {
	t.Helper()
	answer, err := Search(context.Background(), q)
	if err != nil {
		t.Fatal(err)
	}
	return answer
}

// With all rules on there is nothing to find, and that is the answer.
func TestNothingIsFoundWhereNothingIs(t *testing.T) {
	answer := answerTo(t, Question{From: from(t, nil), Goals: Break(check.Invariants[:]...), Moves: Moves{Timeouts: 2, Commands: []string{"set x 1"}}, Bounds: Bounds{Terms: 1}})
	if len(answer.Found) > 0 || answer.Ended != "" || answer.States < 100 {
		t.Errorf("%+v", answer)
	}
	t.Logf("%+v", answer)
}

// However many goroutines search, the answer is the same.
func TestAnswerDoesNotDependOnWorkers(t *testing.T) {
	var first Answer
	for _, workers := range []int{1, 2, 7} {
		answer := answerTo(t, Question{From: from(t, without(t, "persistsVote")), Goals: Break(check.ElectionSafety), Moves: Moves{Timeouts: 2, Crashes: 1}, Bounds: Bounds{Terms: 1}, Workers: workers})
		if workers == 1 {
			first = answer
		}
		if len(answer.Found) != 1 || answer.States != first.States || answer.Moves != first.Moves || !sameActions(answer.Found[0].Actions, first.Found[0].Actions) {
			t.Errorf("%d workers: %+v\n1 worker: %+v", workers, answer, first)
		}
	}
}

func sameActions(a, b []sim.Action) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		if a[i].Do != b[i].Do || a[i].Node != b[i].Node || a[i].Message != b[i].Message || a[i].Command != b[i].Command {
			return false
		}
	}
	return true
}

// successors returns those that an expander has found.
func (x *expander) successors() (all []packed) {
	states := x.out.states
	for _, one := range x.out.successors {
		all, states = append(all, states[:one.length]), states[one.length:]
	}
	return all
}

// A search that lets servers change places has each state once that the plain search has under all the names
// that its servers can have.
func TestRenaming(t *testing.T) {
	q := Question{From: from(t, nil), Goals: Break(check.ElectionSafety), Moves: Moves{Timeouts: 2, Crashes: 1}, Bounds: Bounds{Terms: 1, Depth: 7}}
	s, err := begin(q)
	if err != nil {
		t.Fatal(err)
	}
	plain, orbits := map[sum]bool{}, map[sum]int{}
	level := []packed{s.frontier[0]}
	for depth := 0; len(level) > 0; depth++ {
		var next []packed
		for _, words := range level {
			x := s.expander()
			x.read(words)
			own := x.base[0]
			own.first += uint64(x.used) * 0x9e3779b97f4a7c15
			if plain[own] {
				continue
			}
			plain[own] = true
			forms := map[sum]bool{}
			for _, one := range x.base {
				forms[one] = true
			}
			orbits[least(x.base, x.nothing, x.used)] = len(forms)
			if depth == q.Bounds.Depth {
				continue
			}
			x.expand()
			next = append(next, x.successors()...)
		}
		level = next
	}
	all := 0
	for _, n := range orbits {
		all += n
	}
	reduced := answerTo(t, q)
	q.Without = Symmetry
	if whole := answerTo(t, q); all != len(plain) || reduced.States != len(orbits) || whole.States != len(plain) {
		t.Errorf("%d states, and %d under all names; there are %d and %d", reduced.States, whole.States, len(orbits), len(plain))
	} else {
		t.Logf("%d states, and %d under all names", reduced.States, whole.States)
	}
}

// Where several ways are as short as the first, they are told, too: no longer one, and none twice. What does not ask for them
// hears of the first alone.
func TestOtherWays(t *testing.T) {
	three := func(state *trace.State) bool { return state.Nodes[3].Role == raft.Leader }
	for name, goals := range map[string][]Goal{
		"a step":           Break(check.ElectionSafety),
		"one of the goals": Break(check.Invariants[:]...),
		"what is so":       {{Name: "N-3 leads", Holds: three}}, // with the vote of N-1, or of N-2
	} {
		q := Question{From: from(t, without(t, "votesOncePerTerm")), Goals: goals, Any: true, Moves: Moves{Timeouts: 2}, Bounds: Bounds{Terms: 1}}
		first := answerTo(t, q)
		q.Most = 9
		all := answerTo(t, q)
		if len(first.Found) != 1 || len(all.Found) < 2 || !sameActions(first.Found[0].Actions, all.Found[0].Actions) || all.Ended != "" {
			t.Errorf("%s: %d, then %d ways: %+v", name, len(first.Found), len(all.Found), all)
		}
		for i, f := range all.Found {
			if f.Moves != all.Found[0].Moves || i > 0 && sameActions(f.Actions, all.Found[i-1].Actions) {
				t.Errorf("%s: way %d has %d moves, the first %d: %+v", name, i+1, f.Moves, all.Found[0].Moves, f.Actions)
			}
		}
	}
}

// Whoever shares the processor with others can let them go first, and stop in the middle.
func TestPausesAreShort(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	pauses := 0
	q := Question{From: from(t, nil), Goals: Break(check.ElectionSafety), Moves: Moves{Timeouts: 3}, Bounds: Bounds{Terms: 3}, Workers: 1}
	q.Pause = func() {
		if pauses++; pauses == 20_000 {
			stop()
		}
	}
	answer, err := Search(ctx, q)
	if err != nil || answer.Ended != "time" || pauses > 20_100 {
		t.Errorf("%v, after %d pauses: %+v", err, pauses, answer)
	}
	if perPause := answer.Moves / pauses; perPause > 100 {
		t.Errorf("%d moves from one pause to the next", perPause)
	}
}
