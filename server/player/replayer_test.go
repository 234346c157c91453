package player

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/tests/randomrun"
	"raftplay/tests/testenv"
)

// firstCluster begins a scenario in which N-3 wins the first election with the RequestVote messages m1 to m4.
const firstCluster = "nodes: 5\nseed: 3\nrules: {maxEntries: 8}\ntimers: {mode: running}\n"

// playSource plays a scenario, given its source without a title.
func playSource(t *testing.T, source string) (*sim.Run, *lang.Scenario) {
	t.Helper()
	s, err := lang.Parse("test.yaml", []byte("title: Test\n"+source))
	if err != nil {
		t.Fatal(err)
	}
	run, err := playScenario(t, s)
	if err != nil {
		t.Fatal(err)
	}
	return run, s
}

func mustWhatIf(t *testing.T, run *sim.Run, changes ...sim.Action) RerunResult {
	t.Helper()
	result, err := WhatIf(run, changes, budget.DefaultLimits())
	if err != nil || result.StopReason != "" {
		t.Fatalf("%+v: error %v, stop reason %q", changes, err, result.StopReason)
	}
	return result.RerunResult
}

// dropFirstBroadcast returns the changes that drop the requests of a run's first candidate.
func dropFirstBroadcast(run *sim.Run) (changes []sim.Action) {
	for id := 1; id < run.Config().Nodes; id++ {
		changes = append(changes, sim.Action{Do: sim.Drop, Message: trace.MessageID(id)})
	}
	return changes
}

// listMessages returns the IDs of the messages that satisfy matches.
func listMessages(run *sim.Run, matches func(trace.Message) bool) (ids []trace.MessageID) {
	for e := range run.Journal().Events(0) {
		for _, m := range e.NewMessages {
			if matches(m) {
				ids = append(ids, m.ID)
			}
		}
	}
	return ids
}

func countResults(run *sim.Run) int {
	return len(listMessages(run, func(m trace.Message) bool { return m.To.IsClient() && m.Status == raft.Result }))
}

// findDelivery returns the event in which a message was handled, or 0.
func findDelivery(run *sim.Run, id trace.MessageID) int {
	for e := range run.Journal().Events(0) {
		if e.Kind == trace.Handle && e.Message == id {
			return e.Seq
		}
	}
	return 0
}

func TestActionsFollowTheOtherWinner(t *testing.T) {
	run, _ := playSource(t, firstCluster+
		"steps: [wait: 400, request: {node: N-3, command: set x 1}, wait: 200, crash: N-3, wait: 600, restart: N-3]")
	result := mustWhatIf(t, run, dropFirstBroadcast(run)...)
	if countResults(result.Run) != 1 || result.Skipped != 0 || len(result.Redirects) != 1 {
		t.Fatalf("%d commands complete in %+v, want one, and a redirected crash", countResults(result.Run), result)
	}
	got := result.Redirects[0]
	if got != (api.Redirect{Event: got.Event, From: 3, To: 2}) || result.Run.Journal().Event(got.Event).Kind != trace.Crash {
		t.Errorf("redirect = %+v, want the crash to hit N-2 instead of N-3", got)
	}
}

func TestRemovalOfTheLeaderWaitsForTheOtherWinner(t *testing.T) {
	run, _ := playSource(t, firstCluster+"steps: [wait: 260, request: {node: N-3, command: leave N-3}, wait: 200]")
	result := mustWhatIf(t, run, dropFirstBroadcast(run)...)
	if got, want := result.Run.Journal().Last().Nodes[1].Configuration.Voters, raft.SetOf(1, 3, 4, 5); got != want {
		t.Errorf("the voters are %v, want %v", got, want)
	}
}

func TestStepsFollowTheLeaderUnlessTheScenarioHasAFix(t *testing.T) {
	run, s := playSource(t, firstCluster+"steps: [wait: 400, crash: N-3, wait: 400, request: {node: N-1, command: set x 1}, wait: 100]")
	config := toggleRule(t, s.Config, "preVote")
	if got := countResults(mustRerun(t, run, s, config).Run); got != 1 {
		t.Errorf("%d commands complete with pre-vote, want 1", got)
	}
	s.Sections[0].Fix = &lang.Fix{}
	if got := countResults(mustRerun(t, run, s, config).Run); got != 0 {
		t.Errorf("%d commands complete with a fix, want the command to go to the follower N-1", got)
	}
}

func TestDelayedMessageIsOvertaken(t *testing.T) {
	run, _ := playSource(t, firstCluster+"steps: [wait: 300, request: {node: N-3, command: set x 1}, wait: 650]")
	id := listMessages(run, func(m trace.Message) bool {
		return m.To == 4 && len(m.Entries) > 0 && m.Entries[0].Command == "set x 1"
	})[0]
	changed := mustWhatIf(t, run, sim.Action{Do: sim.Delay, Message: id}).Run
	arrival := findDelivery(changed, id)
	if arrival == 0 || changed.Journal().StateAt(arrival - 1).Nodes[4].Log.LastIndex() != 2 {
		t.Errorf("the message arrives at event %d, want it to arrive when N-4 has the entry", arrival)
	}
	if term := changed.Journal().Last().Nodes[3].CurrentTerm; term != 1 {
		t.Errorf("the leader ends in term %d, want 1", term)
	}
}

func TestReplayDeliversEverythingWhereTheUserDid(t *testing.T) {
	const to2, from2 = "deliver: {from: N-1, to: N-2},", "deliver: {from: N-2, to: N-1},"
	const to3, from3 = "deliver: {from: N-1, to: N-3},", "deliver: {from: N-3, to: N-1},"
	run, _ := playSource(t, "steps: [timeout: N-1,"+to2+from2+to2+from2+to3+to3+from3+from3+"]")
	for name, result := range map[string]RerunResult{
		"without N-2's vote": mustWhatIf(t, run, sim.Action{Do: sim.Drop, Message: 3}),
		"with pre-vote":      mustRerun(t, run, lang.Untitled(run.Config()), toggleRule(t, run.Config(), "preVote")),
	} {
		if n := result.Run.Journal().Last().Nodes[1]; n.Role != raft.Leader || n.CommitIndex != 1 {
			t.Errorf("%s, N-1 is a %v with commit index %d, want it to win and commit", name, n.Role, n.CommitIndex)
		}
	}
}

func TestEveryWhatIfOfTheReferenceRunsIsReplayedToTheEnd(t *testing.T) {
	for _, file := range globScenarios(t, "reference/*.yaml") {
		run, err := playScenario(t, readScenario(t, file))
		if err != nil {
			t.Fatal(err)
		}
		isChangeable := func(m trace.Message) bool { return !m.From.IsClient() && !m.To.IsClient() }
		for _, id := range testenv.Sample(listMessages(run, isChangeable)) {
			if findDelivery(run, id) == 0 {
				continue
			}
			mustWhatIf(t, run, sim.Action{Do: sim.Drop, Message: id})
			if findDelivery(mustWhatIf(t, run, sim.Action{Do: sim.Delay, Message: id}).Run, id) == 0 {
				t.Errorf("%s: the delayed message m%d never arrives", file, id)
			}
		}
	}
}

// findLatestLeader returns the running leader of the highest term that any node has, or [raft.None].
func findLatestLeader(s *trace.State) raft.NodeID {
	for _, n := range s.Nodes {
		isOutdated := slices.ContainsFunc(s.Nodes, func(other trace.NodeState) bool { return other.CurrentTerm > n.CurrentTerm })
		if n.Up && n.Role == raft.Leader && !isOutdated {
			return n.ID
		}
	}
	return raft.None
}

// playLeaderFaults returns a run in which a user repeatedly sends a command to the leader, causes a fault there, and repairs it.
func playLeaderFaults(t *testing.T, config sim.Config, g randomrun.Generator) *sim.Run {
	t.Helper()
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	apply := func(actions ...sim.Action) {
		for _, a := range actions {
			if err := run.Apply(a); err != nil {
				t.Fatal(err)
			}
		}
	}
	awaitLeader := func() raft.NodeID {
		for {
			apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 1 + g.Rand.IntN(40)})
			if leader := findLatestLeader(run.Journal().Last()); leader != raft.None {
				return leader
			}
		}
	}
	for range 3 {
		apply(sim.Action{Do: sim.Request, Node: awaitLeader(), Command: "add x 1"}, passTime(200))
		leader, outage := awaitLeader(), passTime(500+g.Rand.Int64N(200))
		apply([][]sim.Action{
			{{Do: sim.Crash, Node: leader}, outage, {Do: sim.Restart, Node: leader}},
			{{Do: sim.Isolate, Node: leader}, outage, {Do: sim.Rejoin, Node: leader}},
			{{Do: sim.Partition, Groups: []raft.NodeSet{raft.SetOf(leader)}}, outage, {Do: sim.Heal}},
		}[g.Rand.IntN(3)]...)
	}
	return run
}

// userAction is a command, a fault or a repair.
type userAction struct {
	verb       sim.Verb
	node       raft.NodeID
	event      int
	time       int64
	hitsLeader bool
}

func listUserActions(run *sim.Run) (actions []userAction) {
	state, previous := trace.NewState(run.Config().Nodes), 0
	for e := range run.Journal().Events(0) {
		if e.Action != previous && e.Move == 0 && run.Action(e.Action).Message == 0 {
			a := run.Action(e.Action)
			if a.Do == sim.Partition {
				a.Node = a.Groups[0].Next(raft.None)
			}
			actions = append(actions, userAction{a.Do, a.Node, e.Seq, e.Time, a.Node == findLatestLeader(state)})
		}
		previous = e.Action
		state.Apply(e)
	}
	return actions
}

// assertSameMeaning checks a replay of the result of [playLeaderFaults].
func assertSameMeaning(t *testing.T, original *sim.Run, result RerunResult) {
	t.Helper()
	got, want := listUserActions(result.Run), listUserActions(original)
	if len(got) != len(want) {
		t.Fatalf("the actions are %+v, want those of %+v", got, want)
	}
	var lag int64
	var redirects []api.Redirect
	for i, a := range got {
		isRepair := slices.Contains([]sim.Verb{sim.Restart, sim.Rejoin, sim.Heal}, a.verb)
		waited := a.time - want[i].time - lag
		lag += waited
		followsWin := findLatestLeader(result.Run.Journal().StateAt(a.event-1-original.Config().Nodes*2)) != a.node
		mayWait := !isRepair && followsWin
		if waited < 0 || waited > 0 && !mayWait {
			t.Errorf("%+v waited for %d ms", a, waited)
		}
		if isRepair {
			continue
		}
		if !a.hitsLeader {
			t.Errorf("%+v misses the leader", a)
		}
		if a.verb != sim.Request && a.node != want[i].node {
			redirects = append(redirects, api.Redirect{Event: a.event, From: want[i].node, To: a.node})
		}
	}
	if !slices.Equal(result.Redirects, redirects) {
		t.Errorf("redirects = %v, want %v", result.Redirects, redirects)
	}
}

func assertSameDuration(t *testing.T, original, replay *sim.Run) {
	t.Helper()
	last := struct{ Time int64 }{original.Journal().Last().Time}
	if c := ContinueOriginal(original, replay, invariant.CheckJournal(original.Journal()), func() {}); c != nil {
		if err := json.Unmarshal(c.Events.At(c.Events.Len()-1), &last); err != nil {
			t.Fatal(err)
		}
	}
	if end := replay.Journal().Last().Time; end != last.Time {
		t.Errorf("the replay ends at %d ms, and the original at %d ms", end, last.Time)
	}
}

func TestReplayItselfCausesNoLoss(t *testing.T) {
	commands, lost := 0, 0
	for seed := range testenv.SampleSize(uint64(200)) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			config := sim.DefaultConfig()
			config.Nodes, config.Seed, config.Timers.Running = 3+2*int(seed%2), seed, true
			other := toggleRule(t, config, "preVote")
			if seed%15 == 0 {
				var err error
				if config, err = config.WithImplementation("etcd"); err != nil {
					t.Fatal(err)
				}
			}
			g := randomrun.New(seed, nil)
			run := playLeaderFaults(t, config, g)
			rerun := mustRerun(t, run, lang.Untitled(config), other)
			rerun.Settle(budget.DefaultLimits())
			for _, result := range []RerunResult{rerun, mustWhatIf(t, run, dropFirstBroadcast(run)...)} {
				assertSameMeaning(t, run, result)
				assertSameDuration(t, run, result.Run)
				commands += countResults(run)
				lost += max(0, countResults(run)-countResults(result.Run))
			}
		})
	}
	// A leader can fall just after it has received a command, for example to a node that rejoins.
	if t.Logf("%d of %d commands were lost", lost, commands); 100*lost >= commands {
		t.Error("want less than 1% to be lost")
	}
}

func TestDelayedMessagesArrive(t *testing.T) {
	for seed := range testenv.SampleSize(uint64(300)) {
		isTimed := seed%2 == 0
		run, g := playRandomRun(t, seed, isTimed)
		changes := g.WhatIf(run.Journal())
		if changes == nil || changes[0].Do == sim.Deliver {
			continue
		}
		clientMessages := listMessages(run, func(m trace.Message) bool { return m.From.IsClient() || m.To.IsClient() })
		if !isTimed && slices.Contains(clientMessages, changes[0].Message) {
			continue // The message was never in flight.
		}
		change := sim.Action{Do: sim.Delay, Message: changes[0].Message}
		changed := mustWhatIf(t, run, change).Run
		if findDelivery(changed, change.Message) == 0 {
			t.Errorf("seed %d: m%d never arrives", seed, change.Message)
		}
		if isTimed {
			assertSameDuration(t, run, changed)
		}
	}
}

func TestContinuationIsBounded(t *testing.T) {
	original, _ := playSource(t, firstCluster+"steps: [wait: 1]")
	silent, _ := playSource(t, "steps: [wait: 3600000]")
	c := ContinueOriginal(original, silent, invariant.CheckJournal(original.Journal()), func() {})
	if c.Bytes < MaxContinuationBytes || c.Bytes > MaxContinuationBytes+4096 {
		t.Errorf("the continuation has %d bytes, want about %d", c.Bytes, MaxContinuationBytes)
	}
}
