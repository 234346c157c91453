package sim

import (
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// startCluster starts a three-node cluster with a journal and applies the actions. change, if not
// nil, modifies the default configuration first.
func startCluster(t *testing.T, change func(*Config), actions ...Action) *Cluster {
	t.Helper()
	config := DefaultConfig()
	if change != nil {
		change(&config)
	}
	c, err := newCluster(config, trace.NewJournal(config.Nodes))
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range actions {
		mustApply(t, c, a)
	}
	return c
}

// mustApply applies an action and returns the events that it produced.
func mustApply(t *testing.T, c *Cluster, a Action) []*trace.Event {
	t.Helper()
	from := c.seq
	if err := c.Apply(a); err != nil {
		t.Fatalf("%+v: %v", a, err)
	}
	return slices.Collect(c.recorder.journal.Events(from))
}

// inboxIDs returns the IDs of the messages in a node's inbox.
func inboxIDs(c *Cluster, id raft.NodeID) (ids []trace.MessageID) {
	for _, p := range c.State().Nodes[id].Inbox.All() {
		ids = append(ids, p.ID)
	}
	return ids
}

func countEvents(events []*trace.Event, k trace.Kind) (n int) {
	for _, e := range events {
		if e.Kind == k {
			n++
		}
	}
	return n
}

var campaign = Action{Do: Timeout, Node: 1} // N-1 sends RequestVote m1 to N-2 and m2 to N-3.

// A cut link loses its in-flight messages and any new ones, but only in its own direction.
func TestCutLinkLosesMessages(t *testing.T) {
	c := startCluster(t, nil, campaign, Action{Do: CutLink, Node: 1, To: 2})
	if len(inboxIDs(c, 2)) != 0 || len(inboxIDs(c, 3)) != 1 {
		t.Errorf("after the cut, the inboxes of N-2 and N-3 hold %v and %v, want 0 and 1 messages", inboxIDs(c, 2), inboxIDs(c, 3))
	}
	if lost := countEvents(mustApply(t, c, campaign), trace.Lose); lost != 1 {
		t.Errorf("the next election lost %d messages, want 1", lost)
	}
	mustApply(t, c, Action{Do: Timeout, Node: 2})
	if len(inboxIDs(c, 1)) != 1 {
		t.Errorf("the inbox of N-1 holds %v, want 1 message because the reverse link is open", inboxIDs(c, 1))
	}
}

// Messages on a holding link cannot be delivered. When the link is reconnected, they are released
// or discarded according to Keep.
func TestHoldingLinkHoldsMessagesUntilReconnected(t *testing.T) {
	for _, keep := range []bool{false, true} {
		c := startCluster(t, nil, campaign, Action{Do: Isolate, Node: 2, Keep: true})
		mustApply(t, c, campaign) // The link holds m3.
		if err := c.Apply(Action{Do: Deliver, Message: 1}); err == nil {
			t.Error("Deliver succeeded for a message held on a cut link")
		}
		mustApply(t, c, Action{Do: RunPolicy, Policy: Drain, Nodes: raft.SetOf(1, 3)})
		if err := c.Apply(Action{Do: RunPolicy, Policy: Drain, Nodes: raft.SetOf(2)}); err != ErrNothingToDo {
			t.Errorf("draining only held messages: got %v, want ErrNothingToDo", err)
		}
		held := len(inboxIDs(c, 2))
		lost := countEvents(mustApply(t, c, Action{Do: Rejoin, Node: 2, Keep: keep}), trace.Lose)
		if held < 2 || keep && (lost != 0 || len(inboxIDs(c, 2)) != held) || !keep && (lost != held || len(inboxIDs(c, 2)) != 0) {
			t.Errorf("Keep=%t: of %d held messages, %d were lost and %v are pending", keep, held, lost, inboxIDs(c, 2))
		}
	}
}

// A crash loses the node's outbox. Messages in flight to the node are lost only if they are
// delivered while it is down.
func TestCrashLosesOutboxButNotInbox(t *testing.T) {
	c := startCluster(t, func(c *Config) { c.ManualSend = true }, campaign, Action{Do: Send, Node: 1, Count: 1})
	if lost := countEvents(mustApply(t, c, Action{Do: Crash, Node: 1}), trace.Lose); lost != 1 || c.State().Nodes[1].Outbox.Len() != 0 {
		t.Errorf("crashing N-1 lost %d messages and left %v in its outbox, want 1 and none", lost, c.State().Nodes[1].Outbox.All())
	}
	mustApply(t, c, Action{Do: Crash, Node: 2})
	if len(inboxIDs(c, 2)) != 1 {
		t.Errorf("the inbox of the crashed N-2 holds %v, want 1 message", inboxIDs(c, 2))
	}
	if lost := countEvents(mustApply(t, c, Action{Do: Deliver, Message: 1}), trace.Lose); lost != 1 {
		t.Error("a message delivered to a crashed node was not lost")
	}
}

// Links lose and duplicate messages at the configured rates.
func TestLinksLoseAndDuplicate(t *testing.T) {
	for _, c := range []struct {
		network                Network
		lost, created, pending int
	}{
		{Network{}, 0, 2, 2},
		{Network{Loss: 1000}, 2, 2, 0},
		{Network{Duplicate: 1000}, 0, 4, 4},
	} {
		cl := startCluster(t, func(config *Config) { config.Network = c.network })
		events := mustApply(t, cl, campaign)
		created := 0
		for _, e := range events {
			created += len(e.NewMessages)
		}
		if got := len(inboxIDs(cl, 2)) + len(inboxIDs(cl, 3)); countEvents(events, trace.Lose) != c.lost || created != c.created || got != c.pending {
			t.Errorf("%+v: got %d lost, %d created and %d pending messages", c.network, countEvents(events, trace.Lose), created, got)
		}
	}
}

// Messages on a link arrive in the order in which they were sent, unless reordering is enabled.
func TestMessagesOvertakeOnlyIfTheLinkReorders(t *testing.T) {
	for _, reorder := range []bool{false, true} {
		c := startCluster(t, func(c *Config) { c.Network = Network{LatencyMin: 0, LatencyMax: 1000, Reorder: reorder} })
		for range 50 {
			mustApply(t, c, campaign)
		}
		overtaken := 0
		for _, n := range c.State().Nodes[2:] {
			for i := 1; i < n.Inbox.Len(); i++ {
				if n.Inbox.At(i).Due < n.Inbox.At(i-1).Due {
					overtaken++
				}
			}
		}
		if reorder == (overtaken == 0) {
			t.Errorf("Reorder=%t: %d messages overtook an earlier message", reorder, overtaken)
		}
	}
}

// assertLastArrivesLast checks that the last message in a node's inbox has the latest arrival time.
func assertLastArrivesLast(t *testing.T, c *Cluster, id raft.NodeID) {
	t.Helper()
	inbox := c.State().Nodes[id].Inbox.All()
	for _, p := range inbox {
		if last := inbox[len(inbox)-1]; p.Due > last.Due {
			t.Fatalf("the last message to %s arrives at %d ms, but an earlier message arrives at %d ms", id, last.Due, p.Due)
		}
	}
}

// After reordering is disabled, a new message arrives after all of its sender's earlier messages,
// even those that were already out of order.
func TestDisablingReorderRestoresFIFO(t *testing.T) {
	for seed := range uint64(20) {
		c := startCluster(t, func(c *Config) { c.Seed, c.Network = seed, Network{LatencyMax: 1000, Reorder: true} }, campaign, campaign, campaign)
		mustApply(t, c, Action{Do: SetNetwork, Network: Network{}.Settings()})
		for len(inboxIDs(c, 2)) > 0 { // Emptying N-2's inbox must not clear the unordered flag of N-3's.
			mustApply(t, c, Action{Do: Drop, Message: inboxIDs(c, 2)[0]})
		}
		mustApply(t, c, campaign)
		assertLastArrivesLast(t, c, 3)
	}
	// Delay and Release actions also put an inbox out of order.
	slow := func(c *Config) { c.Network = Network{LatencyMin: 50, LatencyMax: 50} }
	for _, a := range []Action{{Do: Delay, Message: 1, Ms: 500}, {Do: Release, Message: 3}} {
		c := startCluster(t, slow, campaign, campaign, a, Action{Do: SetNetwork, Network: Network{}.Settings()}, campaign)
		assertLastArrivesLast(t, c, 2)
	}
}

// A manually held message cannot be released across a link that was cut in the meantime.
func TestManuallyHeldMessageCannotCrossCutLink(t *testing.T) {
	c := startCluster(t, nil, campaign, Action{Do: Delay, Message: 1}, Action{Do: Isolate, Node: 2, Keep: true})
	if err := c.Apply(Action{Do: Release, Message: 1}); err == nil {
		t.Error("Release succeeded for a message held on a cut link")
	}
	mustApply(t, c, Action{Do: Rejoin, Node: 2, Keep: true})
	mustApply(t, c, Action{Do: Deliver, Message: 1})
}

// A delay is added to the message's arrival time, or to the current time if that is later.
func TestDelayIsAddedToArrivalTime(t *testing.T) {
	for _, passed := range []int64{0, 100} {
		c := startCluster(t, func(c *Config) { c.Network = Network{LatencyMin: 30, LatencyMax: 30} }, campaign)
		if passed > 0 { // Advance time for N-1 only, so that N-2's message stays pending.
			mustApply(t, c, Action{Do: RunPolicy, Policy: Timed, Nodes: raft.SetOf(1), Until: &StopCondition{When: Elapsed, Ms: passed}})
		}
		mustApply(t, c, Action{Do: Delay, Message: 1, Ms: 10})
		if due := c.State().Nodes[2].Inbox.At(0).Due; due != max(30, passed)+10 {
			t.Errorf("at %d ms, a message due at 30 ms was delayed by 10 ms and now arrives at %d ms", passed, due)
		}
	}
}

// Cutting a second link does not record a new hold for messages that are already held.
func TestHeldMessageIsNotHeldAgain(t *testing.T) {
	c := startCluster(t, nil, campaign, Action{Do: Isolate, Node: 2, Keep: true})
	if held := countEvents(mustApply(t, c, Action{Do: CutLink, Node: 1, To: 3, Keep: true}), trace.HoldAtLink); held != 1 {
		t.Errorf("got %d HoldAtLink events, want 1", held)
	}
}

// With ManualSend, messages stay in the sender's outbox until they are sent individually, in
// batches or all at once.
func TestManualSendKeepsMessagesInOutbox(t *testing.T) {
	c := startCluster(t, func(c *Config) { c.ManualSend = true }, campaign, campaign, campaign) // The outbox of N-1 holds m1 to m6.
	for _, step := range []struct {
		a    Action
		left int
	}{{Action{Do: Deliver, Message: 4}, 5}, {Action{Do: Send, Node: 1, Count: 2}, 3}, {Action{Do: Send, Node: 1}, 0}} {
		mustApply(t, c, step.a)
		if left := c.State().Nodes[1].Outbox.Len(); left != step.left {
			t.Errorf("after %s with Count %d, the outbox holds %d messages", step.a.Do, step.a.Count, left)
		}
	}
	mustApply(t, c, campaign) // The outbox of N-1 holds m7 and m8.
	for _, a := range []Action{{Do: Delay, Message: 7, Ms: 10}, {Do: Release, Message: 7}, {Do: Reorder, Message: 7, After: 1}} {
		if err := c.Apply(a); err == nil {
			t.Errorf("%s succeeded for a message that has not been sent", a.Do)
		}
	}
	if got := inboxIDs(c, 3); !slices.Equal(got, []trace.MessageID{4, 2, 6}) {
		t.Errorf("the inbox of N-3 holds %v, want [4 2 6]", got)
	}
	mustApply(t, c, Action{Do: Timeout, Node: 3}) // The outbox of N-3 holds m9 and m10.
	if err := c.Apply(Action{Do: Reorder, Message: 7, After: 10}); err == nil {
		t.Error("Reorder succeeded for messages in different outboxes")
	}
	mustApply(t, c, Action{Do: Duplicate, Message: 7})
	if got := c.State().Nodes[1].Outbox.Len(); got != 3 {
		t.Errorf("after duplicating one of two messages, the outbox holds %d, want 3", got)
	}
	c = startCluster(t, func(c *Config) { c.ManualSend = true }, campaign, drain)
	if c.Observe(1).Role != raft.Leader {
		t.Error("Drain did not send the messages in the outboxes")
	}
}

// An edit empties only the queues that it names.
func TestEditClearsSelectedQueues(t *testing.T) {
	for clear, want := range map[Queues][2]int{InboxOnly: {0, 2}, OutboxOnly: {1, 0}, BothQueues: {0, 0}} {
		c := startCluster(t, func(c *Config) { c.ManualSend = true }, Action{Do: Timeout, Node: 2}, Action{Do: Send, Node: 2}, campaign)
		events := mustApply(t, c, Action{Do: EditNode, Node: 1, Clear: clear})
		in, out := c.State().Nodes[1].Inbox.Len(), c.State().Nodes[1].Outbox.Len()
		if [2]int{in, out} != want || countEvents(events, trace.Drop) != 3-in-out {
			t.Errorf("after clearing %s, the inbox holds %d messages and the outbox holds %d", clear, in, out)
		}
	}
}

// The Heartbeat action can address all followers or a single one.
func TestHeartbeatCanTargetOneFollower(t *testing.T) {
	for to, want := range map[raft.NodeID]int{raft.None: 2, 2: 1} {
		c := startCluster(t, nil, campaign, drain)
		created := 0
		for _, e := range mustApply(t, c, Action{Do: Heartbeat, Node: 1, To: to}) {
			created += len(e.NewMessages)
		}
		if created != want || len(inboxIDs(c, 2)) != 1 {
			t.Errorf("a heartbeat to %s created %d messages, and the inbox of N-2 holds %v", to, created, inboxIDs(c, 2))
		}
	}
}
