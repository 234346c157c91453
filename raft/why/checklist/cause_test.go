package checklist_test

import (
	"errors"
	"flag"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/checklist"
	"raftplay/raft/why/stall"
	"raftplay/scenarios/lang"
	"raftplay/tests/randomrun"
)

var stuckRuns = flag.Int("stuck-runs", 200, "the number of random stuck runs whose remedies are carried out")

const (
	preVoteDeadlock = "timeout: N-3, drain, isolate: N-1, request: {node: N-3, command: set y 5}, drain, campaign: N-1, campaign: N-1, " +
		"crash: N-3, rejoin: N-1, timers: running, wait: 8000"
	withoutTermInReply = "rules: {preVote: true, termInPreVoteReply: false}"
)

var leaderQuestion = checklist.Question{Topic: checklist.Leader}

func init() {
	for _, format := range []string{"No leader is stable enough to commit commands",
		"On a copy of the cluster that ran for %d ms, no stable leader committed a command."} {
		claims[format] = func(w *world) bool { return !getsStableLeader(w.run) }
	}
	claims["There has been no leader for %d ms."] = func(w *world) bool {
		ms := int64(w.number(0))
		return w.isLeaderlessFor(ms) && !w.isLeaderlessFor(ms+1)
	}
	claims["%s has been removed but does not know it."] = func(w *world) bool {
		id := w.node(0).ID
		return w.node(0).Configuration.AllVoters().Has(id) && w.where(func(n *trace.NodeState) bool { return !n.Configuration.Members().Has(id) }) != 0
	}
	claims["%s is not in the configuration of the leader, %s, but its own configuration still lists it as a voter (§6)."] = func(w *world) bool {
		n, leader := w.node(0), w.node(1)
		return leader.Role == raft.Leader && !leader.Configuration.Members().Has(n.ID) && n.Configuration.AllVoters().Has(n.ID)
	}
	claims["A leader has stepped down %d times in the last %d ms."] = func(w *world) bool {
		state, since := trace.NewState(w.run.Config().Nodes), w.Time-int64(w.number(1))
		var after, from int // The period can start between two events at the time since.
		for _, e := range w.events {
			wasLeader := e.Node != raft.None && int(e.Node) < len(state.Nodes) && state.Nodes[e.Node].Role == raft.Leader
			if state.Apply(e); !wasLeader || state.Nodes[e.Node].Role == raft.Leader {
				continue
			}
			if e.Time >= since {
				from++
			}
			if e.Time > since {
				after++
			}
		}
		return after <= w.number(0) && w.number(0) <= from
	}
}

// getsStableLeader reports whether run, if left alone for three seconds, ends with a leader of two seconds that can commit.
func getsStableLeader(run *sim.Run) bool {
	c := run.Cluster().Clone()
	_ = c.Apply(sim.Action{Do: sim.SetTimers, Running: true}) // The timers may already be running.
	_ = c.Apply(stall.WaitAction(1000))
	before := c.State()
	_ = c.Apply(stall.WaitAction(2000))
	return slices.ContainsFunc(before.Nodes[1:], func(n trace.NodeState) bool {
		return leads(&n) && c.Observe(n.ID).CurrentTerm == n.CurrentTerm && commitsCommand(c, n.ID)
	})
}

// commitsCommand reports whether the node is a leader that commits a new command.
func commitsCommand(start *sim.Cluster, id raft.NodeID) bool {
	c, before := start.Clone(), start.Observe(id)
	err := errors.Join(c.Apply(sim.Action{Do: sim.SetTimers}), c.Apply(sim.Action{Do: sim.Request, Node: id, Command: "set x 1"}),
		c.Apply(sim.Action{Do: sim.SetTimers, Running: true}))
	for ms := 0; ms < 2000 && err == nil && before.Role == raft.Leader; ms += 25 {
		err = c.Apply(stall.WaitAction(25))
		if n := c.Observe(id); n.CurrentTerm == before.CurrentTerm && n.CommitIndex > before.Log.LastIndex() {
			return true
		}
	}
	return false
}

// checkRemedy carries out a remedy on a fork of run, and returns an error unless the thing that q asks about has then happened.
func checkRemedy(run *sim.Run, q checklist.Question, remedy checklist.Hint) error {
	if remedy.Text == "" {
		return nil
	}
	fork, err := run.Fork(run.Journal().Len())
	if err != nil {
		return err
	}
	for _, action := range remedy.Actions {
		if err := fork.Apply(action); err != nil && !errors.Is(err, sim.ErrNothingToDo) {
			return err
		}
	}
	w := world{State: fork.Journal().Last(), run: fork}
	n, works := &w.Nodes[q.Node], false
	switch q.Topic {
	case checklist.Entry:
		works = n.Log.LastIndex() >= q.Index
	case checklist.Commit:
		works = n.CommitIndex >= q.Index
	case checklist.Apply:
		works = n.LastApplied >= q.Index
	case checklist.Win:
		works = n.Role == raft.Leader
	case checklist.Vote:
		works = n.VotedFor == q.Candidate
	case checklist.Leader:
		endsStall := remedy.Fix != nil && remedy.Fix.Actions[0].Do != sim.RunPolicy
		works = w.where(func(n *trace.NodeState) bool { return leads(n) && (!endsStall || commitsCommand(fork.Cluster(), n.ID)) }) != 0
	case checklist.Request:
		for seq := run.Journal().Len() + 1; seq <= w.Seq && !works; seq++ {
			if e := fork.Journal().Event(seq); e.Kind == trace.Handle && e.Node.IsClient() {
				works = fork.Journal().Message(e.Message).Serial == q.Request
			}
		}
	}
	if !works {
		return fmt.Errorf("the remedy %q does not work", remedy.Text)
	}
	return nil
}

// ask returns the answer to q at the end of run, after checking its remedy.
func ask(t *testing.T, run *sim.Run, q checklist.Question) checklist.Answer {
	t.Helper()
	answer, err := checklist.WhyNot(run, run.Journal().Len(), q, nil)
	if err = errors.Join(err, checkRemedy(run, q, answer.Remedy)); err != nil {
		t.Fatalf("%+v: %v\n%+v", q, err, answer)
	}
	return answer
}

func TestStallsAreExplainedByTheSmallestChange(t *testing.T) {
	const staleLog = elected + ", isolate: N-1, request: {node: N-1, command: set x 9}, request: {node: N-1, command: set x 8}, timeout: N-2, drain, " +
		"request: {node: N-2, command: set x 1}, drain, compact: N-2, rejoin: N-1, request: {node: N-2, command: set x 2}, timers: running, wait: 1000"
	request := checklist.Question{Topic: checklist.Request, Request: raft.NewRequestID(raft.Client, 1)}
	for name, c := range map[string]struct {
		settings, steps string
		q               checklist.Question
		remedy          string
		want            []string // want holds parts of the answer.
	}{
		"disabled rule": {withoutTermInReply, preVoteDeadlock, leaderQuestion, "Turn on “Include the term in pre-vote rejections”", []string{
			"There has been no leader for 8000 ms.", "The rule “Include the term in pre-vote rejections” (termInPreVoteReply) is off.",
			"The copy also reaches it if you restart N-3.", "times in the last 8000 ms.", "(PreVoteReply)"}},
		"removed node": {"timers: {mode: running}\nrules: {notifyRemoved: false}\noverrides: {N-1: {electionTimeout: 140}}",
			"wait: 200, isolate: N-3, request: {node: N-1, command: leave N-3}, wait: 100, heal, wait: 3000", leaderQuestion,
			"Turn on “Stick with an active leader”",
			[]string{"N-3 has been removed but does not know it.", "N-1 receives RequestVote from N-3 and steps down.", "N-1 becomes leader."}},
		"stale leader": {"", elected + ", isolate: N-1, timeout: N-2, drain, crash: N-2, reconnect: {from: N-1, to: N-3}, timers: running, wait: 1000",
			leaderQuestion, "Restart N-2", []string{"The leader, N-1, exchanges messages with no other voter"}},
		"running learner": {"", elected + ", request: {node: N-1, command: learner N-4}, drain, crash: N-2, crash: N-3", leaderQuestion, "Restart N-2",
			[]string{"N-1 is the only running voter", "The copy also reaches it if you restart N-3."}},
		"snapshot over a stale log": {"rules: {snapshotDiscardsLog: false}", staleLog, checklist.Question{Topic: checklist.Entry, Node: 1, Index: 4},
			"Turn on “Discard a log that conflicts with a snapshot”", []string{"N-1 receives InstallSnapshot from N-2.", "N-2 receives a rejection from N-1"}},
		"total loss": {"", elected + ", network: {lossPercent: 100}, request: {node: N-1, command: set x 1}", leaderQuestion,
			"Stop the message loss on the network", []string{"The network loses 100% of its messages."}},
		"loss on one link": {"", elected + ", crash: N-2, network: {from: N-1, to: N-3, lossPercent: 100}, request: {node: N-1, command: set x 1}",
			checklist.Question{Topic: checklist.Entry, Node: 3, Index: 2}, "Restart N-2",
			[]string{"also reaches it if you stop the message loss on the link from N-1 to N-3"}},
		"two of three crashed nodes": {"nodes: 5", elected + ", crash: [N-2, N-3, N-4, N-5]", leaderQuestion, "Restart N-2 and restart N-3", nil},
		"node and link": {"", elected + ", isolate: N-3, pause: N-3, request: {node: N-1, command: set x 1}, drain",
			checklist.Question{Topic: checklist.Apply, Node: 3, Index: 2}, "Resume N-3 and reconnect N-1 and N-3", nil},
		"held request": {"", elected + ", request: {node: N-1, command: set x 1, hold: request}", request, "Release the ClientRequest from client to N-1", nil},
		"deposed leader’s client": {"rules: {failPendingOnStepDown: false}", elected + ", request: {node: N-1, command: set x 1}, drop: {all: true}, " +
			"timeout: N-2, drain", request, "Retry request 1 at N-2", nil},
		"slow heartbeats": {"timers: {mode: running, heartbeatInterval: 400}", "wait: 3000", leaderQuestion, "Set every node’s heartbeat interval to 50 ms",
			[]string{"A leader has stepped down", "The heartbeat interval (400 ms) is too long", "The heartbeat interval of every node is 400 ms."}},
		"removed candidate": {"", elected + ", request: {node: N-1, command: leave N-3}, drain", checklist.Question{Topic: checklist.Win, Node: 3}, "",
			[]string{"N-3 is not in the configuration of the leader, N-1, but its own configuration still lists it as a voter (§6)."}},
		"no change": {"", committed,
			checklist.Question{Topic: checklist.Commit, Node: 2, Index: 2}, "Send a heartbeat from N-1", []string{"No change is needed."}},
		"new election":    {"", committed + ", crash: N-1", checklist.Question{Topic: checklist.Commit, Node: 2, Index: 2}, "Click N-2 and choose Time out", nil},
		"no known change": {"", committed, checklist.Question{Topic: checklist.Entry, Node: 2, Index: 9}, "", []string{"No cause is confirmed"}},
	} {
		run := play(t, c.settings, c.steps)
		answer := ask(t, run, c.q)
		text := fmt.Sprintf("%v %v", answer, answer.Round)
		if got := answer.Remedy.Text; !strings.HasPrefix(got, c.remedy) || (got == "") != (c.remedy == "") {
			t.Errorf("%s: got the remedy %q, want %q", name, got, c.remedy)
		}
		for _, want := range c.want {
			if !strings.Contains(text, want) {
				t.Errorf("%s: got %s\nwant %q", name, text, want)
			}
		}
		if notice := checklist.Suggest(run); c.q == leaderQuestion && !strings.HasSuffix(notice.Text, answer.Remedy.Text) {
			t.Errorf("%s: got the notice %+v, want the remedy %q", name, notice, answer.Remedy.Text)
		}
	}
}

func TestRoundIsCountedExactly(t *testing.T) {
	run := play(t, "timers: {mode: running}\noverrides: {N-1: {electionTimeout: 200}}", "crash: N-2, crash: N-3, wait: 1100")
	const want = "&{This cycle has occurred 5 times in the last 1100 ms. [The election timer of N-1 expires. " +
		"RequestVote from N-1 to N-2 is lost. RequestVote from N-1 to N-3 is lost.] 5}"
	if got := fmt.Sprint(ask(t, run, leaderQuestion).Round); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestEveryLivenessBugInTheLibraryHasARemedyOrEndsByItself(t *testing.T) {
	// The other bugs cost one election or one transfer, after which the cluster recovers.
	stalls := map[string]struct {
		q      checklist.Question
		remedy string
	}{
		"strictTimerReset":    {leaderQuestion, "Turn on “Reset the election timer sparingly”"},
		"termInPreVoteReply":  {leaderQuestion, "Turn on “Include the term in pre-vote rejections”"},
		"snapshotDiscardsLog": {checklist.Question{Topic: checklist.Entry, Node: 3, Index: 4}, "Turn on “Discard a log that conflicts with a snapshot”"},
		"learnerCatchUp":      {leaderQuestion, "Restart N-3"}, // The rule can no longer help, because N-4 is already a voter.
	}
	for _, rule := range raft.RuleList {
		scenario, err := lang.Load(rule.Name)
		if rule.Kind != raft.Liveness || err != nil {
			continue
		}
		player, err := scenario.Play()
		if err != nil {
			t.Fatal(err)
		}
		want, isStuck := stalls[rule.Name]
		delete(stalls, rule.Name)
		if !isStuck {
			if answer := ask(t, player.Run(), leaderQuestion); answer.Fact == "" && !strings.HasPrefix(answer.Cause[0], "No change is needed.") {
				t.Errorf("%s: got %+v, want no stall", rule.Name, answer)
			}
		} else if answer := ask(t, player.Run(), want.q); !strings.HasPrefix(answer.Remedy.Text, want.remedy) {
			t.Errorf("%s: got %+v, want the remedy %q", rule.Name, answer, want.remedy)
		}
	}
	if len(stalls) > 0 {
		t.Errorf("the library lacks the scenarios %v", stalls)
	}
}

// newFaultyRun returns a run with random rules, timing and faults, and a question about something that exists in it.
func newFaultyRun(t *testing.T, seed uint64) (*sim.Run, checklist.Question) {
	g, config := randomrun.New(seed, troubled), sim.DefaultConfig()
	config.Seed, config.Nodes, config.Rules = seed, 2+g.Rand.IntN(4), raft.Profiles[g.Rand.IntN(2)].Rules
	for _, rule := range raft.RuleList {
		if rule.Kind == raft.Liveness && g.Rand.IntN(6) == 0 {
			config.SetRule(rule, !rule.IsEnabled(config.Rules))
		}
	}
	switch g.Rand.IntN(20) {
	case 0:
		config.Timers.Heartbeat = 400
	case 1:
		config.Network.LatencyMin, config.Network.LatencyMax = 200, 400
	}
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	g.Try(run, 10+g.Rand.IntN(40))
	loss := sim.Action{Do: sim.SetNetwork, Network: &sim.NetworkSettings{LossPercent: new(sim.Percent(70 + g.Rand.IntN(31)))}}
	g.Mix = randomrun.Mix{}.Verbs(4, sim.CutLink).Verbs(2, sim.Crash, sim.Pause, sim.Isolate, sim.Delay).Moves(1, randomrun.Always(loss))
	g.Try(run, g.Rand.IntN(5))
	if g.Rand.IntN(2) == 0 {
		_ = errors.Join(run.Apply(sim.Action{Do: sim.SetTimers, Running: true}), run.Apply(stall.WaitAction(1000))) // Any state will do.
	}
	w := world{State: run.Journal().Last()}
	questions := slices.DeleteFunc(listQuestions(run, g.Rand.IntN), func(q checklist.Question) bool {
		return w.where(func(n *trace.NodeState) bool { return n.Log.LastIndex() >= q.Index }) == 0
	})
	if seed%2 == 0 {
		return run, leaderQuestion
	}
	return run, questions[g.Rand.IntN(len(questions))]
}

func TestRemediesReachTheGoalInRandomStuckRuns(t *testing.T) {
	stuck, unconfirmed, total, totalUnconfirmed := map[checklist.Topic]int{}, map[checklist.Topic]int{}, 0, 0
	for n := max(*seed, 1); total < *stuckRuns && (*seed == 0 || n == *seed); n++ {
		run, q := newFaultyRun(t, n)
		before := run.Cluster().Fingerprint()
		answer, err := checklist.WhyNot(run, run.Journal().Len(), q, nil)
		err = errors.Join(err, checkRemedy(run, q, answer.Remedy))
		if answer.Fact != "" || strings.Contains(fmt.Sprint(answer.Cause), "No change is needed.") && err == nil {
			continue
		}
		stuck[q.Topic]++
		total++
		if answer.Remedy.Fix == nil {
			unconfirmed[q.Topic]++
			totalUnconfirmed++
			t.Logf("seed %d: %s %s", n, answer.Title, answer.Cause)
		}
		if (answer.Remedy.Fix == nil) != strings.Contains(fmt.Sprint(answer.Cause), "No cause is confirmed") {
			err = errors.Join(err, errors.New("the cause and the remedy disagree"))
		}
		if run.Cluster().Fingerprint() != before {
			err = errors.Join(err, errors.New("the trials changed the cluster"))
		}
		if err != nil {
			t.Errorf("%+v: %v\n%+v\nreplay: go test ./raft/why/checklist -run %s -seed %d", q, err, answer, t.Name(), n)
		}
	}
	t.Logf("no cause is confirmed in %d of %d stuck runs: %v of %v", totalUnconfirmed, total, unconfirmed, stuck)
	if *seed == 0 && totalUnconfirmed > total/10 {
		t.Errorf("no cause is confirmed in %d of %d stuck runs", totalUnconfirmed, total)
	}
}

func BenchmarkSuggest(b *testing.B) {
	for _, c := range [][3]string{
		{"healthy", "timers: {mode: running}", "wait: 5000"},
		{"healthy with nine nodes", "nodes: 9\ntimers: {mode: running}", "wait: 30000"},
		{"majority down", "", elected + ", crash: N-2, crash: N-3"},
		{"disabled rule", withoutTermInReply, preVoteDeadlock},
		{"bad timing", "timers: {mode: running, heartbeatInterval: 400}", "wait: 3000"},
		{"whole budget", "nodes: 9\nnetwork: {lossPercent: 90}\ntimers: {mode: running}", "crash: [N-1, N-2, N-3, N-4, N-5, N-6, N-7], wait: 1000"},
	} {
		b.Run(c[0], func(b *testing.B) {
			run := play(b, c[1], c[2])
			for b.Loop() {
				checklist.Suggest(run)
			}
		})
	}
}

func TestStallNoticeIsBoundedDeterministicAndYields(t *testing.T) {
	run := play(t, "nodes: 9\nnetwork: {lossPercent: 90}\ntimers: {mode: running}", "crash: [N-1, N-2, N-3, N-4, N-5, N-6, N-7], wait: 1000")
	steps := 0 // The simulator yields before each step of a node.
	run.Cluster().SetYield(func() { steps++ })
	first := checklist.Suggest(run)
	if steps < 1000 || steps > 45_000 {
		t.Errorf("the trials yielded %d times", steps)
	}
	if second := checklist.Suggest(run); !reflect.DeepEqual(first, second) {
		t.Errorf("got %+v and then %+v", first, second)
	}
}
