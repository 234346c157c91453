package explore

import (
	"slices"
	"testing"

	"raftplay/raft/check"
	"raftplay/raft/sim"
)

// A finding is told as what its moves come to, and each move as what it is needed for.
func TestTell(t *testing.T) {
	lawful, once, forgetful := from(t, nil), from(t, without(t, "votesOncePerTerm")), from(t, without(t, "persistsVote"))
	search := func(run *sim.Run, goals []Goal, moves Moves) Finding {
		return answerTo(t, Question{From: run, Goals: goals, Moves: moves, Bounds: Bounds{Terms: 2}}).Found[0]
	}
	twoLeaders := Break(check.ElectionSafety)
	for name, c := range map[string]struct {
		from    *sim.Run
		finding Finding
		phases  []Phase
		needs   map[int]string // by the number of the move
	}{
		"a client's command is removed": {lawful, search(lawful, happening(t, "a command is removed"), Moves{Timeouts: 2, Commands: []string{"set x 1"}}),
			[]Phase{{"N-1 is elected without N-3", 3}, {"N-1 takes a command", 2}, {"N-2 is elected without N-1's log", 3}, {"N-2's first entry replaces it", 1}},
			map[int]string{
				1: "Without it, there is no vote request from N-1 to N-2 (move 2).",
				3: "Without it, N-1 does not get entry 2/t1 (move 5).",
				5: "Without it, the others come to the same, but not to this: a command is removed.",
				9: "It is what was looked for: A client's command is removed from a log, whether it was committed or not.",
			}},
		"two votes in one term": {once, search(once, twoLeaders, Moves{Timeouts: 2}),
			[]Phase{{"N-1 is elected without N-3", 3}, {"N-3 is elected in the same term as N-1", 3}},
			map[int]string{6: "It breaks Election Safety: At most one leader can be elected in a given term."}},
		"a vote is forgotten": {forgetful, search(forgetful, twoLeaders, Moves{Timeouts: 2, Crashes: 1}),
			[]Phase{{"N-1 is elected without N-3", 3}, {"N-2 crashes and starts again", 2}, {"N-3 is elected in the same term as N-1", 3}},
			map[int]string{4: "Without it, N-2 does not vote for N-3 in term 1 (move 7)."}},
	} {
		told, err := Tell(c.from, c.finding)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if !slices.Equal(told.Phases, c.phases) {
			t.Errorf("%s: %+v", name, told.Phases)
		}
		moves := 0
		for _, p := range told.Phases {
			moves += p.Moves
		}
		if n := len(c.finding.Actions); moves != n || len(told.Needs) != n {
			t.Errorf("%s: %d moves, %d in phases, %d with a reason", name, n, moves, len(told.Needs))
		}
		for at, need := range c.needs {
			if told.Needs[at-1] != need {
				t.Errorf("%s: move %d: %s", name, at, told.Needs[at-1])
			}
		}
	}
}

// What is not possible from a moment cannot be told from there.
func TestTellWhatIsNotPossible(t *testing.T) {
	_, err := Tell(from(t, nil), Finding{Goal: Break(check.ElectionSafety)[0], Actions: []sim.Action{{Do: sim.Timeout, Node: 1}, {Do: sim.Restart, Node: 1}}})
	if err == nil || err.Error() != "move 2: N-1 is running already" {
		t.Error(err)
	}
}

// What was found in clusters of all kinds can be told: with servers that come and go, slow disks, time that passes.
func TestTellWhateverIsFound(t *testing.T) {
	for title, c := range map[string]struct {
		change func(*sim.Config)
		goal   string
		moves  Moves
		before []sim.Action
	}{
		"N-1 is asked to do this: join N-4":   {nil, "the servers change", Moves{Timeouts: 1, Commands: []string{"join N-4"}}, nil},
		"N-1 takes a snapshot":                {nil, "a snapshot is installed", Moves{Timeouts: 1, Snapshots: 1, Heartbeats: 1}, nil},
		"What N-1 has written is on its disk": {func(c *sim.Config) { c.Disk.Steps = true }, "a leader is elected", Moves{Timeouts: 1}, nil},
		"Time passes": {func(c *sim.Config) { c.Rules.LeaderStickiness = true }, "a leader is elected", Moves{Timeouts: 1, Waits: 1},
			[]sim.Action{{Do: sim.Timeout, Node: 1}, drain}},
	} {
		run := from(t, c.change)
		play(t, run, c.before...)
		answer := answerTo(t, Question{From: run, Goals: happening(t, c.goal), Moves: c.moves, Bounds: Bounds{Terms: 2, States: 1_000_000}})
		if len(answer.Found) == 0 {
			t.Errorf("%s: nothing is found: %+v", title, answer)
			continue
		}
		told, err := Tell(run, answer.Found[0])
		if err != nil || !slices.ContainsFunc(told.Phases, func(p Phase) bool { return p.Title == title }) {
			t.Errorf("%s: %+v, %v", title, told, err)
		}
	}
}
