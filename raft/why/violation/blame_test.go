package violation_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
	"raftplay/tests/randomrun"
	"raftplay/tests/testenv"
)

// In each run, correcting a later event would only make its node wait, after which the violation would still occur.
func TestPostponingAViolationDoesNotPreventIt(t *testing.T) {
	for file, want := range map[string]int{
		"vote-lost-in-crash":              8,
		"acknowledgment-lost-in-crash":    58,
		"acknowledged-twice-before-crash": 33,
		"applied-before-commit":           23,
	} {
		if e := explainRun(t, violation.RunOf(playFile(t, "testdata/"+file)))[0]; e.Cause.Event != want {
			t.Errorf("%s: want the cause at event %d:\n%s", file, want, format(e))
		}
	}
}

// In each run, another double vote would also have elected a second leader, had it arrived first.
func TestTwoLeadersAreBlamedOnAVoterThatBothCounted(t *testing.T) {
	const (
		race      = "timeout: N-2, timeout: N-3, "
		votes     = "deliver: {from: N-2, to: N-1}, deliver: {from: N-3, to: N-2}, deliver: {from: N-3, to: N-1}, "
		wins      = "deliver: {from: N-1, to: N-3}, deliver: {from: N-1, to: N-2}, drain"
		voteAgain = "N-1 votes for N-3 in term 1, although it already voted for N-2"
		// N-4 and N-1 both forget that they elected N-2, but N-3 wins with the votes of N-5 and N-1.
		forget = "deliver: {from: N-2, to: N-4}, deliver: {from: N-2, to: N-1}, " +
			"deliver: {from: N-4, to: N-2}, deliver: {from: N-1, to: N-2}, isolate: N-2, " +
			"crash: N-4, restart: N-4, crash: N-1, restart: N-1, timeout: N-3, "
		reelect = "deliver: {from: N-3, to: N-4}, deliver: {from: N-3, to: N-5}, deliver: {from: N-3, to: N-1}, " +
			"deliver: {from: N-5, to: N-3}, deliver: {from: N-1, to: N-3}, drain"
	)
	for _, c := range []struct{ settings, steps, want string }{
		{"rules: {votesOncePerTerm: false}", race + votes + wins, voteAgain},
		{"rules: {votesOncePerTerm: false}\ndisk: buffered",
			race + "flush: N-2, flush: N-3, " + votes + "flush: N-1, flush: N-1, " + wins, voteAgain},
		{"rules: {persistsVote: false}\nnodes: 5", "timeout: N-2, " + forget + reelect, "N-1 forgets its vote for N-2"},
		{"rules: {votesAfterFlush: false}\nnodes: 5\ndisk: buffered",
			"timeout: N-2, flush: N-2, " + forget + "flush: N-3, " + reelect,
			"N-1 votes for N-2 in term 1, although that vote is not yet on its disk"},
	} {
		s, err := lang.Parse("test.yaml", []byte("title: Two leaders\n"+c.settings+"\nsteps: ["+c.steps+"]"))
		if e := explainRun(t, violation.RunOf(play(t, s, err)))[0]; !strings.Contains(e.Cause.Text, c.want) {
			t.Errorf("%s: want the cause %q:\n%s", c.settings, c.want, format(e))
		}
	}
}

// The lesson's quiz blames N-1's commit, so the explanations must do so too.
func TestFigure8BlamesTheCommitOfTheOldEntry(t *testing.T) {
	s, err := lang.Load("commit-rule")
	for _, e := range explainRun(t, violation.RunOf(play(t, s, err))) {
		if e.Cause.Node != 1 {
			t.Error(format(e))
		}
	}
}

func TestCrashThatTheStoryDependsOnIsAKeyEvent(t *testing.T) {
	for _, file := range []string{"vote-lost-in-crash", "acknowledgment-lost-in-crash", "retry-after-crash"} {
		run := playFile(t, "testdata/"+file)
		e := explainRun(t, violation.RunOf(run))[0]
		if !slices.ContainsFunc(e.KeyEvents, func(s violation.Statement) bool { return run.Journal().Event(s.Event).Kind == trace.Crash }) {
			t.Errorf("%s: no key event is a crash:\n%s", file, format(e))
		}
	}
}

// crashingRun plays a timed run with slow disks and many crashes, in which nodes reply before they flush.
func crashingRun(t *testing.T, seed uint64) *sim.Run {
	rng := rand.New(rand.NewPCG(seed, 0))
	config := sim.DefaultConfig()
	config.Nodes, config.Seed, config.Timers.Running = []int{3, 3, 5}[rng.IntN(3)], seed, true
	config.Disk = sim.Disk{Buffered: true, LatencyMin: 1, LatencyMax: 100 + rng.Int64N(400)}
	config.Network = sim.Network{LatencyMin: 1, LatencyMax: 10 + rng.Int64N(40), Loss: 100, Reorder: true}
	config.Rules.VotesAfterFlush = seed%2 == 0
	config.Rules.AcksAfterFlush = !config.Rules.VotesAfterFlush
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	mix := randomrun.Mix{}.Verbs(12, sim.Restart).Verbs(4, sim.Crash).Verbs(4, sim.Timeout).Moves(2, randomrun.Request("add x 1").AtLeader())
	actions := randomrun.Generator{Rand: rng, Mix: mix}
	for range 250 {
		_ = run.Apply(actions.Next(run.Journal().Last())) // An impossible action has no effect.
		_ = run.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 200, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 1 + rng.Int64N(30)}})
	}
	return run
}

// isErasedByCrash reports whether a crash, up to event last, makes the node of event seq lose part of the term, vote and log
// that it had after that event. It reads only the journal's states.
func isErasedByCrash(j *trace.Journal, seq, last int) bool {
	id := j.Event(seq).Node
	written := j.StateAt(seq).Nodes[id]
	for crash := seq + 1; crash <= last; crash++ {
		if e := j.Event(crash); e.Node != id || e.Kind != trace.Crash {
			continue
		}
		kept := j.StateAt(crash).Nodes[id]
		losesVote := kept.CurrentTerm == written.CurrentTerm && kept.VotedFor == raft.None && written.VotedFor != raft.None
		losesEntries := kept.Log.LastIndex() < written.Log.LastIndex() || kept.Log.LastTerm() < written.Log.LastTerm()
		return kept.CurrentTerm < written.CurrentTerm || losesVote || losesEntries
	}
	return false
}

// Replying before a flush does no harm unless the write is lost.
func TestBlamedFlushIsErasedByACrashInRandomRuns(t *testing.T) {
	runs := testenv.SampleSize(*runCount)
	total, blamed := 0, 0
	for seed := *firstSeed; seed < *firstSeed+uint64(runs); seed++ {
		run := crashingRun(t, seed)
		for _, e := range explainRun(t, violation.RunOf(run)) {
			if total++; e.Cause.Event == 0 {
				t.Logf("seed %d: %s", seed, format(e))
				continue
			}
			if blamed++; !isErasedByCrash(run.Journal(), e.Cause.Event, e.Event) {
				t.Errorf("no crash erases the write that is blamed:\n%sreplay with: go test ./raft/why/violation -run %s -runs 1 -seed %d", format(e), t.Name(), seed)
			}
		}
	}
	t.Logf("%d of %d explanations blame an event", blamed, total)
	if runs >= 200 && (total < runs/5 || blamed < total*4/5) {
		t.Errorf("too few runs have a violation with a blamed event")
	}
}
