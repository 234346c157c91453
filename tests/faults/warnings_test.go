package faults

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/tests/testenv"
)

// intervene returns steps that act outside the protocol, by wiping a node's disk or editing its
// state.
func (g *generator) intervene() []step {
	id := g.node()
	term, vote := raft.Term(g.IntN(6)), raft.NodeID(g.IntN(g.size()+1))
	edit := &raft.Edit{}
	switch g.IntN(4) {
	case 0:
		edit.Term = &term
	case 1:
		edit.Vote = &vote
	case 2:
		edit.TruncateFrom = raft.Index(1 + g.IntN(4))
	default:
		return []step{{Action: sim.Action{Do: sim.Crash, Node: id}}, {Action: sim.Action{Do: sim.Wipe, Node: id}}, {Action: sim.Action{Do: sim.Restart, Node: id}}}
	}
	return []step{{Action: sim.Action{Do: sim.EditNode, Node: id, Edit: edit}}}
}

// replayWithoutInterventions replays the schedule of run without its wipes and edits, and returns
// a checker that has seen the replay's events.
func replayWithoutInterventions(t *testing.T, run *sim.Run) *invariant.Checker {
	replay, err := sim.NewReplay(run.Config(), run.Actions(), run.Journal())
	if err != nil {
		t.Fatal(err)
	}
	checker := invariant.NewChecker(run.Journal().Nodes())
	for seq := 1; seq <= replay.Seq(); seq++ {
		checker.Check(run.Journal().Event(seq))
	}
	for replay.Seq() < run.Journal().Len() {
		checked := replay.Journal().Len()
		replay.Step(func(_ int, a *sim.Action) bool { return a.Do != sim.Wipe && a.Do != sim.EditNode })
		for e := range replay.Journal().Events(checked) {
			checker.Check(e)
		}
	}
	return checker
}

// Disk wipes and manual edits can cause checker warnings. Every warning must follow a wipe or an
// edit, and must disappear in a replay without them.
func TestOnlyInterventionsCauseWarnings(t *testing.T) {
	testenv.SkipIfShort(t)
	seen := map[invariant.Lemma]int{}
	for seed := range uint64(1000) {
		r := rand.New(rand.NewPCG(seed, 2))
		config := randomConfig(r)
		g := generator{Rand: r, harness: newHarness(config)}
		for range 80 {
			if g.chance(4) {
				for _, s := range g.intervene() {
					g.apply(s)
				}
			}
			g.apply(g.next())
		}
		if len(g.checker.Warnings()) == 0 {
			continue
		}
		events := slices.Collect(g.run.Journal().Events(0))
		for _, w := range g.checker.Warnings() {
			seen[w.Lemma]++
			if !slices.ContainsFunc(events[:w.Event], func(e *trace.Event) bool { return e.Kind == trace.Edit || e.Kind == trace.Wipe }) {
				t.Errorf("seed %d: no wipe or edit precedes the warning: %s", seed, w)
			}
		}
		for _, w := range replayWithoutInterventions(t, g.run).Warnings() {
			t.Errorf("seed %d: a replay without wipes and edits still warns: %s", seed, w)
		}
	}
	for _, lemma := range []invariant.Lemma{invariant.OneVote, invariant.ElectedByMajority, invariant.CommittedIsStored, invariant.MatchIsStored} {
		if seen[lemma] < 5 {
			t.Errorf("%s: only %d warnings, too few for a meaningful test", lemma, seen[lemma])
		}
	}
}
