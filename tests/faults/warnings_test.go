package faults

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/tests/testenv"
)

// intervene acts outside the protocol, by wiping a node's disk or editing its state.
func (g *generator) intervene() {
	id := g.node()
	if g.chance(25) {
		g.wipe(id)
		return
	}
	n := &g.state.Nodes[id]
	term, vote := n.CurrentTerm+raft.Term(g.IntN(3)), raft.NodeID(g.IntN(g.size()+1))
	edits := []raft.Edit{
		{Term: &term},
		{Term: new(n.CurrentTerm / 2)},
		{Vote: &vote},
		{TruncateFrom: raft.Index(1 + g.IntN(int(n.Log.LastIndex())+1))},
		{Term: &term, Append: []raft.EditedEntry{{Term: term}, {Term: term, Command: "set k0 9"}}},
		{Commit: n.Log.LastIndex()},
	}
	g.do(sim.Action{Do: sim.EditNode, Node: id, Edit: &edits[g.IntN(len(edits))]})
}

// wipe crashes the node id, erases its disk and restarts it.
func (g *generator) wipe(id raft.NodeID) {
	for _, verb := range []sim.Verb{sim.Crash, sim.Wipe, sim.Restart} {
		g.do(sim.Action{Do: verb, Node: id})
	}
}

// Whatever the rules are, no edit makes a node or the invariant checker panic, and the run's actions
// replay to the same events.
func TestEditedRunsReplay(t *testing.T) {
	for i := range max(1, scheduleCount(5000, 1000)/10) {
		seed := *firstSeed + uint64(i)
		replayCommand := fmt.Sprintf("go test ./tests/faults -run %s -seed %d -schedules 1", t.Name(), seed)
		if err := checkEditedRun(seed); err != nil {
			t.Fatalf("%v\nreplay it with: %s", err, replayCommand)
		}
	}
}

// checkEditedRun plays a random schedule with edits twice. It returns an error for a panic or a difference.
func checkEditedRun(seed uint64) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic: %v\n%s", r, debug.Stack())
		}
	}()
	run := playUnrestrictedSchedule(seed, (*generator).intervene)
	replay := newHarness(run.Config())
	for _, a := range run.Actions() {
		replay.do(a)
	}
	if !bytes.Equal(journalJSON(run, false), journalJSON(replay.run, false)) {
		return errors.New("the replay has different events")
	}
	return nil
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
				g.intervene()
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
