package sim

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
)

func startRun(t *testing.T, change func(*Config)) *Run {
	t.Helper()
	c := DefaultConfig()
	if change != nil {
		change(&c)
	}
	run, err := NewRun(c)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func applyAll(t *testing.T, run *Run, actions ...Action) {
	t.Helper()
	for _, a := range actions {
		if err := run.Apply(a); err != nil && err != ErrNothingToDo {
			t.Fatalf("%+v: %v", a, err)
		}
	}
}

var (
	drain        = Action{Do: RunPolicy, Policy: Drain}
	advance500ms = Action{Do: RunPolicy, Policy: Timed, Until: &StopCondition{When: Elapsed, Ms: 500}}
)

// clientResponses returns the responses that clients received, formatted like "client: result x =
// 5".
func clientResponses(run *Run) (all []string) {
	for e := range run.Journal().Events(0) {
		if e.Kind == trace.Handle && e.Node.IsClient() {
			m := run.Journal().Message(e.Message)
			all = append(all, fmt.Sprintf("%s: %s%s", e.Node, m.Status, strings.TrimRight(" "+m.Text, " ")))
		}
	}
	return all
}

// A client that receives no response retries its command at another node (§8). The retry has the
// same request ID, so the rule exactlyOnce applies the command only once.
func TestRetriedRequestIsAppliedOnce(t *testing.T) {
	for _, once := range []bool{false, true} {
		run := startRun(t, func(c *Config) { c.Rules.ExactlyOnce = once })
		applyAll(t, run, Action{Do: Timeout, Node: 1}, drain, Action{Do: Request, Node: 1, Command: "add x 5", Hold: HoldResponse}, drain,
			Action{Do: Crash, Node: 1}, Action{Do: Timeout, Node: 2}, drain, Action{Do: Retry, Node: 2}, drain)
		want := map[bool]string{false: "10", true: "5"}[once]
		if pairs := run.Journal().Last().Nodes[2].StateMachine; len(pairs) != 1 || pairs[0].Value != want {
			t.Errorf("exactlyOnce=%t: the state machine holds %v, want x = %s", once, pairs, want)
		}
		if answered := run.Journal().Last().Nodes[2].Responses; (len(answered) == 1) != once {
			t.Errorf("exactlyOnce=%t: the response cache holds %v", once, answered)
		}
	}
}

// Each client has its own request numbers and responses.
func TestClientsHaveSeparateRequestIDs(t *testing.T) {
	run := startRun(t, func(c *Config) { c.Clients.Count = 2; c.Rules.ExactlyOnce = true })
	applyAll(t, run, Action{Do: Timeout, Node: 1}, drain,
		Action{Do: Request, Node: 1, Command: "add x 1"}, Action{Do: Request, Node: 1, Client: 17, Command: "add x 1"}, drain)
	if got := clientResponses(run); !slices.Equal(got, []string{"client: result x = 1", "C-2: result x = 2"}) {
		t.Errorf("unexpected responses %q", got)
	}
	for _, a := range []Action{{Do: Request, Node: 1, Client: 18, Command: "get x"}, {Do: Request, Node: 1, Client: 2, Command: "get x"},
		{Do: Retry, Node: 1, Client: 17, Request: 2}, {Do: Abandon}, {Do: Abandon, Client: 17, Request: 9}} {
		if err := run.Apply(a); err == nil {
			t.Errorf("%+v succeeded, want an error", a)
		}
	}
}

// A client that abandons a request does not receive the response, although the command is still
// applied.
func TestAbandonedRequestGetsNoResponse(t *testing.T) {
	run := startRun(t, nil)
	applyAll(t, run, Action{Do: Timeout, Node: 1}, drain, Action{Do: Request, Node: 1, Command: "set x 1"})
	since := run.Journal().Len()
	applyAll(t, run, Action{Do: Abandon}, drain)
	if e := run.Journal().Event(since + 1); run.Journal().Event(e.Cause).Kind != trace.ClientRequest {
		t.Errorf("the cause of the Abandon event is event %d, want the Request event", e.Cause)
	}
	if got := clientResponses(run); len(got) != 0 {
		t.Errorf("the client received %q, want no response", got)
	}
	if v := run.Journal().Last().Nodes[1].StateMachine; len(v) != 1 {
		t.Error("the committed command was not applied")
	}
}

// A client that has a timeout follows redirects to the leader, and tries the next node when one
// does not respond.
func TestClientWithTimeoutFindsLeader(t *testing.T) {
	run := startRun(t, func(c *Config) { c.Clients.Timeout = 300; c.Timers.Running = true; c.Rules.ExactlyOnce = true })
	applyAll(t, run, advance500ms, advance500ms)
	leader := raft.NodeID(1)
	for run.Journal().Last().Nodes[leader].Role != raft.Leader {
		leader++
	}
	applyAll(t, run, Action{Do: Request, Node: leader%3 + 1, Command: "add x 1"}, advance500ms)
	applyAll(t, run, Action{Do: Crash, Node: leader}, Action{Do: Request, Node: leader, Command: "add x 1"},
		advance500ms, advance500ms, advance500ms, advance500ms)
	got := clientResponses(run)
	results := slices.DeleteFunc(slices.Clone(got), func(a string) bool { return !strings.Contains(a, "result") })
	if !slices.Equal(results, []string{"client: result x = 1", "client: result x = 2"}) {
		t.Errorf("unexpected responses %q", got)
	}
}

// countRequests returns the number of requests that clients have sent, including retries.
func countRequests(run *Run) (n int) {
	for e := range run.Journal().Events(0) {
		if e.Kind == trace.ClientRequest {
			n++
		}
	}
	return n
}

// A client that has no timeout never retries, even when timers are stopped and restarted.
func TestClientWithoutTimeoutNeverRetries(t *testing.T) {
	run := startRun(t, func(c *Config) { c.Timers.Running = true })
	applyAll(t, run, advance500ms, Action{Do: Crash, Node: 2}, Action{Do: Request, Node: 2, Command: "get x"}, advance500ms,
		Action{Do: SetTimers}, Action{Do: SetTimers, Running: true}, advance500ms)
	if n := countRequests(run); n != 1 {
		t.Errorf("the client sent %d requests, want 1", n)
	}
}

// A client's timeout starts when timers start running. After each timeout it tries the next node,
// wrapping around from the last node to the first.
func TestClientWithTimeoutTriesEveryNode(t *testing.T) {
	for _, timeout := range []int64{1, 100} {
		testRetriesEveryNode(t, timeout)
	}
	run := startRun(t, func(c *Config) { c.Clients.Timeout, c.Timers.Running = 1, true })
	applyAll(t, run, Action{Do: Crash, Node: 1}, Action{Do: Request, Node: 1, Command: "get x"}, advance500ms)
	if countRequests(run) == 1 {
		t.Error("a request sent at time 0 never timed out")
	}
}

func testRetriesEveryNode(t *testing.T, timeout int64) {
	t.Helper()
	run := startRun(t, func(c *Config) { c.Clients.Timeout = timeout })
	applyAll(t, run, Action{Do: Crash, Node: 1}, Action{Do: Crash, Node: 2}, Action{Do: Crash, Node: 3}, Action{Do: Request, Node: 2, Command: "get x"})
	applyAll(t, run, advance500ms)
	if n := countRequests(run); n != 1 {
		t.Errorf("the client sent %d requests while timers were manual, want 1", n)
	}
	applyAll(t, run, Action{Do: SetTimers, Running: true}, Action{Do: RunPolicy, Policy: Timed, Until: &StopCondition{When: Elapsed, Ms: 3 * timeout}})
	var nodes []raft.NodeID
	var times []int64
	for e := range run.Journal().Events(0) {
		if e.Kind == trace.ClientRequest {
			nodes, times = append(nodes, e.Node), append(times, e.Time)
		}
	}
	if !slices.Equal(nodes, []raft.NodeID{2, 3, 1, 2}) || !slices.Equal(times, []int64{0, 500 + timeout, 500 + 2*timeout, 500 + 3*timeout}) {
		t.Errorf("the client sent requests to %v at %v ms", nodes, times)
	}
}

// Each client immediately follows the redirects that it receives.
func TestClientsFollowTheirOwnRedirects(t *testing.T) {
	run := startRun(t, func(c *Config) {
		c.Clients = Clients{Count: 2, Timeout: 5000}
		c.Timers = Timers{Running: true, ElectionMin: 5000, ElectionMax: 9000, Heartbeat: 50}
	})
	applyAll(t, run, Action{Do: Timeout, Node: 1}, advance500ms, Action{Do: Request, Node: 2, Command: "set x 1"},
		Action{Do: Request, Node: 3, Client: raft.Client + 1, Command: "set y 1"}, advance500ms)
	if applyAll(t, run, Action{Do: Request, Node: 2, Command: "get x"}, advance500ms); countRequests(run) != 6 {
		t.Errorf("got %d requests, want 6 including the redirected ones", countRequests(run))
	}
	got := clientResponses(run)[:4]
	slices.Sort(got)
	if want := []string{"C-2: redirect", "C-2: result y = 1", "client: redirect", "client: result x = 1"}; !slices.Equal(got, want) {
		t.Errorf("unexpected responses %q", got)
	}
}

// A client ignores a redirect that arrives after it has received the result.
func TestLateRedirectIsIgnored(t *testing.T) {
	run := startRun(t, func(c *Config) {
		c.Clients.Timeout = 5000
		c.Timers = Timers{Running: true, ElectionMin: 5000, ElectionMax: 9000, Heartbeat: 50}
	})
	applyAll(t, run, Action{Do: Timeout, Node: 1}, advance500ms, Action{Do: Request, Node: 2, Command: "add x 1"})
	applyAll(t, run, Action{Do: Delay, Message: run.Cluster().lastMessageID, Ms: 300}, Action{Do: Retry, Node: 1}, advance500ms, advance500ms)
	if got := clientResponses(run); !slices.Equal(got, []string{"client: result x = 1", "client: redirect"}) || countRequests(run) != 2 {
		t.Errorf("the client received %q and sent %d requests, want a result, a redirect and 2 requests", got, countRequests(run))
	}
}

// A cluster and its clones have independent lists of pending, held and abandoned requests.
func TestClonedClustersHaveIndependentClients(t *testing.T) {
	c := startCluster(t, func(c *Config) { c.Clients.Count = 2 }, Action{Do: Crash, Node: 1})
	act := func(c *Cluster, actions ...Action) {
		t.Helper()
		for _, a := range actions {
			if err := c.Apply(a); err != nil {
				t.Fatal(err)
			}
		}
	}
	for n := range 12 { // Cover lists with and without spare capacity.
		copies := []*Cluster{c.Clone(), c.Clone()}
		for i, clone := range copies {
			client := raft.Client + raft.NodeID(i)
			act(clone, Action{Do: Request, Node: 1, Client: client, Command: "get x", Hold: HoldResponse})
		}
		for i, clone := range copies {
			if open := clone.clients.pending; len(open) != n+1 || open[n].id.Client() != raft.Client+raft.NodeID(i) {
				t.Fatalf("clone %d has %d pending requests, the last from %s", i, len(open), open[n].id.Client())
			}
		}
		for i, clone := range copies {
			client := raft.Client + raft.NodeID(i)
			act(clone, Action{Do: Request, Node: 1, Client: client, Command: "get y"}, Action{Do: Abandon, Client: client})
		}
		for i, clone := range copies {
			held, abandoned := clone.clients.held, clone.clients.abandoned
			if client := raft.Client + raft.NodeID(i); len(held) != n+1 || held[n].Client() != client || len(abandoned) != n+1 || abandoned[n].Client() != client {
				t.Fatalf("clone %d has held requests %v and abandoned requests %v", i, held, abandoned)
			}
		}
		c = copies[0]
		act(c.Clone(), Action{Do: Abandon, Request: uint32(2*n + 1)})
		if len(c.clients.pending) != n+1 || c.clients.pending[n].id != raft.NewRequestID(raft.Client, uint32(2*n+1)) {
			t.Fatal("abandoning a request in a clone removed it from the original")
		}
	}
}

// A paused node does nothing. Its timers expire during the pause unless its clock is frozen.
func TestPausedNodeTimersExpireUnlessFrozen(t *testing.T) {
	for _, frozen := range []bool{false, true} {
		run := startRun(t, func(c *Config) {
			c.Timers = Timers{Running: true, ElectionMin: 200, ElectionMax: 200, Heartbeat: 50}
			c.Nodes = 1
		})
		applyAll(t, run, Action{Do: RunPolicy, Policy: Timed, Until: &StopCondition{When: Elapsed, Ms: 150}},
			Action{Do: Pause, Node: 1, FreezeClock: frozen}, advance500ms)
		if n := &run.Journal().Last().Nodes[1]; n.CurrentTerm != 0 || n.Paused == trace.NotPaused {
			t.Fatalf("the paused node is in term %d with paused=%t, want term 0 and true", n.CurrentTerm, n.Paused != trace.NotPaused)
		}
		applyAll(t, run, Action{Do: Resume, Node: 1}, Action{Do: RunPolicy, Policy: Timed, Until: &StopCondition{When: Elapsed, Ms: 10}})
		if led := run.Journal().Last().Nodes[1].Role == raft.Leader; led == frozen {
			t.Errorf("FreezeClock=%t: timed out immediately after resuming = %t", frozen, led)
		}
		applyAll(t, run, Action{Do: RunPolicy, Policy: Timed, Until: &StopCondition{When: Elapsed, Ms: 40}})
		if run.Journal().Last().Nodes[1].Role != raft.Leader {
			t.Errorf("FreezeClock=%t: the node never timed out after resuming", frozen)
		}
	}
}

func TestFrozenClockPostponesEveryTimerOfLeader(t *testing.T) {
	c := startCluster(t, func(c *Config) {
		c.Timers = Timers{Running: true, ElectionMin: 200, ElectionMax: 300, Heartbeat: 50}
		c.Nodes = 1
	}, campaign)
	heartbeat, election := c.heartbeatDue[1]-c.now, c.TimeUntilElectionTimeout(1)
	mustApply(t, c, Action{Do: Pause, Node: 1, FreezeClock: true})
	c.now += 500
	mustApply(t, c, Action{Do: Resume, Node: 1})
	if got := c.heartbeatDue[1] - c.now; got != heartbeat {
		t.Errorf("the next heartbeat is due in %d ms, want %d", got, heartbeat)
	}
	if got := c.TimeUntilElectionTimeout(1); got != election {
		t.Errorf("the election timer can expire in %d ms, want %d", got, election)
	}
}

// Overriding one node's rules, timers and clock does not affect the other nodes.
func TestOverridesAffectOnlyOneNode(t *testing.T) {
	slow, election := int64(500), [2]int64{100, 100}
	run := startRun(t, func(c *Config) {
		override := &NodeSettings{Rules: map[string]bool{"preVote": true}, ElectionTimeout: &election, ClockSpeed: new(ClockSpeedOf(slow))}
		if err := c.SetOverrides(map[string]*NodeSettings{"N-2": override}); err != nil {
			t.Fatal(err)
		}
	})
	applyAll(t, run, Action{Do: SetTimers, Running: true}, Action{Do: Timeout, Node: 1}, Action{Do: Timeout, Node: 2})
	s := run.Journal().Last()
	if s.Nodes[1].Role != raft.Candidate || s.Nodes[2].Role != raft.PreCandidate {
		t.Errorf("the roles of N-1 and N-2 are %s and %s, want candidate and pre-candidate", s.Nodes[1].Role, s.Nodes[2].Role)
	}
	if s.Nodes[2].ElectionDue != 200 || s.Nodes[2].Overrides != "preVote on, election timeout 100 ms, clock at 500 ‰" || s.Nodes[1].Overrides != "" {
		t.Errorf("N-2 times out at %d ms and has overrides %q; N-1 has overrides %q", s.Nodes[2].ElectionDue, s.Nodes[2].Overrides, s.Nodes[1].Overrides)
	}
	applyAll(t, run, Action{Do: Override, Node: 1, Overrides: &NodeSettings{ClockSpeed: new(ClockSpeedOf(slow))}})
	if overrides := run.Journal().Last().Nodes[1].Overrides; overrides != "clock at 500 ‰" {
		t.Errorf("N-1 has unexpected overrides %q", overrides)
	}
	applyAll(t, run, Action{Do: Override, Node: 1}, Action{Do: Override, Node: 2}, Action{Do: Timeout, Node: 2})
	if n := &run.Journal().Last().Nodes[2]; n.Overrides != "" || n.Role != raft.Candidate {
		t.Errorf("after its overrides were removed, N-2 is a %s with overrides %q", n.Role, n.Overrides)
	}
	if again, err := SettingsOf(run.Config()).Config(); err != nil || again != run.Config() {
		t.Errorf("the overrides did not round-trip: got %+v, error %v", again.Overrides[2], err)
	}
}
