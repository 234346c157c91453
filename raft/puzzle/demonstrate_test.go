package puzzle

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// playDemonstration replays a demonstration in a new simulator.
func playDemonstration(p Puzzle, d Demonstration) (played *sim.Run, start int, err error) {
	shown, err := Demonstrate(p, d, nil)
	if err != nil {
		return nil, 0, err
	}
	if played, err = sim.NewRun(shown.Config); err != nil {
		return nil, 0, err
	}
	for _, a := range shown.Actions {
		if err := played.Apply(a); err != nil {
			return nil, 0, err
		}
	}
	opening, err := played.Fork(shown.Start)
	if err != nil {
		return nil, 0, err
	}
	for i, log := range p.Logs {
		if got := simulatedLog(opening, raft.NodeID(i+1)); !slices.Equal(got, log) {
			return nil, 0, fmt.Errorf("the run opens with the log %v on node %d", got, i+1)
		}
	}
	return played, shown.Start, nil
}

func simulatedLog(run *sim.Run, id raft.NodeID) (terms []raft.Term) {
	for _, e := range run.Cluster().Observe(id).Log.Entries {
		terms = append(terms, e.Term)
	}
	return terms
}

func TestWinnersWinInTheSimulatorWithTheStatedVotes(t *testing.T) {
	forRandomPuzzles(t, 1, 7, 6, func(p Puzzle) error {
		for _, c := range solveElection(p).Nodes {
			run, start, err := playDemonstration(p, Demonstration{Show: ShowWin, Node: c.Node})
			if (err == nil) != c.CanWin {
				return fmt.Errorf("%s: canWin is %t, but the demonstration returns the error %v", c.Node, c.CanWin, err)
			}
			if !c.CanWin {
				continue
			}
			voters := []int{int(c.Node)}
			for e := range run.Journal().Events(start) {
				for _, m := range e.NewMessages {
					if m.Type == raft.RequestVoteReply && m.OK {
						voters = append(voters, int(m.From))
					}
				}
			}
			slices.Sort(voters)
			if role := run.Cluster().Observe(c.Node).Role; role != raft.Leader || !slices.Equal(voters, c.Voters) {
				return fmt.Errorf("%s ends as %v with the votes %v, want leader with %v", c.Node, role, voters, c.Voters)
			}
		}
		return nil
	})
}

func TestEveryUnsafeEntryIsLostInTheSimulator(t *testing.T) {
	forRandomPuzzles(t, 1, MaxNodes, 8, func(p Puzzle) error {
		for i, safe := range solveSafety(p, nil).Safe {
			id, log := raft.NodeID(i+1), p.Logs[i]
			if _, err := Demonstrate(p, Demonstration{ShowLoss, id, raft.Index(safe)}, nil); err == nil {
				return fmt.Errorf("a run loses the safe entry %d of %s", safe, id)
			}
			if safe == len(log) || p.holders(log[:safe+1]).Next(raft.None) != id {
				continue
			}
			run, _, err := playDemonstration(p, Demonstration{ShowLoss, id, raft.Index(safe + 1)})
			if err != nil {
				return fmt.Errorf("entry %d of %s: %w", safe+1, id, err)
			}
			for _, other := range p.nodeIDs() {
				if sharedLength(simulatedLog(run, other), log) > safe {
					return fmt.Errorf("%s still has entry %d of %s", other, safe+1, id)
				}
			}
		}
		return nil
	})
}

func TestRepairRoundsEqualTheSimulatorsMessages(t *testing.T) {
	forRandomPuzzles(t, 1, 7, 6, func(p Puzzle) error {
		for _, leader := range p.winners().IDs() {
			repair := solveRepair(p, leader)
			if slices.ContainsFunc(repair.Followers, func(f FollowerRepair) bool { return len(f.Rounds) == 0 }) {
				continue
			}
			run, start, err := playDemonstration(p, Demonstration{Show: ShowRepair, Node: leader})
			if err != nil {
				return fmt.Errorf("leader %s: %w", leader, err)
			}
			var rounds [MaxNodes + 1][]Round
			for e := range run.Journal().Events(start) {
				if e.Kind != trace.Handle {
					continue
				}
				if m := run.Journal().Message(e.Message); m.Type == raft.AppendEntries {
					rounds[e.Node] = append(rounds[e.Node], Round{m.PrevLogIndex + 1, m.PrevLogIndex, m.PrevLogTerm, e.NewMessages[0].OK})
				}
			}
			for _, f := range repair.Followers {
				old, own := p.Logs[f.Node-1], p.Logs[leader-1]
				want := slices.Concat(old[:len(old)-f.Deleted], own[len(own)-f.Appended:])
				if got := simulatedLog(run, f.Node); !slices.Equal(rounds[f.Node], f.Rounds) || !slices.Equal(got, want) {
					return fmt.Errorf("%s repairs %s to %v in the rounds %v, want %v and %v", leader, f.Node, got, rounds[f.Node], want, f.Rounds)
				}
			}
		}
		return nil
	})
}

func TestLosingAnEntryIsAViolationOnlyIfItIsGivenAsCommitted(t *testing.T) {
	for text, want := range map[string]bool{
		"1,2 1,2 1,2 1 1,3":                   false,
		"1,2 1,2 1,2 1 1,3 commits=1,1,1,1,1": false,
		"1,2 1,2 1,2 1 1,3 commits=2,_,_,_,_": true,
		"1,2 1,2 1,2 1 1,3 commits=_,_,2,_,_": true,
		"1,2 1 1 commits=2,_,_":               true,
	} {
		run, _, err := playDemonstration(parseForTest(t, text), Demonstration{ShowLoss, 1, 2})
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		got := invariant.CheckJournal(run.Journal()).Violations()
		if want != (len(got) > 0) || want && got[0].Invariant != invariant.LeaderCompleteness {
			t.Errorf("%s: the violations are %v; want Leader Completeness: %t", text, got, want)
		}
	}
}

func TestImpossibleDemonstrationsGiveTheReason(t *testing.T) {
	for _, c := range []struct {
		text string
		d    Demonstration
		want string
	}{
		{"1 1 -", Demonstration{Show: ShowWin, Node: 3}, "only 1 of the 2 votes"},
		{"1 1 -", Demonstration{Show: ShowWin, Node: 4}, "no node 4"},
		{"1 1 -", Demonstration{ShowLoss, 1, 1}, "is safe"},
		{"1 1 -", Demonstration{ShowLoss, 1, 2}, "no entry 2"},
		{"1 1 -", Demonstration{Show: "magic"}, "must be win"},
		{"1 1 - crashed=1,2", Demonstration{Show: ShowRepair}, "no node can lead"},
		{"1 1 1 terms=1,2,2 leader=1", Demonstration{Show: ShowRepair}, "steps down"},
		{"2,1 1 1", Demonstration{Show: ShowWin, Node: 1}, "terms decrease"},
		{"2,1 1 1", Demonstration{Show: ShowOccurrence}, "no run to show"},
		{"1,3 2,3 -", Demonstration{ShowLoss, 1, 1}, "Log Matching"},
	} {
		if _, err := Demonstrate(parseForTest(t, c.text), c.d, nil); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s, %+v: the error is %v, want %q", c.text, c.d, err, c.want)
		}
	}
}

func TestInconsistentPuzzlesAreShownOrRefusedWithAReason(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	forRandomPuzzles(t, 1, 6, 5, func(p Puzzle) error {
		n := len(p.Logs)
		p.Terms, p.Commits, p.Leader = make([]raft.Term, n), make([]raft.Index, n), raft.NodeID(rng.IntN(n+1))
		for i, log := range p.Logs {
			p.Terms[i], p.Commits[i] = raft.Term(rng.IntN(2)*rng.IntN(9)), raft.Index(rng.IntN(len(log)+1))
			if rng.IntN(10) == 0 {
				p.Logs[i] = append(slices.Clip(log), raft.Term(1+rng.IntN(6)))
			}
		}
		a := Solve(p, nil)
		for _, id := range p.nodeIDs() {
			isOffered := map[DemonstrationKind]bool{
				ShowWin:    a.Election.CanShow && a.Election.Nodes[id-1].CanWin,
				ShowLoss:   a.Safety.CanShow && a.Safety.Safe[id-1] < len(p.Logs[id-1]),
				ShowRepair: solveRepair(p, id).CanShow,
			}
			for _, show := range []DemonstrationKind{ShowWin, ShowLoss, ShowRepair} {
				_, err := Demonstrate(p, Demonstration{show, id, raft.Index(len(p.Logs[id-1]))}, nil)
				if err != nil && scriptFailure.MatchString(err.Error()) {
					return fmt.Errorf("changed to %v, the %s of %s fails: %w", p, show, id, err)
				}
				if isOffered[show] != (err == nil) {
					return fmt.Errorf("changed to %v, the answers offer the %s of %s: %t, but the error is %v", p, show, id, isOffered[show], err)
				}
			}
		}
		return nil
	})
}

// scriptFailure matches the errors of a script that did not go as planned.
var scriptFailure = regexp.MustCompile(`^action |did not win|not in flight|cannot replicate`)
