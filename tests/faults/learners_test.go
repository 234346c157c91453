package faults

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// learnerRequest returns a request that adds, promotes, demotes or removes a learner, or that
// changes voters and learners together.
func (g *generator) learnerRequest() sim.Action {
	leader := g.likelyLeader()
	config := g.state.Nodes[leader].Configuration
	pick := func(nodes raft.NodeSet) raft.NodeID {
		if nodes == 0 || g.chance(10) {
			return g.node()
		}
		return nodes.IDs()[g.IntN(nodes.Len())]
	}
	var command string
	switch g.IntN(8) {
	case 0, 1:
		command = "learner " + pick(raft.FirstNodes(min(g.size()+1, 9))&^config.Members()).String()
	case 2, 3:
		command = "promote " + pick(config.Learners).String()
	case 4, 5:
		command = "demote " + pick(config.Voters).String()
	case 6:
		command = "leave " + pick(config.Learners).String()
	default:
		voters := g.nodeSubset()
		command = "members " + raft.Configuration{Voters: voters, Learners: g.nodeSubset() &^ voters}.String()
	}
	return sim.Action{Do: sim.Request, Node: leader, Command: command}
}

// playLearnerSchedule plays a random schedule with many learner requests, and with enough
// deliveries for most of them to complete.
func playLearnerSchedule(seed uint64) *generator {
	r := rand.New(rand.NewPCG(seed, 1))
	config := randomConfig(r)
	config.Rules.StrictTimerReset, config.Rules.TermInPreVoteReply = true, true // Without these rules, elections can livelock.
	g := &generator{Rand: r, harness: newHarness(config)}
	for range 150 {
		switch k := g.IntN(10); {
		case k < 2:
			g.apply(step{Action: g.learnerRequest()})
		case k < 4:
			g.apply(step{Action: sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 60}})
		default:
			g.apply(g.next())
		}
	}
	return g
}

// forEachLearnerSeed calls test with consecutive seeds, and stops at the first error.
func forEachLearnerSeed(t *testing.T, test func(seed uint64) error) {
	for i := range uint64(scaled(400)) {
		if err := test(*firstSeed + i); err != nil {
			t.Fatalf("%v\nreplay it with: go test ./tests/faults -run %s -seed %d", err, t.Name(), *firstSeed+i)
		}
	}
}

// learnerMonitor checks the events of a run against the rules for learners.
type learnerMonitor struct {
	everVoter  raft.NodeSet // everVoter holds the nodes that any configuration has listed as a voter.
	promotions int
}

// check returns an error if the event, which changed its node from before to after, treats a learner
// as a voter.
func (m *learnerMonitor) check(e *trace.Event, before raft.Visible, after *trace.NodeState, rules raft.Rules) error {
	config := after.Configuration
	m.everVoter |= config.AllVoters()
	if after.Role != raft.Follower && !m.everVoter.Has(e.Node) {
		return fmt.Errorf("%s is a %s but was never a voter", e.Node, after.Role)
	}
	for _, created := range e.NewMessages {
		asksForSupport := created.Type == raft.RequestVote || created.Type == raft.PreVote || created.Type == raft.TimeoutNow
		delayed := e.Kind == trace.Flush || e.Kind == trace.Duplicate // The message may stem from an earlier configuration.
		if asksForSupport && !delayed && config.IsLearner(created.To) && before.Configuration.IsLearner(created.To) {
			return fmt.Errorf("%s sends %s to the learner %s", e.Node, created.Type, created.To)
		}
	}
	if after.Role != raft.Leader || before.Role != raft.Leader {
		return nil
	}
	for _, id := range (before.Configuration.Learners & config.Voters).IDs() {
		m.promotions++
		if rules.LearnerCatchUp && !before.Joining.Has(id) {
			return fmt.Errorf("%s promotes %s without a catch-up round", e.Node, id)
		}
	}
	for _, id := range config.Learners.Without(e.Node).IDs() {
		if after.Progress[id].NextIndex == 0 {
			return fmt.Errorf("%s does not replicate to the learner %s", e.Node, id)
		}
	}
	if after.CommitIndex > before.CommitIndex && config == before.Configuration {
		stored := 0
		for _, id := range config.Voters.IDs() {
			if id == e.Node || after.Progress[id].MatchIndex >= after.CommitIndex {
				stored++
			}
		}
		if 2*stored <= config.Voters.Len() {
			return fmt.Errorf("%s commits entry %d with %d of %d voters", e.Node, after.CommitIndex, stored, config.Voters.Len())
		}
	}
	return nil
}

// Under random faults, learners receive the log but take no part in elections, transfers or commits,
// and no invariant is violated.
func TestLearnersNeverActAsVoters(t *testing.T) {
	promotions, demotedLeaders := 0, 0
	forEachLearnerSeed(t, func(seed uint64) error {
		g := playLearnerSchedule(seed)
		if v := g.checker.Violations(); len(v) > 0 {
			return fmt.Errorf("%s", v[0])
		}
		if w := g.checker.Warnings(); len(w) > 0 {
			return fmt.Errorf("%s", w[0])
		}
		var monitor learnerMonitor
		state := trace.NewState(g.run.Config().Nodes)
		for e := range g.run.Journal().Events(0) {
			if e.Node == raft.None || int(e.Node) >= len(state.Nodes) {
				state.Apply(e)
				continue
			}
			before := state.Nodes[e.Node].Visible
			state.Apply(e)
			if err := monitor.check(e, before, &state.Nodes[e.Node], g.run.Config().Rules); err != nil {
				return fmt.Errorf("event %d: %w", e.Seq, err)
			}
		}
		promotions += monitor.promotions
		demotedLeaders += g.notes[raft.NoteLeaderDemoted]
		return nil
	})
	if want := scaled(20); promotions < want || demotedLeaders < want {
		t.Errorf("the schedules had %d promotions and %d demoted leaders, want at least %d of each", promotions, demotedLeaders, want)
	}
}

// From any state, forcing a configuration on any nodes is not reported as a problem, and those nodes
// then commit an entry without the others.
func TestForcedConfigurationRestoresAvailability(t *testing.T) {
	forEachLearnerSeed(t, func(seed uint64) error {
		g := playLearnerSchedule(seed)
		do := func(a sim.Action) { g.apply(step{Action: a}) }
		survivors := g.nodeSubset()
		if wiped := g.node(); g.chance(20) {
			do(sim.Action{Do: sim.Crash, Node: wiped})
			do(sim.Action{Do: sim.Wipe, Node: wiped})
		}
		findings := len(g.checker.Violations()) + len(g.checker.Warnings())
		do(sim.Action{Do: sim.ForceConfiguration, Nodes: survivors})
		if len(g.checker.Violations())+len(g.checker.Warnings()) > findings {
			return fmt.Errorf("forcing %s is reported: %v %v", survivors, g.checker.Violations(), g.checker.Warnings())
		}
		g.heal()
		for _, id := range raft.FirstNodes(g.size()).IDs() {
			if survivors.Has(id) {
				do(sim.Action{Do: sim.EditNode, Node: id, Clear: sim.BothQueues})
			} else {
				do(sim.Action{Do: sim.Crash, Node: id})
			}
		}
		commits := g.notes[raft.NoteCommitted]
		for range 40 {
			g.wait(200)
			if g.notes[raft.NoteCommitted] > commits {
				return nil
			}
			do(sim.Action{Do: sim.Request, Node: g.likelyLeader(), Command: "set k 1"}) // A leader may not append a no-op.
		}
		return fmt.Errorf("%s commit nothing in the forced configuration", survivors)
	})
}
