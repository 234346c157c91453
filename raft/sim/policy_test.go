package sim

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// A policy stops at the first move after which its condition holds.
func TestPolicyStopsAtItsCondition(t *testing.T) {
	state := func(c *Cluster, id raft.NodeID) *raft.Visible { return c.Observe(id).Visible }
	setup := []Action{{Do: Timeout, Node: 1}, {Do: RunPolicy, Policy: Drain}, {Do: Request, Node: 1, Command: "set x 1", Hold: HoldRequest}}
	for name, p := range map[string]struct {
		before []Action
		until  StopCondition
		holds  func(c *Cluster) bool
	}{
		"elected": {[]Action{campaign}, StopCondition{When: Elected}, func(c *Cluster) bool { return state(c, 1).Role == raft.Leader }},
		"elected, specific node": {[]Action{campaign}, StopCondition{When: Elected, Node: 1},
			func(c *Cluster) bool { return state(c, 1).Role == raft.Leader }},
		"committed, any node": {setup, StopCondition{When: Committed, Index: 2}, func(c *Cluster) bool { return state(c, 1).CommitIndex == 2 }},
		"committed, specific node": {append(setup, Action{Do: Heartbeat, Node: 1}), StopCondition{When: Committed, Index: 1, Node: 3},
			func(c *Cluster) bool { return state(c, 3).CommitIndex >= 1 }},
		"committed, all nodes": {append(setup, Action{Do: Heartbeat, Node: 1}), StopCondition{When: Committed, Index: 1, AllNodes: true},
			func(c *Cluster) bool { return state(c, 2).CommitIndex >= 1 && state(c, 3).CommitIndex >= 1 }},
		"applied": {setup, StopCondition{When: Applied, Index: 2}, func(c *Cluster) bool { return state(c, 1).LastApplied == 2 }},
		"sent": {[]Action{campaign}, StopCondition{When: Sent, Type: raft.AppendEntries},
			func(c *Cluster) bool { return state(c, 1).Role == raft.Leader }},
		"sent, specific node": {[]Action{campaign}, StopCondition{When: Sent, Type: raft.RequestVoteReply, Node: 3},
			func(c *Cluster) bool { return state(c, 3).VotedFor == 1 }},
		"handled": {[]Action{campaign}, StopCondition{When: Handled, Type: raft.RequestVote},
			func(c *Cluster) bool { return state(c, 2).VotedFor == 1 || state(c, 3).VotedFor == 1 }},
		"handled, specific node": {[]Action{campaign}, StopCondition{When: Handled, Type: raft.RequestVote, Node: 3},
			func(c *Cluster) bool { return state(c, 3).VotedFor == 1 }},
		"handled, later message type": {[]Action{campaign}, StopCondition{When: Handled, Type: raft.AppendEntries},
			func(c *Cluster) bool { return state(c, 2).Leader == 1 || state(c, 3).Leader == 1 }},
		"answered": {setup, StopCondition{When: Responded}, func(c *Cluster) bool { return state(c, 1).LastApplied == 2 }},
		"passed":   {nil, StopCondition{When: Elapsed, Ms: 70}, func(c *Cluster) bool { return c.Now() == 70 }},
		"elapsed, with a delayed message": {[]Action{campaign, {Do: Delay, Message: 1, Ms: 500}}, StopCondition{When: Elapsed, Ms: 70},
			func(c *Cluster) bool { return c.Now() == 70 && state(c, 2).VotedFor == raft.None }},
	} {
		policies := []Policy{Drain, RoundRobin, Random, Timed}
		if p.until.When == Elapsed {
			policies = []Policy{Timed}
		}
		for _, policy := range policies {
			c := startCluster(t, nil, p.before...)
			if p.until.When == Committed && p.until.Index == 2 || p.until.When == Applied || p.until.When == Responded {
				mustApply(t, c, Action{Do: Release, Message: c.lastMessageID})
			}
			before := c.Clone()
			events := mustApply(t, c, Action{Do: RunPolicy, Policy: policy, Until: &p.until})
			last := events[len(events)-1].Move
			if !p.holds(c) {
				t.Errorf("%s, %s: the policy stopped after %d moves, but the condition does not hold", name, policy, last)
			}
			if before.Apply(Action{Do: RunPolicy, Policy: policy, Count: last - 1}); last > 1 && p.holds(before) {
				t.Errorf("%s, %s: the policy continued to move %d, but the condition held earlier", name, policy, last)
			}
		}
	}
}

// A policy whose stop condition already holds returns ErrNothingToDo.
func TestPolicyDoesNothingIfConditionHolds(t *testing.T) {
	c := startCluster(t, nil, campaign, drain, Action{Do: Heartbeat, Node: 1})
	for _, u := range []StopCondition{{When: Committed, Index: 1}, {When: Applied, Index: 1, Node: 1}} {
		if err := c.Apply(Action{Do: RunPolicy, Policy: Drain, Until: &u}); err != ErrNothingToDo {
			t.Errorf("until %s: got %v, want ErrNothingToDo", u.When, err)
		}
	}
}

// A policy that is invalid or might never end is rejected with an error that explains the fix.
func TestInvalidPoliciesAreRejected(t *testing.T) {
	for want, a := range map[string]Action{
		"needs a log index":          {Policy: Drain, Until: &StopCondition{When: Committed}},
		"needs a message type":       {Policy: Drain, Until: &StopCondition{When: Sent}},
		"needs the timed policy":     {Policy: Drain, Until: &StopCondition{When: Elapsed, Ms: 10}},
		"1 to 3600000 ms":            {Policy: Timed, Until: &StopCondition{When: Elapsed, Ms: 3_600_001}},
		"there is no node 4":         {Policy: Drain, Until: &StopCondition{When: Elected, Node: 4}},
		"add a condition or a count": {Policy: Timed},

		"may never hold while timers are running: add a count": {Policy: Timed, Until: &StopCondition{When: Elected}},
		"must not be negative":                                 {Policy: Drain, Count: -1},
		"the nodes are N-1 to N-3":                             {Policy: Drain, Nodes: raft.SetOf(4)},
		"lists N-2 twice":                                      {Policy: Drain, Order: Order{2, 1, 2}},
		"the order is empty":                                   {Policy: Drain, Order: Order{}},
		"there is no node 9":                                   {Policy: RoundRobin, Order: Order{1, 9}},
		"nodes and order cannot be combined":                   {Policy: Drain, Order: Order{1}, Nodes: raft.SetOf(1)},
		"only drain and roundRobin do":                         {Policy: Random, Order: Order{1}},
	} {
		c := startCluster(t, func(c *Config) { c.Timers.Running = true }, campaign)
		a.Do = RunPolicy
		if err := c.Apply(a); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got error %v, want it to contain %q", a, err, want)
		}
	}
}

// handlingNodes returns the nodes that handled messages, in order, collapsing consecutive repeats.
func handlingNodes(events []*trace.Event) (ids []raft.NodeID) {
	for _, e := range events {
		if e.Kind == trace.Handle && (len(ids) == 0 || ids[len(ids)-1] != e.Node) {
			ids = append(ids, e.Node)
		}
	}
	return ids
}

// A policy visits the nodes in the given order and skips the nodes that the order omits.
func TestPolicyFollowsOrder(t *testing.T) {
	for _, c := range []struct {
		policy Policy
		order  Order
		want   []raft.NodeID
	}{
		{Drain, nil, []raft.NodeID{2, 3, 1, 2, 3, 1}},
		{Drain, Order{3, 2, 1}, []raft.NodeID{3, 2, 1, 3, 2, 1}},
		{Drain, Order{3, 1}, []raft.NodeID{3, 1, 3, 1}},
		{RoundRobin, Order{3, 1}, []raft.NodeID{3, 1, 3, 1}},
		{RoundRobin, Order{2}, []raft.NodeID{2}},
	} {
		cluster := startCluster(t, nil, Action{Do: Timeout, Node: 1})
		if got := handlingNodes(mustApply(t, cluster, Action{Do: RunPolicy, Policy: c.policy, Order: c.order})); !slices.Equal(got, c.want) {
			t.Errorf("%s with order %v: messages were handled by %v, want %v", c.policy, c.order, got, c.want)
		}
	}
}

// Forking in the middle of a policy that has an order reproduces the same events.
func TestForkPreservesPolicyOrder(t *testing.T) {
	run, err := NewRun(DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range []Action{{Do: Timeout, Node: 1}, {Do: RunPolicy, Policy: Drain, Order: Order{3, 2, 1}}} {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	for seq := 1; seq <= run.Journal().Len(); seq++ {
		fork, err := run.Fork(seq)
		if err != nil {
			t.Fatal(err)
		}
		for e := range fork.Journal().Events(0) {
			if !reflect.DeepEqual(e, run.Journal().Event(e.Seq)) {
				t.Fatalf("fork at %d: event %d differs: %+v", seq, e.Seq, e)
			}
		}
	}
}

// An Order is encoded as a JSON array of numbers, like other node IDs.
func TestOrderRoundTripsThroughJSON(t *testing.T) {
	text, err := json.Marshal(Action{Do: RunPolicy, Policy: Drain, Order: Order{2, 3, 1}})
	if err != nil || string(text) != `{"do":"run","policy":"drain","order":[2,3,1]}` {
		t.Errorf("%s, %v", text, err)
	}
	var decoded Action
	if err := json.Unmarshal(text, &decoded); err != nil || !slices.Equal(decoded.Order, Order{2, 3, 1}) {
		t.Errorf("%+v, %v", decoded, err)
	}
}
