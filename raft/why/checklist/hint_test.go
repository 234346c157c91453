package checklist_test

import (
	"errors"
	"flag"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/external"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/invariant"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/checklist"
	"raftplay/scenarios/lang"
	"raftplay/tests/randomrun"
	"raftplay/tests/testenv"
)

var seed = flag.Uint64("seed", 0, "replay only the random run with this seed")

const (
	elected   = "timeout: N-1, drain"
	committed = elected + ", request: {node: N-1, command: set x 1}, drain"
	// N-3 is removed without learning of it, and then starts an election.
	disrupted = elected + ", isolate: N-3, request: {node: N-1, command: leave N-3}, drain, heal, timeout: N-3"
)

func play(t testing.TB, settings, steps string) *sim.Run {
	t.Helper()
	if steps == "" {
		steps = "expect: {leaders: none}"
	}
	s, err := lang.Parse("test.yaml", fmt.Appendf(nil, "title: Test\n%s\nsteps: [%s]\n", settings, steps))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Play()
	if err != nil {
		t.Fatal(err)
	}
	return p.Run()
}

func suggest(run *sim.Run) checklist.Hint {
	return checklist.Suggest(run, invariant.CheckJournal(run.Journal()))
}

func TestHintFitsTheState(t *testing.T) {
	for _, c := range []struct{ settings, steps, want string }{
		{"", "", "Click N-1 and choose Time out, or press Play."},
		{"", "timers: running", "Press Play to advance time"},
		{"", "timeout: N-1", "Click a message to deliver it"},
		{"", "timeout: N-1, deliver: {to: N-2}", "Deliver the reply to N-1."},
		{"", "timeout: N-1, timeout: N-2", "whether one of N-1 and N-2 wins"},
		{"", "timeout: N-1, drop: {all: true}", "N-1 has no majority and no messages are in flight. Click N-1 and choose Time out again."},
		{"", elected, "Send a command to N-1."},
		{"", elected + ", request: {node: N-1, command: set x 1}", "Deliver the messages to replicate the entry to a majority."},
		{"", elected + ", request: {node: N-1, command: set x 1}, drop: {all: true}", "Click N-1 and choose Send heartbeat to replicate the entry"},
		{"", elected + ", request: {node: N-1, command: set x 1}, delay: {all: true}",
			"Release the AppendEntries from N-1 to N-2, then deliver the messages to replicate the entry to a majority."},
		{"", elected + ", request: {node: N-1, command: set x 1}, delay: {to: N-2}, deliver: {to: N-3}, delay: {to: N-1}", "Release the AppendEntries"},
		{"nodes: 5", elected + ", request: {node: N-1, command: set x 1}, delay: {all: true}", "Release the delayed messages, then deliver"},
		{"", elected + ", request: {node: N-1, command: set x 1}, delay: {to: N-2}, drain", "Send heartbeat so that the followers learn"},
		{"", elected + ", request: {node: N-1, command: set x 1, hold: request}", "to N-1, then deliver the messages so that N-1 commits entry 2."},
		{"", elected + ", transfer: {node: N-1, to: N-2}, delay: {all: true}",
			"Release the TimeoutNow from N-1 to N-2, then deliver the messages so that N-2 takes over."},
		{"", "timeout: N-1, delay: {all: true}", "Release the RequestVote from N-1 to N-2, then deliver the messages so that N-1 wins the election."},
		{"", "timeout: N-1, drop: {to: N-2}, deliver: {to: N-3}, delay: {all: true}", "from N-3 to N-1, then deliver the messages so that N-1 wins"},
		{"", "timeout: N-1, drop: {to: N-3}, deliver: {to: N-2}, deliver: {to: N-1}, delay: {all: true}", "Release the AppendEntries from N-1 to N-2"},
		{"", elected + ", timeout: N-2, delay: {all: true}", "so that N-2 wins the election."},
		{"profile: production", "timeout: N-1, delay: {all: true}", "so that N-1 wins the election."},
		{"profile: production", elected + ", request: {node: N-1, command: set x 1}", "register the client’s session first"},
		{"", committed, "Send heartbeat so that the followers learn the commit index"},
		{"", committed + ", heartbeat: N-1", "Deliver the remaining messages."},
		{"", committed + ", heartbeat: N-1, drain", "Click N-1 and choose Crash"},
		{"", committed + ", crash: N-3", "Restart N-3, then send a heartbeat from N-1."},
		{"", "isolate: N-3, " + committed + ", heartbeat: N-1, drain", "Heal the network, then send a heartbeat from N-1."},
		{"", committed + ", crash: N-1", "Click N-2 and choose Time out to hold an election without N-1."},
		{"", committed + ", pause: N-1", "Click N-2 and choose Time out to hold an election without N-1."},
		{"", committed + ", isolate: N-1", "N-1 cannot commit. Click N-2 and choose Time out to replace it."},
		{"", committed + ", crash: N-1, crash: N-2", "Restart N-1, then press Play."},
		{"", committed + ", crash: N-1, isolate: N-2", "Heal the network, then press Play."},
		{"", "isolate: N-1, isolate: N-2", "Heal the network, then press Play."},
		// N-2 misses the command, so only N-3 can win after the leader crashes.
		{"", "isolate: N-2, " + committed + ", heal, crash: N-1", "Click N-3 and choose Time out to hold an election without N-1."},
		{"profile: production", committed + ", crash: N-1", "Advance time by 150 ms, then click N-2 and choose Time out."},
		{"", committed + ", isolate: N-2, timeout: N-2, timeout: N-2, heal, crash: N-1, crash: N-2, restart: N-2", "Click N-2 and choose Time out"},
		{"", "isolate: N-2, " + committed + ", timeout: N-2, timeout: N-2, timeout: N-2, heal, crash: N-1",
			"Click N-3 and choose Time out. Its first election will fail"},
		{"", elected + ", request: {node: N-1, command: join N-4}", "Deliver the messages so that N-4 can catch up."},
		{"", elected + ", request: {node: N-1, command: leave N-3}", "a majority of both the old and the new configuration"},
		{"", elected + ", transfer: {node: N-1, to: N-2}", "Deliver the messages so that N-2 takes over."},
		{"", elected + ", isolate: N-2, transfer: {node: N-1, to: N-2}", "Click N-1 and choose Time out to abort the transfer."},
		{"disk: buffered", "timeout: N-1", "Click N-1 and choose Flush to disk"},
		{"", disrupted, "N-3 has been removed but does not know it."},
		{"", disrupted + ", drain, timers: running, wait: 3000", "N-3 has been removed but does not know it."},
		{"rules: {leaderStickiness: true}", disrupted + ", drain", "Send a command to N-1."},
		{"", disrupted + ", drop: {all: true}, isolate: N-3", "Send a command to N-1."},
	} {
		got := suggest(play(t, c.settings, c.steps))
		if !strings.Contains(fmt.Sprint(got.Stall, got.Text), c.want) || (got.Rule == "leaderStickiness") != strings.Contains(c.want, "removed") {
			t.Errorf("settings %q, steps [%s]:\n got %q with rule %q\nwant %q", c.settings, c.steps, got.Text, got.Rule, c.want)
		}
	}
}

func TestLargeClusterStateGetsNoHint(t *testing.T) {
	run := play(t, "", elected)
	for range 150 {
		if err := run.Apply(sim.Action{Do: sim.Heartbeat, Node: 1}); err != nil {
			t.Fatal(err)
		}
	}
	if got := suggest(run); got.Text != "" {
		t.Errorf("with 300 messages pending, got the hint %q", got.Text)
	}
}

func TestLongRunOfAnotherImplementationGetsNoHint(t *testing.T) {
	impl, err := external.New("double", externaltest.Factory(externaltest.Options{}), external.Options{BuiltIn: true})
	if err != nil {
		t.Fatal(err)
	}
	config := sim.DefaultConfig()
	config.Implementation = impl
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	for _, steps := range []int{0, 2000} {
		for i := range steps {
			if err := run.Apply(sim.Action{Do: []sim.Verb{sim.Crash, sim.Restart}[i%2], Node: 1}); err != nil {
				t.Fatal(err)
			}
		}
		if got := suggest(run); (got.Text == "") != (steps > 0) {
			t.Errorf("after %d steps, got the hint %q", steps, got.Text)
		}
	}
}

func TestTrialsReplayALimitedNumberOfRequests(t *testing.T) {
	requests := 0
	count := func(int, *nodeproto.Request, *nodeproto.Reply) error { requests++; return nil }
	impl, err := external.New("double", externaltest.Factory(externaltest.Options{Intercept: count}), external.Options{BuiltIn: true})
	if err != nil {
		t.Fatal(err)
	}
	config := sim.DefaultConfig()
	config.Implementation, config.Nodes, config.Network.Loss = impl, 9, 700 // Nearly every election fails.
	run, err := sim.NewRun(config)
	for i := 0; i < 32*9 && err == nil; i++ {
		node := raft.NodeID(1 + i%9)
		err = errors.Join(run.Apply(sim.Action{Do: sim.Crash, Node: node}), run.Apply(sim.Action{Do: sim.Restart, Node: node}))
	}
	if err == nil {
		err = errors.Join(run.Apply(sim.Action{Do: sim.Isolate, Node: 1}), run.Apply(sim.Action{Do: sim.Crash, Node: 2}))
	}
	if err != nil {
		t.Fatal(err)
	}
	requests = 0
	suggest(run)
	if requests == 0 || requests > 4000 {
		t.Errorf("the trials sent %d requests", requests)
	}
}

var timeoutHint = regexp.MustCompile(`lick (N-\d) and choose Time out(?: to abort)?`)

// In random runs, every hint can be carried out, and a node that a hint says to time out wins the
// election. Whenever an idle cluster has no leader but could elect one, there is a hint.
func TestHintsWorkInRandomRuns(t *testing.T) {
	first, last := uint64(1), testenv.SampleSize(uint64(300))
	if *seed != 0 {
		first, last = *seed, *seed
	}
	elections := 0
	for n := first; n <= last; n++ {
		actions := randomrun.New(n, oftenIdle.Verbs(2, sim.Delay))
		config := sim.DefaultConfig()
		config.Nodes, config.Rules = 1+actions.Rand.IntN(5), raft.Profiles[n%2].Rules
		run, err := sim.NewRun(config)
		if err != nil {
			t.Fatal(err)
		}
		for range 40 {
			actions.Try(run, 1)
			before := run.Cluster().Fingerprint()
			h := suggest(run)
			problem := checkHint(run, h)
			if run.Cluster().Fingerprint() != before {
				problem = errors.New("Suggest changed the cluster")
			}
			if problem != nil {
				t.Fatalf("at event %d, hint %q: %v\nreplay: go test ./raft/why/checklist -run %s -seed %d", run.Journal().Len(), h.Text, problem, t.Name(), n)
			}
			if timeoutHint.MatchString(h.Text) {
				elections++
			}
		}
	}
	if *seed == 0 && elections < testenv.SampleSize(1000) {
		t.Errorf("only %d hints suggested an election", elections)
	}
}

// oftenIdle drains the network often, because most hints are for an idle cluster.
var oftenIdle = randomrun.Mix{}.Verbs(2, sim.Timeout, sim.Restart).Verbs(1, sim.Resume, sim.Compact).
	Moves(5, randomrun.Always(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 200})).Moves(1, randomrun.Policy(sim.Random, 5)).
	Moves(2, randomrun.Request("add x 1").AtLeader()).Moves(1, randomrun.Request("join NODE", "leave NODE").AtLeader()).
	Moves(1, randomrun.Verb(sim.Crash).AtLeader(), randomrun.Verb(sim.Transfer).AtLeader()).
	Moves(1, randomrun.Plain(sim.Pause), randomrun.Plain(sim.Isolate), randomrun.Always(sim.Action{Do: sim.Heal})).
	Moves(1, randomrun.Plain(sim.CutLink).With(func(d *randomrun.Draw, a *sim.Action) { a.To = d.AnyNode() }))

// checkHint carries out h on a fork of run, and returns an error if the state or the result contradicts its text.
func checkHint(run *sim.Run, h checklist.Hint) error {
	after, err := applyAsOnPage(run, h.Actions...)
	if err = errors.Join(err, checkWords(run, h)); err != nil {
		return err
	}
	if strings.HasPrefix(h.Text, "Advance time") != (h.Fix != nil && strings.HasPrefix(h.Fix.Label, "Advance")) {
		return fmt.Errorf("the page would offer the fix %v", h.Fix)
	}
	if match := timeoutHint.FindStringSubmatch(h.Text); match != nil && !strings.HasSuffix(match[0], "abort") {
		id, _ := raft.ParseNodeID(match[1])
		if n := after.Nodes[id]; !n.Up || n.Role != raft.Leader || n.CommitIndex != n.Log.LastIndex() {
			return fmt.Errorf("%s ends as a %s with commit index %d of %d", id, n.Role, n.CommitIndex, n.Log.LastIndex())
		}
	}
	if strings.HasPrefix(h.Text, "Release the") && len(h.Stall) == 0 {
		return checkRelease(run.Journal().Last(), after, h)
	}
	if h.Text != "" {
		return nil
	}
	for _, n := range run.Journal().Last().Nodes[1:] {
		after, err := applyAsOnPage(run, sim.Action{Do: sim.Timeout, Node: n.ID}, sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 200})
		if err == nil && n.Role != raft.Leader && after.Nodes[n.ID].Role == raft.Leader && after.Nodes[n.ID].CommitIndex == after.Nodes[n.ID].Log.LastIndex() {
			return fmt.Errorf("there is no hint, although %s can be elected", n.ID)
		}
	}
	return nil
}

var (
	namedRelease = regexp.MustCompile(`^Release the .+ from (\S+) to (\S+),`)
	namedWinner  = regexp.MustCompile(`so that (N-\d) (?:wins the election|takes over)`)
)

// checkRelease returns an error unless h releases the delayed messages that it names, and a node then wins or commits.
func checkRelease(before, after *trace.State, h checklist.Hint) error {
	for _, action := range h.Actions[:len(h.Actions)-1] {
		p := before.FindPending(action.Message)
		if action.Do != sim.Release || p.Hold != trace.HeldManually {
			return fmt.Errorf("the action %v does not release a delayed message", action)
		}
		if match := namedRelease.FindStringSubmatch(h.Text); match != nil && (match[1] != p.From.String() || match[2] != p.To.String()) {
			return fmt.Errorf("the released message goes from %s to %s", p.From, p.To)
		}
	}
	if match := namedWinner.FindStringSubmatch(h.Text); match != nil {
		if id, _ := raft.ParseNodeID(match[1]); before.Nodes[id].Role == raft.Leader || after.Nodes[id].Role != raft.Leader {
			return fmt.Errorf("%s does not become the leader", id)
		}
		return nil
	}
	for _, n := range before.Nodes[1:] {
		if now := after.Nodes[n.ID]; n.Role == raft.Leader && (now.CommitIndex > n.CommitIndex || now.Configuration != n.Configuration) {
			return nil
		}
	}
	return errors.New("no leader makes progress")
}

// applyAsOnPage carries out actions on a fork of run with the controls that the page has. Its
// "Deliver all" button delivers by arrival time, and its menu disables "Time out" on a leader unless
// a transfer is in progress.
func applyAsOnPage(run *sim.Run, actions ...sim.Action) (*trace.State, error) {
	fork, err := run.Fork(run.Journal().Len())
	if err != nil {
		return nil, err
	}
	for _, action := range actions {
		if action.Do == sim.RunPolicy {
			action.Policy = sim.Timed
		}
		if action.Do == sim.Timeout {
			if n := fork.Journal().Last().Nodes[action.Node]; n.Role == raft.Leader && n.TransferTarget == raft.None {
				return nil, fmt.Errorf("the page cannot time out %s, because it is a leader", n.ID)
			}
		}
		if err := fork.Apply(action); err != nil && !errors.Is(err, sim.ErrNothingToDo) {
			return nil, err
		}
	}
	return fork.Journal().Last(), nil
}

func TestTimingCauseNamesEveryUnusualNode(t *testing.T) {
	const settings = "disk: {mode: buffered, latency: 1}\noverrides: "
	for overrides, parts := range map[string][]string{
		"{N-1: {electionTimeout: 300}, N-2: {electionTimeout: 170, disk: {latency: 175}}}": {
			"175 ms on N-2", "election timeout of N-2 (fixed at 170 ms)", "The election timeout of N-2 is 170 ms."},
		"{N-2: {disk: {latency: 900}}}": {"The disk latency of N-1 and N-3 is 1 ms. The disk latency of N-2 is 900 ms."},
	} {
		got := flatten(ask(t, play(t, settings+overrides, "crash: N-3, timers: running, timeout: N-1, wait: 3000"), leaderQuestion))
		for _, want := range parts {
			if !strings.Contains(got, want) {
				t.Errorf("overrides %s:\n got %s\nwant %s", overrides, got, want)
			}
		}
	}
}
