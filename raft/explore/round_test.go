package explore

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// oneByOne returns the ways to all states but the first as the textbook finds them: from one state after the other, by one move after the
// other. Nothing is remembered from one state to the next but which were visited.
func oneByOne(s *search, first packed, most int) (all []way) {
	visited := map[sum]bool{s.expander().sumOf(first): true}
	for at, queue := 0, []packed{first}; at < len(queue) && len(all) < most; at++ {
		x := s.expander()
		x.read(queue[at])
		x.expand()
		x.learn()
		for i, is := range x.successors() {
			if known := x.sumOf(is); !visited[known] {
				visited[known] = true
				queue, all = append(queue, is), append(all, way{ref(at), x.out.successors[i].move})
			}
		}
	}
	return all
}

// Rounds, workers and all that they remember change nothing: states are come to in the order of the moves, each by its first way.
func TestStatesAreVisitedInTheOrderOfTheMoves(t *testing.T) {
	for name, q := range map[string]Question{
		"requests":     {Moves: Moves{Timeouts: 2, Commands: []string{"set x 1"}}},
		"faults":       {Moves: Moves{Timeouts: 2, Crashes: 1, Drops: 1, Duplicates: 1}, InOrder: true},
		"five servers": {From: ledByOne(t, 5), Moves: Moves{Commands: []string{"set x 1", "set x 2"}}},
	} {
		if q.From == nil {
			q.From = from(t, nil)
		}
		q.Goals, q.Bounds, q.Workers = Break(check.Invariants[:]...), Bounds{Terms: 2, States: 8000}, 3
		s, err := begin(q)
		if err != nil {
			t.Fatal(err)
		}
		want := oneByOne(s, s.frontier[0], 7000)
		if got := s.all(t.Context(), q).States; got <= len(want) || len(want) < 1000 {
			t.Fatalf("%s: %d states, and %d one by one", name, got, len(want)+1)
		}
		for i := range want {
			if got := s.ways.to(ref(i + 1)); got != want[i] {
				t.Fatalf("%s: state %d is come to by %+v, not by %+v", name, i+1, got, want[i])
			}
		}
	}
}

// ledByOne returns a run of so many servers in which N-1 has just been elected.
func ledByOne(t *testing.T, servers int) *sim.Run {
	run := from(t, func(c *sim.Config) { c.Nodes = servers })
	leads := Goal{Name: "N-1 leads", Holds: func(s *trace.State) bool { return s.Nodes[1].Role == raft.Leader }}
	for _, a := range answerTo(t, Question{From: run, Goals: []Goal{leads}, Moves: Moves{Timeouts: 1}}).Found[0].Actions {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	return run
}
