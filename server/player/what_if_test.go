package player

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
	"raftplay/tests/randomrun"
)

// playRandomRun returns a run of five nodes in which a user sends commands and causes faults.
func playRandomRun(t *testing.T, seed uint64, isTimed bool) (*sim.Run, randomrun.Generator) {
	t.Helper()
	config := sim.DefaultConfig()
	config.Nodes, config.Seed, config.Timers.Running = 5, seed, isTimed
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	generator := randomrun.New(seed, randomrun.PlaygroundMix(isTimed))
	generator.Try(run, 50)
	return run, generator
}

// listOutcomes describes every change of a role, term or commit index through the given time, in simulated ms.
// It also lists the user's crashes and commands, and the requests that nodes answer other than the message ignored, so that
// their order within one millisecond is compared too.
func listOutcomes(journal *trace.Journal, end int64, ignored trace.MessageID) (outcomes []string) {
	for e := range journal.Events(0) {
		isAnswered := e.Kind == trace.Handle && len(e.NewMessages) > 0 && e.Message != ignored
		isByUser := e.Kind == trace.Crash || e.Kind == trace.ClientRequest
		if (isAnswered || isByUser) && e.Time < end {
			outcomes = append(outcomes, fmt.Sprint(e.Time, e.Node, e.Kind))
		}
		for _, c := range e.Changes {
			isOutcome := c.Field == trace.Role || c.Field == trace.CurrentTerm || c.Field == trace.CommitIndex
			if isOutcome && e.Time < end {
				outcomes = append(outcomes, fmt.Sprint(e.Time, e.Node, c))
			}
		}
	}
	return outcomes
}

// findHarmlessHeartbeats returns the heartbeats that only reset a timer. The next heartbeat on the same link resets it
// again before it would have expired, and neither the heartbeat nor its reply changes anything else.
func findHarmlessHeartbeats(journal *trace.Journal) (harmless []trace.MessageID) {
	type delivery struct {
		id, reply trace.MessageID
		deadline  int64 // when the receiver's timer would have expired without the heartbeat
	}
	latest := map[raft.NodeID]delivery{}
	isIdle := map[trace.MessageID]bool{}
	state := trace.NewState(journal.Nodes())
	for e := range journal.Events(0) {
		var deadline int64
		if !e.Node.IsClient() {
			deadline = state.Nodes[e.Node].ElectionDue
		}
		state.Apply(e)
		changesState := slices.ContainsFunc(e.Changes, func(c trace.Change) bool { return c.Field != trace.ElectionDue && c.Field != trace.ContactUntil })
		if e.Kind != trace.Handle || changesState || len(e.Entries) > 0 {
			if e.Kind != trace.Send && e.Kind != trace.Heartbeat {
				clear(latest)
			}
			continue
		}
		isIdle[e.Message] = len(e.NewMessages) == 0
		if len(e.NewMessages) != 1 || e.NewMessages[0].Type != raft.AppendEntriesReply {
			continue
		}
		if previous, ok := latest[e.Node]; ok && isIdle[previous.reply] && e.Time < previous.deadline {
			harmless = append(harmless, previous.id)
		}
		latest[e.Node] = delivery{e.Message, e.NewMessages[0].ID, deadline}
	}
	return harmless
}

func TestDroppingHarmlessMessageChangesNoLeaderTermOrCommit(t *testing.T) {
	cases := 0
	for seed := range uint64(60) {
		run, generator := playRandomRun(t, seed, true)
		harmless := findHarmlessHeartbeats(run.Journal())
		generator.Rand.Shuffle(len(harmless), func(i, j int) { harmless[i], harmless[j] = harmless[j], harmless[i] })
		harmless = harmless[:min(6, len(harmless))]
		cases += len(harmless)
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			for _, id := range harmless {
				result, err := WhatIf(run, []sim.Action{{Do: sim.Drop, Message: id}}, budget.DefaultLimits())
				if err != nil || result.StopReason != "" {
					t.Fatalf("dropping m%d: error %v, stop reason %q", id, err, result.StopReason)
				}
				end := run.Journal().Last().Time
				if got, want := listOutcomes(result.Run.Journal(), end, id), listOutcomes(run.Journal(), end, id); !slices.Equal(got, want) {
					t.Errorf("dropping m%d changed the outcomes. Replay: go test ./server/player -run '%s$'\n got %v\nwant %v", id, t.Name(), got, want)
				}
			}
		})
	}
	if cases < 150 {
		t.Errorf("only %d heartbeats were harmless, want at least 150", cases)
	}
}

// electByHand returns a run without timers in which N-1 wins with the vote of N-2, whose RequestVote is m1. The
// RequestVote for N-3, m2, is dropped.
func electByHand(t *testing.T, later ...sim.Action) *sim.Run {
	t.Helper()
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	election := []sim.Action{{Do: sim.Timeout, Node: 1}, {Do: sim.Drop, Message: 2}, {Do: sim.Deliver, Message: 1}, {Do: sim.Deliver, Message: 3}}
	for _, a := range append(election, later...) {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	return run
}

func TestWhatIfSkipsAndCountsImpossibleActions(t *testing.T) {
	run := electByHand(t, sim.Action{Do: sim.Crash, Node: 3}, sim.Action{Do: sim.Heartbeat, Node: 1})
	result, err := WhatIf(run, []sim.Action{{Do: sim.Drop, Message: 1}}, budget.DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	if len(result.Actions) != 2 || result.Actions[1].Do != sim.Crash || !slices.Equal(result.Shifts, [][2]int{{4, 3}, {6, 4}}) {
		t.Errorf("got actions %+v and shifts %v, want the drop and the crash, which is shifted by one", result.Actions, result.Shifts)
	}
	if result.Skipped != 2 || result.StopReason != "" {
		t.Errorf("skipped %d actions with stop reason %q, want to skip the vote and the heartbeat", result.Skipped, result.StopReason)
	}
}

func TestWhatIfStopsAtEventLimit(t *testing.T) {
	run, generator := playRandomRun(t, 1, true)
	limits := budget.DefaultLimits()
	limits.Events = 1
	result, err := WhatIf(run, generator.WhatIf(run.Journal()), limits)
	if err != nil || !strings.Contains(result.StopReason, "too long") || result.Run.Journal().Len() > result.ForkPoint+maxChanges {
		t.Errorf("got error %v and stop reason %q, want a run that stops after the change", err, result.StopReason)
	}
}

func TestInvalidWhatIfIsRejected(t *testing.T) {
	run := electByHand(t, sim.Action{Do: sim.Request, Node: 2, Command: "get x"})
	drop := sim.Action{Do: sim.Drop, Message: 1}
	for want, changes := range map[string][]sim.Action{
		"instead has 0 actions":                    {},
		"instead has 16 actions":                   slices.Repeat([]sim.Action{drop}, 16),
		`action 2 of instead: the verb is "crash"`: {drop, {Do: sim.Crash, Node: 1, Message: 3}},
		"m1 is listed twice":                       {drop, drop},
		"m4 was neither delivered nor dropped":     {{Do: sim.Drop, Message: 4}},
		"m1 was not dropped, so":                   {{Do: sim.Deliver, Message: 1}},
		"m2 was dropped, so":                       {{Do: sim.Delay, Message: 2}},
		"the delay is -1 ms":                       {{Do: sim.Delay, Message: 1, Ms: -1}},
		"there is no message m3":                   {drop, {Do: sim.Drop, Message: 3}},
		"hold it when you send the command":        {{Do: sim.Drop, Message: 6}},
	} {
		if _, err := WhatIf(run, changes, budget.DefaultLimits()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: error = %v, want %q", changes, err, want)
		}
	}
}

func TestWhatIfRetriesOnlyIfTheClientStillHasAReason(t *testing.T) {
	const (
		add     = "request: {node: N-1, command: add x 5, hold: response}, "
		lost    = add + "drain, drop: {to: client}, "
		another = "request: {node: N-1, command: add y 1}, drain, "
		timed   = "timers: running, request: {node: N-1, command: add x 5}, wait: 45, drop: {to: client}, "
	)
	for name, c := range map[string]struct {
		steps             string
		requests, skipped int
	}{
		"lost response":      {lost + "retry: N-1, drain", 1, 1},
		"two retries":        {lost + "retry: N-2, retry: N-1, drain", 1, 2},
		"earlier request":    {lost + another + "retry: {node: N-1, request: 1}, drain", 2, 1},
		"lost request":       {"request: {node: N-1, command: add x 5, hold: request}, drop: {from: client}, retry: N-1, drain", 1, 1},
		"lost AppendEntries": {"crash: N-3, request: {node: N-1, command: add x 5}, drop: {to: N-2}, retry: N-1, drain", 1, 1},
		"running timers":     {timed + "wait: 100, retry: N-1, wait: 100", 1, 1},
		"response in flight": {timed + "retry: N-1, wait: 100", 1, 1},
		"second client": {"request: {client: C-2, node: N-1, command: get x, hold: response}, drain, drop: {to: C-2}, " +
			"retry: {client: C-2, node: N-1}, drain", 1, 1},
		"lost redirect":      {"request: {node: N-2, command: add x 5, hold: response}, drop: {to: client}, retry: N-1, drain", 2, 0},
		"unanswered request": {lost + "request: {node: N-2, command: add y 1}, retry: N-1, drain", 3, 0},
		"deliberate repeat":  {lost + another + "retry: N-1, drain", 3, 0},
	} {
		t.Run(name, func(t *testing.T) {
			run, _ := playSource(t, "clients: {count: 2}\nnetwork: {latency: 12}\nsteps: [timeout: N-1, drain, "+c.steps+"]")
			var changes []sim.Action
			for e := range run.Journal().Events(0) {
				if e.Kind == trace.Drop {
					changes = append(changes, sim.Action{Do: sim.Deliver, Message: e.Message})
				}
			}
			result := mustWhatIf(t, run, changes...)
			requests := listMessages(result.Run, func(m trace.Message) bool { return m.Type == raft.ClientRequest })
			if len(requests) != c.requests || result.Skipped != c.skipped {
				t.Errorf("sent %d requests and skipped %d actions, want %d and %d", len(requests), result.Skipped, c.requests, c.skipped)
			}
		})
	}
}

func TestNewTimersSurviveWhatIfAndRerun(t *testing.T) {
	config := sim.DefaultConfig()
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	change := sim.Action{Do: sim.SetNetwork, Timers: &sim.TimerDurations{ElectionTimeout: &[2]int64{600, 1200}}}
	for _, a := range []sim.Action{{Do: sim.Timeout, Node: 1}, {Do: sim.RunPolicy, Policy: sim.Drain}, change} {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	whatIf, err := WhatIf(run, []sim.Action{{Do: sim.Drop, Message: 1}}, budget.DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	config.Rules.PreVote = true
	rerun, err := Rerun(run, lang.Untitled(run.Config()), config, budget.DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	for name, changed := range map[string]*sim.Run{"what-if": whatIf.Run, "rerun": rerun.Run} {
		if got, want := changed.Cluster().Timers(), run.Cluster().Timers(); got != want {
			t.Errorf("the %s has the timers %+v, want %+v", name, got, want)
		}
	}
}
