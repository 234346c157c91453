package external_test

// These tests verify that a run of another implementation is judged by what its nodes visibly do.

import (
	"os"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/external/etcd"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/invariant"
	"raftplay/raft/modelcheck"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
	"raftplay/tests/randomrun"
)

// changing returns an opaque node without no-ops whose replies pass through change.
func changing(change func(id int, request *nodeproto.Request, reply *nodeproto.Reply), off ...string) externaltest.Options {
	return externaltest.Options{Opaque: true, Rules: externaltest.Rules(append(off, "leaderNoOp")...),
		Intercept: func(id int, request *nodeproto.Request, reply *nodeproto.Reply) error {
			change(id, request, reply)
			return nil
		}}
}

func keepReply(int, *nodeproto.Request, *nodeproto.Reply) {}

func skipFirstIndex(id int, _ *nodeproto.Request, reply *nodeproto.Reply) {
	reply.Applied = slices.DeleteFunc(reply.Applied, func(a nodeproto.Applied) bool { return id == 2 && a.Index == 1 })
}

// playOn plays a scenario on the given nodes.
func playOn(t *testing.T, node externaltest.Options, text string) *lang.Player {
	t.Helper()
	s, err := lang.Parse("test", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	s.Config.Implementation = newRunOf(t, externaltest.Factory(node)).Config().Implementation
	player, err := s.Play()
	if err != nil {
		t.Fatal(err)
	}
	return player
}

// The nodes never have different state machines at one index, because N-5 overwrites the key in the step that applies the wrong command.
func TestOverwrittenCommandViolatesStateMachineSafety(t *testing.T) {
	text, err := os.ReadFile("testdata/figure8-four-copies.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if failures := playOn(t, changing(keepReply), string(text)).Failures(); len(failures) > 0 {
		t.Errorf("a correct node fails: %q", failures)
	}
	player := playOn(t, changing(keepReply, "commitsOwnTermOnly"), string(text))
	const want = `N-5 applied "set x 2" at index 1, where N-1 had applied "set x 1"`
	if failures := player.Failures(); len(failures) != 1 || !strings.Contains(failures[0], want) {
		t.Fatalf("failures = %q", failures)
	}
	e := violation.Explain(violation.RunOf(player.Run()), invariant.CheckJournal(player.Run().Journal()).Violations(), nil)[0]
	if e.Invariant != invariant.StateMachineSafety.String() || len(e.Evidence) != 2 || e.Evidence[0].Text != `N-1 applied "set x 1" at index 1.` {
		t.Errorf("the explanation is %+v", e)
	}
}

func TestEvidenceOfTwoLeadersNamesBoth(t *testing.T) {
	player := playOn(t, changing(keepReply, "votesOncePerTerm"),
		"title: T\nsteps: [{cut: {from: N-1, to: N-3}}, {cut: {from: N-3, to: N-1}}, timeout: N-1, timeout: N-3, drain]\n")
	e := violation.Explain(violation.RunOf(player.Run()), invariant.CheckJournal(player.Run().Journal()).Violations(), nil)[0]
	const second = "N-1 also became leader, so two leaders were elected in term 1."
	if len(e.Evidence) != 2 || e.Evidence[0].Text != "N-3 became leader of term 1." || e.Evidence[1].Text != second {
		t.Errorf("the evidence is %+v", e.Evidence)
	}
}

func TestRunReportsEachKindOfMisbehavior(t *testing.T) {
	const scenario = `title: T
steps: [timeout: N-1, drain, isolate: N-3, request: {node: N-1, command: set x 1}, request: {node: N-1, command: set x 2}, drain,
  heartbeat: N-1, drain, compact: N-1, heal, heartbeat: N-1, drain, heartbeat: N-1, drain, crash: N-2, restart: N-2]`
	type change = func(int, *nodeproto.Request, *nodeproto.Reply)
	applying := func(node int, replace func([]nodeproto.Applied) []nodeproto.Applied) change {
		return func(id int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			if id == node && len(reply.Applied) > 0 {
				reply.Applied = replace(reply.Applied)
			}
		}
	}
	on := func(op nodeproto.Op, modify func(*nodeproto.Reply)) change {
		return func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) {
			if request.Op == op {
				modify(reply)
			}
		}
	}
	for name, test := range map[string]struct {
		change  change
		failure string
		warning []invariant.Lemma
	}{
		"correct": {change: keepReply},
		"skipped index": {failure: "State Never Goes Back",
			change: skipFirstIndex},
		"repeated index": {warning: []invariant.Lemma{invariant.AppliedOnce},
			change: applying(2, func(a []nodeproto.Applied) []nodeproto.Applied { return append(a, a[0]) })},
		"wrong snapshot": {failure: "N-3 installed an empty snapshot",
			change: applying(3, func(a []nodeproto.Applied) []nodeproto.Applied {
				return []nodeproto.Applied{{Index: 2, Snapshot: new("")}}
			})},
		"stale snapshot": {failure: "when its state machine was already at index 2",
			change: applying(3, func(a []nodeproto.Applied) []nodeproto.Applied {
				return append(a, nodeproto.Applied{Index: 1, Snapshot: a[0].Snapshot})
			})},
		"wrong index": {failure: "had accepted it at index 2", change: on(nodeproto.Propose, func(r *nodeproto.Reply) { r.Accepted.Index++ })},
		"lower term":  {failure: "Terms Never Go Back", change: on(nodeproto.TakeSnapshot, func(r *nodeproto.Reply) { r.State.Term = new(uint64) })},
		"forgotten term": {warning: []invariant.Lemma{invariant.SentTermIsStored},
			change: on(nodeproto.Restart, func(r *nodeproto.Reply) { r.State.Term = new(uint64) })},
		"two leaders": {failure: "Election Safety", change: on(nodeproto.Restart, func(r *nodeproto.Reply) { r.State.Role = "leader" })},
		"panic": {failure: "N-2 panicked",
			change: on(nodeproto.Restart, func(r *nodeproto.Reply) { r.Fault = &nodeproto.Fault{Kind: nodeproto.Panic} })},
		"short busy loop": {warning: []invariant.Lemma{invariant.BecomesIdle},
			change: on(nodeproto.Restart, func(r *nodeproto.Reply) { r.Fault = &nodeproto.Fault{Kind: nodeproto.BusyLoop} })},
	} {
		t.Run(name, func(t *testing.T) {
			player := playOn(t, changing(test.change), scenario)
			if got := strings.Join(player.Failures(), "\n"); (got == "") != (test.failure == "") || !strings.Contains(got, test.failure) {
				t.Errorf("the failures are %q, want %q", got, test.failure)
			}
			warnings := invariant.CheckJournal(player.Run().Journal()).Warnings()
			if !slices.EqualFunc(warnings, test.warning, func(w invariant.Warning, l invariant.Lemma) bool { return w.Lemma == l }) {
				t.Errorf("the warnings are %v, want %v", warnings, test.warning)
			}
		})
	}
}

// repliesWithOldTerm imitates a correct node that fills in the term of its reply before it adopts the candidate's term.
func repliesWithOldTerm(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
	for _, m := range reply.Messages {
		if m.View.Type == "RequestVoteReply" && *m.View.OK {
			*m.View.Term--
		}
	}
}

func TestSecondVoteIsAWarningUnlessItIsForTheWinner(t *testing.T) {
	const start = "title: T\nsteps: [timeout: N-1, timeout: N-3, "
	for steps, want := range map[string]int{"deliver: {from: N-1, to: N-2}, deliver: {from: N-3, to: N-2}]": 1,
		"deliver: {from: N-1, to: N-2}, deliver: {from: N-2, to: N-1}, deliver: {from: N-1, to: N-3, type: RequestVote}]": 0} {
		journal := playOn(t, changing(keepReply, "votesOncePerTerm"), start+steps).Run().Journal()
		if warnings := invariant.CheckJournal(journal).Warnings(); len(warnings) != want {
			t.Errorf("%s: the warnings are %v, want %d", steps, warnings, want)
		}
	}
}

func TestCorrectNodesAreNotAccusedInRandomRuns(t *testing.T) {
	// Unlike the bug finder, a user retries commands, so one command can be at several indexes.
	mix := crashes.Verbs(2, sim.Retry, sim.Duplicate).Verbs(1, sim.Drop).Moves(3, randomrun.Request("add x 1", "get x", "get y").AtLeader()).
		Moves(3, randomrun.Policy(sim.Drain, 30))
	for name, newNode := range map[string]func() (nodeproto.Node, error){
		"full state":           externaltest.Factory(externaltest.Options{}),
		"no views":             externaltest.Factory(externaltest.Options{NoViews: true}),
		"lab":                  externaltest.Factory(changing(keepReply)),
		"old term in its vote": externaltest.Factory(changing(repliesWithOldTerm)),
		"etcd":                 func() (nodeproto.Node, error) { return etcd.New(), nil },
		"etcd with pre-vote":   func() (nodeproto.Node, error) { return etcd.NewWithPreVote(), nil },
	} {
		applied := 0
		for seed := range uint64(15) {
			run := newRunOf(t, newNode)
			randomrun.New(seed, mix).Try(run, 200)
			if c := invariant.CheckJournal(run.Journal()); len(c.Violations())+len(c.Warnings()) > 0 || c.Fault() != nil {
				t.Errorf("%s, seed %d: %v %v %v", name, seed, c.Violations(), c.Warnings(), c.Fault())
			}
			for range new(run.Cluster().Monitor()).AppliedEntries() {
				applied++
			}
		}
		if applied < 50 {
			t.Errorf("%s: the runs applied only %d entries", name, applied)
		}
	}
}

func TestModelCheckerFindsASkippedIndex(t *testing.T) {
	player := playOn(t, changing(skipFirstIndex),
		"title: T\nsteps: [timeout: N-1, drain, request: {node: N-1, command: set x 1}, drain, request: {node: N-1, command: set x 2}]")
	result, err := modelcheck.Search(t.Context(), modelcheck.Options{Start: player.Run(), Goals: modelcheck.ViolationGoals(invariant.StateNeverGoesBack),
		Budget: modelcheck.Budget{Heartbeats: 1}})
	if err != nil || len(player.Failures()) > 0 || len(result.Counterexamples) != 1 {
		t.Errorf("got the failures %q, the counterexamples %v and the error %v", player.Failures(), result.Counterexamples, err)
	}
}

func TestModelCheckerDoesNotCountVotesThatItCannotSee(t *testing.T) {
	for _, lemma := range []invariant.Lemma{invariant.OneVote, invariant.ElectedByMajority} {
		i := slices.IndexFunc(modelcheck.TransitionGoals, func(g *modelcheck.TransitionGoal) bool { return g.Name == lemma.String() })
		result, err := modelcheck.Search(t.Context(), modelcheck.Options{Start: newRunOf(t, externaltest.Factory(changing(repliesWithOldTerm))),
			Goals: modelcheck.WrapTransitionGoals(modelcheck.TransitionGoals[i]), Budget: modelcheck.Budget{Timeouts: 1}})
		if err == nil || !strings.Contains(err.Error(), "cannot count the votes") {
			t.Errorf("%s: got %d counterexamples and the error %v", lemma, len(result.Counterexamples), err)
		}
	}
}
