package faults

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// step is one action of a fault schedule. It identifies messages by their properties instead of
// their IDs, so that it stays meaningful when the shrinker removes earlier steps.
type step struct {
	sim.Action
	Message, After messageRef
}

// messageRef identifies a pending message as the Nth (0-based) of its type on its link.
type messageRef struct {
	From, To raft.NodeID
	Type     raft.MessageType
	Nth      int
}

// harness runs a fault schedule on a cluster and passes every event to an invariant checker.
type harness struct {
	run      *sim.Run
	rules    raft.Rules   // cluster-wide rules
	state    *trace.State // current state of the run
	checker  *invariant.Checker
	requests requestOracle
	applied  []sim.Action // actions that the simulator accepted
	notes    map[raft.NoteCode]int
	events   int
}

func newHarness(config sim.Config) *harness {
	run, err := sim.NewRun(config)
	if err != nil {
		panic(err)
	}
	a := &harness{
		run:      run,
		rules:    config.Rules,
		state:    run.Journal().Last(),
		checker:  invariant.NewChecker(config.Nodes),
		requests: newRequestOracle(),
		notes:    map[raft.NoteCode]int{},
	}
	a.checkNewEvents()
	return a
}

// checkNewEvents passes the events since the last call to the checker, counts their notes and
// returns them.
func (a *harness) checkNewEvents() []*trace.Event {
	events := slices.Collect(a.run.Journal().Events(a.events))
	a.events += len(events)
	for _, e := range events {
		a.checker.Check(e)
		a.requests.observe(a.run.Journal(), e)
		for n := range e.Notes.All() {
			a.notes[n.Code]++
		}
	}
	a.requests.checkState(a.state, &a.rules)
	return events
}

// safetyFailure returns the first invariant violation or broken promise to a client, or nil.
func (a *harness) safetyFailure() error {
	if v := a.checker.Violations(); len(v) > 0 {
		return errors.New(v[0].String())
	}
	return a.requests.failure
}

// do applies an action, unless it is not possible.
func (a *harness) do(action sim.Action) { a.apply(step{Action: action}) }

// apply performs a step and returns its events. A step that is not possible is skipped.
func (a *harness) apply(s step) []*trace.Event {
	action := s.Action
	if s.Message != (messageRef{}) {
		if action.Message = a.find(s.Message); action.Message == 0 {
			return nil
		}
	}
	if s.After != (messageRef{}) {
		if action.After = a.find(s.After); action.After == 0 {
			return nil
		}
	}
	if a.run.Apply(action) != nil {
		return nil
	}
	a.applied = append(a.applied, action)
	return a.checkNewEvents()
}

// find returns the ID of the pending message that m refers to, or 0.
func (a *harness) find(m messageRef) trace.MessageID {
	nth := m.Nth
	for _, q := range [][]trace.Packet{a.inbox(m.To), a.outbox(m.From)} {
		for i := range q {
			if q[i].From == m.From && q[i].To == m.To && q[i].Type == m.Type {
				if nth == 0 {
					return q[i].ID
				}
				nth--
			}
		}
	}
	return 0
}

// inbox returns the pending messages for id. It returns nil for a node whose join was removed by
// shrinking.
func (a *harness) inbox(id raft.NodeID) []trace.Packet {
	if id.IsClient() {
		return a.state.Client.All()
	}
	if int(id) >= len(a.state.Nodes) {
		return nil
	}
	return a.state.Nodes[id].Inbox.All()
}

// outbox returns the unsent messages of id. Clients have no outbox.
func (a *harness) outbox(id raft.NodeID) []trace.Packet {
	if int(id) >= len(a.state.Nodes) {
		return nil
	}
	return a.state.Nodes[id].Outbox.All()
}

// refOf returns a reference to the pending message id.
func (a *harness) refOf(id trace.MessageID) messageRef {
	p := a.state.FindPending(id)
	m := messageRef{From: p.From, To: p.To, Type: p.Type}
	for a.find(m) != id {
		m.Nth++
	}
	return m
}

// generator produces a random fault schedule. It inspects the cluster to favor effective steps,
// such as requests to leaders and restarts of crashed nodes.
type generator struct {
	*rand.Rand
	*harness
	basicOnly bool    // excludes membership changes, snapshots, transfers, flushes and patterns
	pending   pattern // remaining steps of the current pattern
}

// size returns the current number of nodes.
func (g *generator) size() int { return len(g.state.Nodes) - 1 }

func (g *generator) chance(percent int) bool { return g.IntN(100) < percent }

// randomConfig returns a random cluster configuration. It varies the size, profile, network, timers
// and the rules that are not needed for safety.
func randomConfig(r *rand.Rand) sim.Config {
	chance := func(percent int) bool { return r.IntN(100) < percent }
	c := sim.DefaultConfig()
	c.Nodes = []int{1, 1, 2, 2, 3, 3, 3, 3, 3, 4, 5, 5, 6, 7, 9}[r.IntN(15)]
	profile := []string{"paper", "production"}[r.IntN(2)]
	p, err := raft.ProfileByName(profile)
	if err != nil {
		panic(err)
	}
	c.Rules = p.Rules
	for _, rule := range raft.RuleList {
		switch {
		case rule.ID == raft.RulePreVote || rule.ID == raft.RuleCheckQuorum:
			rule.Set(&c.Rules, chance(50))
		case rule.ID == raft.RuleSnapshotDiscardsLog: // without this rule, a leader overestimates what a follower has stored and the checker warns
		case rule.ID == raft.RuleRespondsOnlyIfAsked || rule.ID == raft.RuleIgnoresRemovedNodes: // off only in the raftengine profile
		case rule.Kind != raft.Safety && rule.Kind != raft.Dialect && chance(15):
			rule.Set(&c.Rules, !rule.IsEnabled(c.Rules))
		}
	}
	c.Rules.ReadIndex, c.Rules.LeaseReads = chance(50), false
	c.Rules.SnapshotAfter, c.Rules.ChunkSize = r.IntN(2)*(1+r.IntN(6)), 1+r.IntN(3)
	c.Rules.MaxSessions = 1 + r.IntN(4)
	c.Rules.RetainEntries = max(0, r.IntN(8)-4)
	c.Disk.Buffered = chance(25)
	if chance(30) {
		c.Rules.MaxEntries = 1 + r.IntN(4)
	}
	c.Timers.Running = chance(30)
	c.ManualSend = chance(30)
	if chance(30) {
		c.Network = sim.Network{LatencyMin: 0, LatencyMax: int64(r.IntN(60)), Loss: r.IntN(150), Duplicate: r.IntN(150), Reorder: chance(50)}
	}
	c.Clients = sim.Clients{Count: 1 + r.IntN(3)}
	if c.Seed = r.Uint64(); chance(15) {
		c = withLeaseReads(c)
	}
	if chance(30) && c.Rules.ExactlyOnce {
		c.Clients.Timeout = int64(20 + r.IntN(400))
	}
	if chance(30) {
		override := randomOverride(r, c.Rules.LeaseReads)
		if err := c.SetOverrides(map[string]*sim.NodeSettings{raft.NodeID(1 + r.IntN(c.Nodes)).String(): &override}); err != nil {
			panic(err)
		}
	}
	return c
}

// withLeaseReads enables lease reads in c. Leases depend on clocks, so it also starts the timers.
// It also makes nodes ignore a delayed TimeoutNow, which would let them bypass a later lease.
func withLeaseReads(c sim.Config) sim.Config {
	c.Rules.ReadIndex, c.Rules.LeaseReads, c.Rules.LeaderStickiness = true, true, true
	c.Rules.IgnoresOldTimeoutNow, c.Timers.Running = true, true
	return c
}

// randomOverride returns a per-node override with clock skew, its own election timeout and some
// optional rules. With leases, it changes no rules and keeps the skew within the tolerated drift.
func randomOverride(r *rand.Rand, leases bool) sim.NodeSettings {
	if leases {
		clock, shortest := int64(950+r.IntN(100)), int64(30+r.IntN(1000))
		return sim.NodeSettings{ClockSpeed: new(sim.ClockSpeedOf(clock)), ElectionTimeout: &[2]int64{shortest, shortest + int64(r.IntN(200))}}
	}
	clock, shortest := int64(250+r.IntN(2000)), int64(50+r.IntN(300))
	override := sim.NodeSettings{
		ClockSpeed:      new(sim.ClockSpeedOf(clock)),
		ElectionTimeout: &[2]int64{shortest, shortest + int64(r.IntN(200))},
		Rules:           map[string]bool{},
	}
	for _, name := range []string{"preVote", "leaderStickiness", "checkQuorum", "fastBackup", "pipelining", "leaderNoOp"} {
		if r.IntN(3) == 0 {
			override.Rules[name] = r.IntN(2) == 0
		}
	}
	return override
}

// node returns a random node.
func (g *generator) node() raft.NodeID { return raft.NodeID(1 + g.IntN(g.size())) }

// nodeSubset returns a random non-empty set of nodes, which is a proper subset if there is more
// than one node.
func (g *generator) nodeSubset() raft.NodeSet {
	if g.size() == 1 {
		return raft.SetOf(1)
	}
	return raft.NodeSet(1+g.IntN(1<<g.size()-2)) << 1
}

// likelyLeader returns a leader with 90% probability if there is one, and otherwise a random node.
func (g *generator) likelyLeader() raft.NodeID {
	if id := g.findNode(func(n *trace.NodeState) bool { return n.Role == raft.Leader }); id != raft.None && g.chance(90) {
		return id
	}
	return g.node()
}

// findNode returns a node that satisfies matches, searching from a random position, or raft.None.
func (g *generator) findNode(matches func(*trace.NodeState) bool) raft.NodeID {
	from := g.IntN(g.size())
	for i := range g.size() {
		if n := &g.state.Nodes[1+(from+i)%g.size()]; matches(n) {
			return n.ID
		}
	}
	return raft.None
}

// pendingMessage returns a random message from the nodes' queues, or false if they are all empty.
func (g *generator) pendingMessage() (messageRef, bool) {
	id := g.findNode(func(n *trace.NodeState) bool { return n.Inbox.Len()+n.Outbox.Len() > 0 })
	if id == raft.None {
		return messageRef{}, false
	}
	n := &g.state.Nodes[id]
	at := g.IntN(n.Inbox.Len() + n.Outbox.Len())
	if at < n.Inbox.Len() {
		return g.refOf(n.Inbox.At(at).ID), true
	}
	return g.refOf(n.Outbox.At(at - n.Inbox.Len()).ID), true
}

// messageVerbs are the actions on a single message. Repetition sets their relative probability.
var messageVerbs = []sim.Verb{sim.Deliver, sim.Deliver, sim.Deliver, sim.Deliver, sim.Deliver, sim.Drop,
	sim.Delay, sim.Release, sim.Duplicate, sim.Duplicate, sim.Reorder}

// next returns a random step that the cluster's rules are meant to tolerate. It duplicates requests
// only if they are deduplicated, and does not interfere with time if lease reads are on.
func (g *generator) next() step {
	for {
		s := g.anyStep()
		rules := g.run.Config().Rules
		twice := s.Do == sim.Retry || s.Do == sim.Duplicate && s.Message.Type == raft.ClientRequest
		tampers := s.Do == sim.Timeout || s.Do == sim.Campaign || s.Do == sim.SetTimers || s.Do == sim.Pause && s.FreezeClock
		if !(twice && !rules.ExactlyOnce && !rules.Sessions || tampers && rules.LeaseReads) {
			return s
		}
	}
}

func (g *generator) anyStep() step {
	if len(g.pending) == 0 && !g.basicOnly && g.chance(1) {
		g.pending = patterns[g.IntN(len(patterns))](g)
	}
	if len(g.pending) > 0 {
		next := g.pending[0]
		g.pending = g.pending[1:]
		return next()
	}
	kinds := 108
	if g.basicOnly {
		kinds = 100
	}
	switch k := g.IntN(kinds); {
	case k >= 100:
		return step{Action: g.adminAction()}
	case k < 30:
		if m, found := g.pendingMessage(); found {
			s := step{Action: sim.Action{Do: messageVerbs[g.IntN(len(messageVerbs))], Ms: int64(g.IntN(4)) * 50}, Message: m}
			if s.Do == sim.Reorder {
				s.After, _ = g.pendingMessage()
			}
			return s
		}
		return step{Action: g.request()}
	case k < 43:
		return step{Action: g.request()}
	case k < 52:
		return step{Action: g.campaign()}
	case k < 61:
		return step{Action: sim.Action{Do: sim.Heartbeat, Node: g.likelyLeader()}}
	case k < 66:
		return step{Action: g.crashOrRestart()}
	case k < 74:
		return step{Action: g.network()}
	case k < 75:
		return step{Action: sim.Action{Do: sim.SetTimers, Running: !g.state.Running}}
	case k < 82:
		return step{Action: g.nodeOrClientAction()}
	case k < 83:
		return step{Action: sim.Action{Do: sim.SetNetwork, Network: sim.Network{LatencyMax: int64(g.IntN(60)),
			Loss: g.IntN(100), Duplicate: g.IntN(100), Reorder: g.chance(50)}.Settings()}}
	}
	return step{Action: g.policy()}
}

// nodeOrClientAction returns a pause, resume, override or step-down of a node, or a retry or
// abandonment by a client.
func (g *generator) nodeOrClientAction() sim.Action {
	client := raft.Client + raft.NodeID(g.IntN(g.run.Config().Clients.Count))
	if id := g.findNode(func(n *trace.NodeState) bool { return n.Paused != trace.NotPaused }); id != raft.None && g.chance(60) {
		return sim.Action{Do: sim.Resume, Node: id}
	}
	switch g.IntN(6) {
	case 0:
		return sim.Action{Do: sim.Pause, Node: g.likelyLeader(), FreezeClock: g.chance(50)}
	case 1:
		override := randomOverride(g.Rand, g.rules.LeaseReads)
		return sim.Action{Do: sim.Override, Node: g.node(), Overrides: &override}
	case 2:
		return sim.Action{Do: sim.StepDown, Node: g.likelyLeader()}
	case 3:
		return sim.Action{Do: sim.Abandon, Client: client}
	}
	return sim.Action{Do: sim.Retry, Node: g.likelyLeader(), Client: client}
}

// request returns a client request. If the chosen node is not a leader, it usually starts an
// election instead.
func (g *generator) request() sim.Action {
	id := g.likelyLeader()
	if g.state.Nodes[id].Role != raft.Leader && g.chance(70) {
		return g.campaign()
	}
	command := []string{"add k%d 1", "add k%d 1", "add k%d 1", "get k%d", "get k%d", "set k%d 7", "delete k%d"}[g.IntN(7)]
	return sim.Action{Do: sim.Request, Node: id, Client: raft.Client + raft.NodeID(g.IntN(g.run.Config().Clients.Count)), Command: fmt.Sprintf(command, g.IntN(3)),
		Hold: []sim.HoldMode{sim.HoldNone, sim.HoldNone, sim.HoldResponse, sim.HoldRequest}[g.IntN(4)]}
}

// campaign returns an election timeout or, one time in three, a forced election.
func (g *generator) campaign() sim.Action {
	id := g.findNode(func(n *trace.NodeState) bool { return n.Up && n.Role != raft.Leader })
	switch {
	case id == raft.None:
		return g.crashOrRestart()
	case g.chance(33):
		return sim.Action{Do: sim.Campaign, Node: id}
	}
	return sim.Action{Do: sim.Timeout, Node: id}
}

// crashOrRestart returns a restart of a crashed node, or a crash.
func (g *generator) crashOrRestart() sim.Action {
	if id := g.findNode(func(n *trace.NodeState) bool { return !n.Up }); id != raft.None && g.chance(75) {
		return sim.Action{Do: sim.Restart, Node: id}
	}
	return sim.Action{Do: sim.Crash, Node: g.likelyLeader(), Count: -g.IntN(2)}
}

// adminAction returns a membership change, a snapshot, a leadership transfer or a disk flush.
func (g *generator) adminAction() sim.Action {
	other := raft.NodeID(1 + g.IntN(g.size()))
	next := raft.NodeID(min(g.size()+1, 9))
	ask := func(command string) sim.Action {
		return sim.Action{Do: sim.Request, Node: g.likelyLeader(), Command: command}
	}
	if g.chance(20) {
		return g.learnerRequest()
	}
	switch g.IntN(9) {
	case 0:
		return ask("join " + next.String())
	case 1:
		return ask("join " + other.String())
	case 2, 3:
		return ask("leave " + other.String())
	case 4:
		return ask("members " + strings.ReplaceAll((g.nodeSubset()|raft.SetOf(other)).String(), ",", ""))
	case 5:
		return g.snapshot(g.likelyLeader())
	case 6, 7:
		return sim.Action{Do: sim.Transfer, Node: g.likelyLeader(), To: other}
	}
	if id := g.findNode(func(n *trace.NodeState) bool { return n.Disk.Writes > 0 }); id != raft.None {
		return sim.Action{Do: sim.Flush, Node: id, Count: 1 + g.IntN(int(g.state.Nodes[id].Disk.Writes))}
	}
	return g.snapshot(other)
}

// snapshot returns a snapshot of the node id, which half of the time ends at a random applied entry.
func (g *generator) snapshot(id raft.NodeID) sim.Action {
	a, n := sim.Action{Do: sim.Compact, Node: id}, &g.state.Nodes[id]
	if first := n.Log.FirstIndex(); n.LastApplied > first && g.chance(50) {
		a.UpTo = first + raft.Index(g.IntN(int(n.LastApplied-first)))
	}
	return a
}

func (g *generator) network() sim.Action {
	if g.chance(15) {
		return g.linkOrDiskOverride()
	}
	keep := g.chance(50)
	switch g.IntN(8) {
	case 0:
		return sim.Action{Do: sim.Isolate, Node: g.likelyLeader(), Keep: keep}
	case 1:
		return sim.Action{Do: sim.Rejoin, Node: g.node(), Keep: keep}
	case 2, 3:
		return sim.Action{Do: sim.Partition, Groups: []raft.NodeSet{g.nodeSubset()}, Keep: keep}
	case 4:
		return sim.Action{Do: sim.CutLink, Node: g.node(), To: g.node(), Keep: keep}
	case 5:
		return sim.Action{Do: sim.ReconnectLink, Node: g.node(), To: g.node(), Keep: keep}
	}
	return sim.Action{Do: sim.Heal, Keep: keep}
}

func (g *generator) policy() sim.Action {
	a := sim.Action{Do: sim.RunPolicy, Count: 1 + g.IntN(25)}
	switch k := g.IntN(20); {
	case k < 8:
		a.Policy = sim.Random
	case k < 13:
		a.Policy = sim.Drain
	case k < 14:
		a.Policy = sim.RoundRobin
	default:
		a.Policy = sim.Timed
		if g.chance(50) {
			a.Until = &sim.StopCondition{When: sim.Elapsed, Ms: int64(1 + g.IntN(400))}
		}
	}
	if g.chance(25) {
		a.Nodes = g.nodeSubset()
	}
	return a
}

// schedule is a cluster configuration and the steps to apply to it.
type schedule struct {
	config sim.Config
	steps  []step
}

// generateSchedule generates and plays the schedule for seed, stopping at the first violation. If
// change is not nil, it adjusts the configuration first.
func generateSchedule(seed uint64, change func(*sim.Config)) (schedule, *harness) {
	r := rand.New(rand.NewPCG(seed, 0))
	s := schedule{config: randomConfig(r)}
	if change != nil {
		change(&s.config)
	}
	g := generator{Rand: r, harness: newHarness(s.config)}
	for range 60 + r.IntN(90) {
		next := g.next()
		s.steps = append(s.steps, next)
		g.apply(next)
		if len(g.checker.Violations()) > 0 {
			break
		}
	}
	return s, g.harness
}
