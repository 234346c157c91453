package modelcheck

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

func TestLosingAnEntryThatIsGivenAsCommittedIsAViolation(t *testing.T) {
	for name, c := range map[string]struct {
		logs  [3][]raft.Term
		terms [3]raft.Term
		want  bool
	}{
		"on a minority":             {[3][]raft.Term{{1, 2}, {1}, {1}}, [3]raft.Term{2, 2, 2}, true},
		"in the node's own term":    {[3][]raft.Term{{1, 2}, {1}, {1}}, [3]raft.Term{3, 2, 2}, true},
		"with a rival, as Figure 8": {[3][]raft.Term{{1, 2}, {1, 2}, {1, 3}}, [3]raft.Term{4, 4, 4}, true},
		"safe":                      {[3][]raft.Term{{1, 2}, {1, 2}, {1}}, [3]raft.Term{2, 2, 2}, false},
	} {
		t.Run(name, func(t *testing.T) {
			run := newRun(t, func(*sim.Config) {})
			for i, log := range c.logs {
				edit := raft.Edit{Term: &c.terms[i]}
				for _, term := range log {
					edit.Append = append(edit.Append, raft.EditedEntry{Term: term})
				}
				if i == 0 {
					edit.Commit = 2
				}
				if err := run.Apply(sim.Action{Do: sim.EditNode, Node: raft.NodeID(i + 1), Edit: &edit}); err != nil {
					t.Fatal(err)
				}
			}
			result, err := Search(t.Context(), Options{Start: run, Budget: Budget{Timeouts: 1}, Goals: ViolationGoals(invariant.LeaderCompleteness)})
			if err != nil {
				t.Fatal(err)
			}
			if found := len(result.Counterexamples) > 0; found != c.want {
				t.Fatalf("the search found a violation: %t, want %t", found, c.want)
			}
			for _, found := range result.Counterexamples {
				for _, a := range found.Actions {
					if err := run.Apply(a); err != nil {
						t.Fatal(err)
					}
				}
				if got := invariant.CheckJournal(run.Journal()).Violations(); len(got) == 0 || got[0].Invariant != invariant.LeaderCompleteness {
					t.Errorf("the counterexample has the violations %v in the simulator", got)
				}
			}
		})
	}
}
