package faults

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/violation"
)

// playChurnSchedule plays a random schedule in which nodes keep leaving, losing their disks and
// joining again, while copies of old messages stay in the network.
func playChurnSchedule(seed uint64) *harness {
	r := rand.New(rand.NewPCG(seed, 2))
	config := randomConfig(r)
	config.Nodes, config.Overrides = 1+r.IntN(4), sim.DefaultConfig().Overrides
	config.Rules.LeaseReads = false // Leases do not tolerate timers that fire early.
	config.Rules.ChunkedSnapshots, config.Rules.ChunkSize = r.IntN(2) == 0, 1
	g := &generator{Rand: r, harness: newHarness(config)}
	for range 150 {
		for _, s := range g.churnSteps() {
			g.apply(s)
		}
	}
	return g.harness
}

// churnSteps returns the next steps of a churn schedule.
func (g *generator) churnSteps() []step {
	on := func(id raft.NodeID, verbs ...sim.Verb) (steps []step) {
		for _, verb := range verbs {
			steps = append(steps, step{Action: sim.Action{Do: verb, Node: id}})
		}
		return steps
	}
	drain := func(moves int) step {
		return step{Action: sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: moves}}
	}
	leader := g.leader()
	if leader == nil {
		return []step{g.next(), {Action: g.campaign()}, drain(1 + g.IntN(30))}
	}
	request := func(format string, args ...any) []step {
		return []step{{Action: sim.Action{Do: sim.Request, Node: leader.ID, Command: fmt.Sprintf(format, args...)}}}
	}
	outsider := raft.NodeID(min(g.size()+1, 6)) // Steps on a node that does not exist yet are skipped.
	if id := g.findNode(func(n *trace.NodeState) bool { return !leader.Configuration.AllVoters().Has(n.ID) }); id != raft.None && g.chance(85) {
		outsider = id
	}
	switch k := g.IntN(100); {
	case k < 28:
		return []step{drain(1 + g.IntN(12))}
	case k < 34:
		return append(on(leader.ID, sim.Heartbeat), drain(1+g.IntN(40)))
	case k < 48:
		return g.holdCopy()
	case k < 57:
		return g.deliverHeld()
	case k < 62:
		return request("set k%d 1", g.IntN(4))
	case k < 67:
		return request("leave %s", g.node())
	case k < 76:
		return request("%s %s", []string{"join", "join", "join", "learner"}[g.IntN(4)], outsider)
	case k < 80:
		return on(outsider, sim.Crash, sim.Wipe, sim.Restart)
	case k < 83:
		return on(outsider, sim.Crash, sim.Restart, sim.Timeout)
	case k < 86:
		return on(outsider, []sim.Verb{sim.Timeout, sim.Campaign}[g.IntN(2)])
	case k < 91:
		return on([]raft.NodeID{leader.ID, outsider, g.node()}[g.IntN(3)], sim.Compact)
	case k < 93:
		return []step{{Action: sim.Action{Do: sim.Heal}}, {Action: sim.Action{Do: sim.Restart, Node: g.node()}}}
	case k < 94:
		return g.wipeCandidate()
	}
	return []step{g.next()}
}

// wipeCandidate makes a node lose its disk while a vote for it is in flight, and then return to the
// term of that vote.
func (g *generator) wipeCandidate() []step {
	candidate, voter := g.node(), g.node()
	campaign := step{Action: sim.Action{Do: sim.Campaign, Node: candidate}}
	steps := []step{campaign, {Action: sim.Action{Do: sim.Deliver}, Message: messageRef{From: candidate, To: voter, Type: raft.RequestVote}}}
	for _, verb := range []sim.Verb{sim.Crash, sim.Wipe, sim.Restart} {
		steps = append(steps, step{Action: sim.Action{Do: verb, Node: candidate}})
	}
	return append(steps, slices.Repeat([]step{campaign}, int(g.state.Nodes[candidate].CurrentTerm)+1)...)
}

// holdCopy duplicates a message between two nodes and holds one of the copies. It prefers the
// replies to snapshot chunks, which are rare.
func (g *generator) holdCopy() []step {
	messages := g.inboxMessages(func(p *trace.Packet) bool { return p.Hold == trace.NotHeld && p.Type == raft.InstallSnapshotReply })
	if len(messages) == 0 {
		messages = g.inboxMessages(func(p *trace.Packet) bool { return p.Hold == trace.NotHeld && !p.From.IsClient() })
	}
	if len(messages) == 0 {
		return nil
	}
	m := g.refOf(messages[g.IntN(len(messages))])
	return []step{{Action: sim.Action{Do: sim.Duplicate}, Message: m}, {Action: sim.Action{Do: sim.Delay}, Message: m}}
}

// deliverHeld delivers a held message, and keeps a copy of it for later.
func (g *generator) deliverHeld() []step {
	messages := g.inboxMessages(func(p *trace.Packet) bool { return p.Hold == trace.HeldManually && !p.From.IsClient() })
	if len(messages) == 0 {
		return nil
	}
	m := g.refOf(messages[g.IntN(len(messages))])
	return []step{{Action: sim.Action{Do: sim.Duplicate}, Message: m}, {Action: sim.Action{Do: sim.Deliver}, Message: m}}
}

// inboxMessages returns the IDs of the messages in the nodes' inboxes that satisfy matches.
func (g *generator) inboxMessages(matches func(*trace.Packet) bool) (ids []trace.MessageID) {
	for id := range g.state.Nodes {
		for _, p := range g.state.Nodes[id].Inbox.All() {
			if matches(&p) {
				ids = append(ids, p.ID)
			}
		}
	}
	return ids
}

// messageOrigin describes the event that created a message.
type messageOrigin struct {
	*raft.Message
	seq     int
	sender  raft.Visible   // sender is the sender's state after the event.
	request *messageOrigin // request is the message that the sender was handling, or nil.
}

// nodeHistory holds the facts about one node's past that the churn oracle needs.
type nodeHistory struct {
	wasMember bool
	wipedAt   int                    // wipedAt is the event that last wiped the node.
	unguided  bool                   // unguided is true if the node was wiped after a membership change and has not heard from a leader since.
	joiningAt raft.Index             // joiningAt is the highest commitIndex of a leader that contacted the node while it was catching up.
	addedAt   [raft.MaxNodes + 1]int // addedAt holds the event at which the node, as leader, last started to replicate to each peer.
}

// churnOracle checks that nothing from a node's earlier incarnation has an effect. It works from the
// order of events, and does not read the message fields that the protocol uses for the same purpose.
type churnOracle struct {
	state   *trace.State
	initial raft.Configuration
	origins map[trace.MessageID]*messageOrigin
	nodes   [raft.MaxNodes + 1]nodeHistory
	covered map[string]int // covered counts the situations in which a check could have failed.
}

// followersOf returns the nodes that a leader in state v has or wants in its configuration.
func followersOf(v *raft.Visible) raft.NodeSet { return v.Configuration.Members() | v.Joining }

// observe applies e and returns an error if the event breaks a rule.
func (o *churnOracle) observe(e *trace.Event) error {
	if e.Kind == trace.Duplicate {
		o.origins[e.NewMessages[0].ID] = o.origins[e.Message]
	}
	if e.Node == raft.None || int(e.Node) >= len(o.state.Nodes) || e.Kind == trace.Duplicate || e.Kind == trace.ClientRequest {
		o.state.Apply(e)
		return nil
	}
	before := o.state.Nodes[e.Node].Visible
	if h := &o.nodes[e.Node]; e.Kind == trace.Wipe {
		h.wipedAt, h.joiningAt, h.unguided = e.Seq, 0, o.hasCommittedChange()
	}
	o.state.Apply(e)
	n, h := &o.state.Nodes[e.Node], &o.nodes[e.Node]
	var handled *messageOrigin
	if e.Kind == trace.Handle {
		handled = o.origins[e.Message]
	}
	for _, m := range e.NewMessages {
		o.origins[m.ID] = &messageOrigin{m.Message, e.Seq, n.Visible, handled}
		if m.Type == raft.InstallSnapshot && n.Progress[m.To].MatchIndex >= m.LastLogIndex {
			return fmt.Errorf("%s sends its snapshot to %s, which has acknowledged all of it", e.Node, m.To)
		}
	}
	for _, id := range n.Configuration.Members().IDs() {
		o.nodes[id].wasMember = true
	}
	for _, id := range (followersOf(&n.Visible) &^ followersOf(&before)).IDs() {
		h.addedAt[id] = e.Seq
	}
	if err := o.checkRemovalNote(e, handled); err != nil {
		return err
	}
	if handled != nil {
		if err := o.checkMessage(e, handled, &before); err != nil {
			return err
		}
	}
	return o.checkCampaign(e, &before)
}

// hasCommittedChange reports whether the node with the highest commitIndex has committed its whole
// log, and has a configuration other than the initial one.
func (o *churnOracle) hasCommittedChange() bool {
	n := slices.MaxFunc(o.state.Nodes, func(a, b trace.NodeState) int { return int(a.CommitIndex) - int(b.CommitIndex) })
	return n.CommitIndex == n.Log.LastIndex() && n.Configuration.Voters != 0 && n.Configuration != o.initial
}

// checkRemovalNote checks that a node reports its removal only if it has been a member and the
// leader that it hears from no longer wants it.
func (o *churnOracle) checkRemovalNote(e *trace.Event, m *messageOrigin) error {
	for note := range e.Notes.All() {
		if note.Code != raft.NoteRemoved {
			continue
		}
		o.covered["removal"]++
		if m == nil || !o.nodes[e.Node].wasMember || followersOf(&m.sender).Has(e.Node) {
			return fmt.Errorf("%s wrongly reports that it was removed", e.Node)
		}
	}
	return nil
}

// checkMessage checks that the handled message m has no effect if it answers a request from before
// its sender was added or its receiver was wiped.
func (o *churnOracle) checkMessage(e *trace.Event, m *messageOrigin, before *raft.Visible) error {
	n, h := &o.state.Nodes[e.Node], &o.nodes[e.Node]
	switch m.Type {
	case raft.AppendEntries, raft.InstallSnapshot:
		if m.Term != n.CurrentTerm || n.Leader != m.From || len(e.NewMessages) == 0 && n.Disk.Writes == 0 {
			break // The node has ignored the request.
		}
		h.unguided = false
		if m.sender.Joining.Has(e.Node) {
			h.joiningAt = max(h.joiningAt, beforeConflict(&n.Log, &o.state.Nodes[m.From].Log, m.sender.CommitIndex))
		}
	case raft.AppendEntriesReply, raft.InstallSnapshotReply:
		if m.Type == raft.InstallSnapshotReply && !m.OK && before.Progress[m.From].MatchIndex >= m.LastLogIndex {
			o.covered["late chunk reply"]++
		}
		if m.request == nil || m.request.Term != n.CurrentTerm || m.request.seq >= h.addedAt[m.From] || n.Role != raft.Leader || !followersOf(before).Has(m.From) {
			break
		}
		o.covered["reply from before a rejoin"]++
		if n.Visible != *before || len(e.NewMessages) > 0 {
			return fmt.Errorf("%s acts on a reply from before it added %s again at event %d", e.Node, m.From, h.addedAt[m.From])
		}
	case raft.PreVoteReply, raft.RequestVoteReply:
		if m.request != nil && m.request.seq < h.wipedAt && n.Role != raft.Follower && (n.Granted != before.Granted || n.Role != before.Role) {
			return fmt.Errorf("%s counts a vote that it requested before it was wiped", e.Node)
		}
	}
	return nil
}

// beforeConflict returns the index before the first entry in which two logs are known to conflict, or limit if that is lower. A
// conflicting entry can be an earlier leader's configuration that makes a node a voter, and the node must use it until it is replaced (§6).
func beforeConflict(a, b *trace.Log, limit raft.Index) raft.Index {
	for i := max(a.FirstIndex(), b.FirstIndex()); i <= min(a.LastIndex(), b.LastIndex(), limit); i++ {
		if a.EntriesFrom(i)[0].Term != b.EntriesFrom(i)[0].Term {
			return i - 1
		}
	}
	return limit
}

// checkCampaign checks that a node starts no election on a configuration from an earlier
// incarnation, or before it has been a member.
func (o *churnOracle) checkCampaign(e *trace.Event, before *raft.Visible) error {
	n, h := &o.state.Nodes[e.Node], &o.nodes[e.Node]
	isJoining := h.joiningAt > 0 && n.Log.SnapshotIndex <= h.joiningAt &&
		!slices.ContainsFunc(n.Log.EntriesFrom(h.joiningAt+1), func(e raft.Entry) bool { return e.Kind == raft.ConfigurationEntry })
	if e.Kind == trace.Timeout && isJoining {
		o.covered["timeout while joining"]++
	}
	switch {
	case before.Role != raft.Follower || n.Role == raft.Follower:
	case !h.wasMember:
		return fmt.Errorf("%s starts an election but has never been a member", e.Node)
	case isJoining:
		return fmt.Errorf("%s starts an election while it is catching up", e.Node)
	case h.unguided:
		return fmt.Errorf("%s starts an election on the initial configuration after it was wiped", e.Node)
	}
	return nil
}

// checkChurnSchedule plays the schedule for seed and returns its first problem. It adds the
// situations that it checked to covered.
func checkChurnSchedule(seed uint64, covered map[string]int) error {
	a := playChurnSchedule(seed)
	journal := a.run.Journal()
	end := journal.Len()
	// A wiped node can forget a vote or an entry that an outdated configuration still relies on, so
	// a violation whose root cause is a wipe is excused, and the run is checked only up to that violation.
	if v := a.checker.Violations(); len(v) > 0 {
		cause := violation.Explain(violation.RunOf(a.run), v[:1], nil)[0].Cause
		if cause.Kind != violation.WipedDisk || v[0].Invariant == invariant.ConfigurationAgreement {
			return fmt.Errorf("%s\n%s", v[0], cause.Text)
		}
		end = v[0].Event
	}
	o := &churnOracle{state: trace.NewState(journal.Nodes()), initial: raft.Configuration{Voters: raft.FirstNodes(journal.Nodes())},
		origins: map[trace.MessageID]*messageOrigin{}, covered: covered}
	for seq := 1; seq <= end; seq++ {
		if err := o.observe(journal.Event(seq)); err != nil {
			return fmt.Errorf("event %d: %w", seq, err)
		}
	}
	return nil
}

// While nodes leave, lose their disks and join again, their configurations agree with the log and
// nothing from an earlier incarnation has an effect. The flag -schedules scales the test.
func TestEarlierIncarnationsHaveNoEffect(t *testing.T) {
	count, covered := max(scaled(600), *schedules/40), map[string]int{}
	for i := range uint64(count) {
		if err := checkChurnSchedule(*firstSeed+i, covered); err != nil {
			t.Fatalf("%v\nreplay it with: go test ./tests/faults -run %s -seed %d", err, t.Name(), *firstSeed+i)
		}
	}
	t.Log(covered)
	for _, situation := range []string{"removal", "late chunk reply", "reply from before a rejoin", "timeout while joining"} {
		if covered[situation] < count/40 {
			t.Errorf("%q occurred only %d times in %d schedules, too rarely for a meaningful test", situation, covered[situation], count)
		}
	}
}
