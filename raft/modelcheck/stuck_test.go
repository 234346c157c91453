package modelcheck

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/tests/randomrun"
	"raftplay/tests/testenv"
)

var livenessStates = flag.Uint64("liveness-states", 150, "number of random states whose liveness verdict is compared with a timed simulation")

// checkLastState returns the verdict for the state at the end of run, and the reason for a violation.
func checkLastState(t *testing.T, run *sim.Run) (Verdict, string) {
	s, err := newSearch(t.Context(), Options{Start: run, Goals: []Goal{{}}, NoReductions: true})
	if err != nil {
		t.Fatal(err)
	}
	c := livenessChecker{checked: map[string]bool{}}
	if c.checkFrontier(s, nil); c.stuck != nil {
		return Violated, c.Reason
	}
	return Result{Liveness: &c.LivenessReport}.LivenessVerdict(), ""
}

// commitsInSimulation reports whether the simulator, under the assumptions of CheckLiveness, commits a
// command that is sent between 2 and 30 seconds after the end of start. That run must have manual timers
// and no messages in flight. Each value of attempt selects different random timeouts.
func commitsInSimulation(t *testing.T, start *sim.Run, attempt int) bool {
	c := start.Cluster().Clone()
	apply := func(a sim.Action) {
		if err := c.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	if attempt > 0 {
		c.Reseed(uint64(attempt))
	}
	for _, n := range c.State().Nodes[1:] {
		if !n.Up {
			_ = c.Apply(sim.Action{Do: sim.Restart, Node: n.ID}) // A node that has shut down may refuse.
		}
	}
	apply(sim.Action{Do: sim.SetTimers, Running: true})
	var probed [raft.MaxNodes + 1]raft.Term
	command := "set warm-up 1"
	for ms := 0; ms < 30_000; ms += 20 {
		if ms == 2000 {
			command = probeCommand
			clear(probed[:])
		}
		for _, n := range c.State().Nodes[1:] {
			if slices.ContainsFunc(n.StateMachine, func(p raft.Pair) bool { return p.Key == "liveness" }) {
				return true
			}
			if n.Up && n.Role == raft.Leader && n.TransferTarget == raft.None && probed[n.ID] != n.CurrentTerm {
				probed[n.ID] = n.CurrentTerm
				apply(sim.Action{Do: sim.Request, Node: n.ID, Command: command})
			}
		}
		apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 20}})
	}
	return false
}

// dropMessages drops every message that is in flight to a node.
func dropMessages(t *testing.T, run *sim.Run) {
	for _, p := range slices.Collect(inFlightPackets(run.Journal().Last().Clone())) {
		if !p.To.IsClient() && p.Hold != trace.HeldOnLink {
			applyAll(t, run, sim.Action{Do: sim.Drop, Message: p.ID})
		}
	}
}

func TestLivenessVerdictsGiveReasons(t *testing.T) {
	type actions = []sim.Action
	cut := func(from, to raft.NodeID) sim.Action { return sim.Action{Do: sim.CutLink, Node: from, To: to} }
	at := func(verb sim.Verb, id raft.NodeID) sim.Action { return sim.Action{Do: verb, Node: id} }
	request := func(command string) sim.Action { return sim.Action{Do: sim.Request, Node: 1, Command: command} }
	drain, deaf := sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}, actions{cut(2, 1), cut(3, 1)}
	const blocked = "The link from N-2 to N-1 is cut. The link from N-3 to N-1 is cut. The cluster recovers if you heal the network."
	for name, c := range map[string]struct {
		nodes   int
		rules   string  // the rules to turn on
		actions actions // what happens after N-1 is elected
		reason  string  // part of the reason, or empty if liveness holds
	}{
		"deaf leader":                   {3, "", deaf, blocked},
		"deaf leader, sticky followers": {3, "preVote leaderStickiness", deaf, blocked},
		"deaf leader, check-quorum":     {3, "preVote leaderStickiness checkQuorum", deaf, ""},
		"half-deaf leader":              {3, "", deaf[:1], ""},
		"mute leader":                   {3, "preVote leaderStickiness", actions{cut(1, 2), cut(1, 3)}, ""},
		"one follower is free":          {3, "", append(actions{cut(1, 3)}, deaf...), ""},
		"one follower is free, pre-vote": {3, "preVote", append(actions{cut(1, 3)}, deaf...),
			"if you heal the network."},
		"one-way ring":                {3, "checkQuorum", actions{cut(1, 2), cut(2, 3), cut(3, 1)}, "if you heal the network."},
		"paused majority":             {3, "", actions{at(sim.Pause, 2), at(sim.Pause, 3)}, "if you resume N-2."},
		"crashed majority":            {3, "", actions{at(sim.Crash, 2), at(sim.Crash, 3)}, ""},
		"only a learner is connected": {3, "", actions{request("demote N-3"), drain, at(sim.Isolate, 1)}, "if you heal the network."},
		"joint configuration": {2, "jointConsensus", actions{at(sim.Isolate, 2), request("leave N-2")},
			"and then reconnect N-1 and N-2."},
		"outdated hub": {5, "", actions{cut(1, 2), request("set x 1"), drain, at(sim.Isolate, 1), cut(3, 4), cut(4, 5), cut(5, 3)},
			"if you heal the network."},
	} {
		run := newRun(t, func(config *sim.Config) {
			config.Nodes = c.nodes
			for _, rule := range raft.RuleList {
				if slices.Contains(strings.Fields(c.rules), rule.Name) {
					config.SetRule(rule, true)
				}
			}
		})
		applyAll(t, run, append(actions{at(sim.Timeout, 1), drain, request("set x 0"), drain}, c.actions...)...)
		dropMessages(t, run)
		verdict, reason := checkLastState(t, run)
		if commits := commitsInSimulation(t, run, 0); verdict == Unknown || commits != (c.reason == "") || commits != (verdict == Holds) ||
			!strings.Contains(reason, c.reason) {
			t.Errorf("%s: verdict %s, but the simulation commits: %t. %s", name, verdict, commits, reason)
		}
	}
}

// newRandomState returns a run with random rules, timers, members and faults, and no messages in flight.
func newRandomState(t *testing.T, seed uint64) *sim.Run {
	traffic := randomrun.Mix{}.Verbs(3, sim.Timeout, sim.Deliver).Verbs(1, sim.Drop, sim.Crash, sim.Restart, sim.Transfer, sim.CutLink, sim.Heal, sim.Compact).
		Moves(8, randomrun.Policy(sim.Drain, 30)).
		Moves(4, randomrun.Request("set x VALUE", "set y VALUE", "join NODE", "leave NODE", "learner NODE", "demote NODE").AtLeader())
	g := randomrun.New(seed, traffic)
	run := newRun(t, func(c *sim.Config) {
		c.Seed, c.Nodes, c.Rules, c.Disk.Buffered = seed, 2+g.Rand.IntN(4), raft.Profiles[g.Rand.IntN(len(raft.Profiles))].Rules, g.Rand.IntN(5) == 0
		for _, rule := range []*bool{&c.Rules.PreVote, &c.Rules.LeaderStickiness, &c.Rules.CheckQuorum, &c.Rules.JointConsensus} {
			*rule = g.Rand.IntN(2) == 0
		}
		for _, rule := range raft.RuleList {
			if rule.Kind == raft.Liveness && g.Rand.IntN(10) == 0 {
				c.SetRule(rule, false)
			}
		}
		if g.Rand.IntN(10) == 0 {
			c.Timers.Heartbeat = 400
		}
	})
	g.Try(run, g.Rand.IntN(60))
	g.Mix = randomrun.Mix{}.Verbs(10, sim.CutLink).Verbs(1, sim.Pause, sim.Crash, sim.Isolate).
		Moves(4, randomrun.Verb(sim.CutLink).With(func(d *randomrun.Draw, a *sim.Action) { a.To = d.Leader() }))
	g.Try(run, g.Rand.IntN(3*run.Config().Nodes))
	dropMessages(t, run)
	return run
}

// A few states are races, in which the simulation itself can end either way. Only the others must agree.
func TestLivenessAgreesWithTimedSimulation(t *testing.T) {
	counts, unknownButCommits, races, disagreements := map[Verdict]uint64{}, 0, 0, 0
	for seed := *firstSeed; seed < *firstSeed+testenv.SampleSize(*livenessStates); seed++ {
		run := newRandomState(t, seed)
		verdict, reason := checkLastState(t, run)
		counts[verdict]++
		switch commits := commitsInSimulation(t, run, 0); {
		case verdict == Unknown:
			unknownButCommits += int(boolToBit(commits))
		case commits == (verdict == Holds):
		case slices.ContainsFunc([]int{1, 2, 3, 4, 5, 6, 7, 8}, func(attempt int) bool { return commitsInSimulation(t, run, attempt) != commits }):
			races++
			t.Logf("seed %d: verdict %s, but the simulation agrees only for some timeouts", seed, verdict)
		default:
			disagreements++
			t.Errorf("seed %d: verdict %s, but the simulation commits: %t. %s", seed, verdict, commits, reason)
		}
	}
	t.Logf("%v; %d unknown states commit in the simulation; %d races; %d disagreements", counts, unknownButCommits, races, disagreements)
	if n := testenv.SampleSize(*livenessStates); n >= 100 && (counts[Holds] < n/10 || counts[Violated] < n/10 || counts[Unknown] > n/10 || uint64(races) > n/100) {
		t.Errorf("too few states have a definite verdict: %v, %d races", counts, races)
	}
}
