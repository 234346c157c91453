package faults

import (
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/check"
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

// Disk wipes and manual edits can cause checker warnings. Every such warning must name an earlier
// wipe or edit as its cause.
func TestWarningsNameTheInterventionBeforeThem(t *testing.T) {
	testenv.SkipIfShort(t)
	seen := map[check.Lemma]int{}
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
		for _, w := range g.checker.Warnings() {
			seen[w.Lemma]++
			if w.Cause == 0 || w.Cause > w.Event {
				t.Errorf("seed %d: %s", seed, w)
				continue
			}
			if kind := g.run.Journal().Event(w.Cause).Kind; kind != w.CauseKind || kind != trace.Edit && kind != trace.Wipe {
				t.Errorf("seed %d: cause %d is a %s event, want a wipe or an edit: %s", seed, w.Cause, kind, w)
			}
		}
	}
	for _, lemma := range []check.Lemma{check.OneVote, check.ElectedByMajority, check.CommittedIsStored, check.MatchIsStored} {
		if seen[lemma] < 5 {
			t.Errorf("%s: only %d warnings, too few for a meaningful test", lemma, seen[lemma])
		}
	}
}
