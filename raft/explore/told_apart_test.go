package explore

import (
	"fmt"
	"slices"
	"testing"

	"raftplay/raft/check"
	"raftplay/raft/sim"
)

// exactly returns how many states a search reaches, told apart by all that they are: without sums.
func exactly(t *testing.T, q Question) int {
	t.Helper()
	s, err := begin(q)
	if err != nil {
		t.Fatal(err)
	}
	known := map[string]bool{}
	for level := []packed{s.frontier[0]}; len(level) > 0; {
		var next []packed
		for _, words := range level {
			x := s.expander()
			x.read(words)
			if !q.InOrder { // then it makes no difference which letter was sent first
				slices.SortFunc(x.under, func(a, b *letter) int { return int(a.number) - int(b.number) })
			}
			slices.SortStableFunc(x.under, func(a, b *letter) int {
				return int(a.msg.From)<<8 + int(a.msg.To) - int(b.msg.From)<<8 - int(b.msg.To)
			})
			all := fmt.Sprint(x.state.used, x.state.past, x.state.servers)
			for _, l := range x.under {
				all += fmt.Sprint(" ", l.number)
			}
			if known[all] {
				continue
			}
			known[all] = true
			x.read(words)
			x.expand()
			next = append(next, x.successors()...)
		}
		level = next
	}
	return len(known)
}

// The sums by which states are known tell as many apart as there are.
func TestStatesAreToldApart(t *testing.T) {
	for name, q := range map[string]Question{
		"any order": {Moves: Moves{Timeouts: 2, Duplicates: 1}, Bounds: Bounds{Terms: 2}},
		"in order":  {Moves: Moves{Timeouts: 2, Duplicates: 1, Heartbeats: 1}, Bounds: Bounds{Terms: 2}, InOrder: true},
		"requests":  {Moves: Moves{Timeouts: 1, Commands: []string{"add x 1", "get x"}}, Bounds: Bounds{Terms: 2}},
	} {
		q.From, q.Goals, q.Without = from(t, func(c *sim.Config) { c.Nodes = 2 }), Break(check.Invariants[:]...), Symmetry
		if all, got := exactly(t, q), answerTo(t, q).States; got != all {
			t.Errorf("%s: %d states, not %d", name, got, all)
		} else {
			t.Log(name, got)
		}
	}
}
