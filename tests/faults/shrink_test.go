package faults

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// play replays the schedule up to the first violation, skipping steps that are not possible.
func (s schedule) play() *harness {
	a := newHarness(s.config)
	for _, next := range s.steps {
		a.apply(next)
		if len(a.checker.Violations()) > 0 {
			break
		}
	}
	return a
}

// violates reports whether the schedule's first violation is of invariant i.
func (s schedule) violates(i invariant.Invariant) bool {
	v := s.play().checker.Violations()
	return len(v) > 0 && v[0].Invariant == i
}

// shrink returns a shorter schedule that still violates i. It expands policies into single steps,
// removes ever smaller chunks of steps (delta debugging) and simplifies the configuration, until no
// more steps can be removed.
func shrink(s schedule, i invariant.Invariant) schedule {
	isExpanded := false
	for before := -1; before != len(s.steps); {
		if by := s.expanded(); !isExpanded && by.violates(i) {
			s, isExpanded = by, true
		}
		before = len(s.steps)
		s = removeChunks(s, i)
		s = simplifyConfig(s, i)
		s = reduceMoveCounts(s, i)
	}
	return s
}

// removeChunks deletes every chunk of steps that is not needed to violate i.
func removeChunks(s schedule, i invariant.Invariant) schedule {
	for size := len(s.steps) / 2; size > 0; size /= 2 {
		for at := len(s.steps) - size; at >= 0; at -= size {
			t := schedule{s.config, slices.Delete(slices.Clone(s.steps), at, at+size)}
			if t.violates(i) {
				s = t
			}
		}
	}
	return s
}

// simplifyConfig resets every setting that is not needed to violate i.
func simplifyConfig(s schedule, i invariant.Invariant) schedule {
	try := func(change func(*sim.Config)) {
		t := s
		change(&t.config)
		if t.config != s.config && t.violates(i) {
			s = t
		}
	}
	standard := sim.DefaultConfig()
	try(func(c *sim.Config) { c.Timers.Running = false })
	try(func(c *sim.Config) { c.ManualSend = false })
	try(func(c *sim.Config) { c.Network = standard.Network })
	try(func(c *sim.Config) { c.Overrides = standard.Overrides })
	try(func(c *sim.Config) { c.Clients.Timeout = 0 })
	try(func(c *sim.Config) { c.Rules.MaxEntries = 1 })
	try(func(c *sim.Config) { c.Rules.SnapshotAfter = 0 })
	try(func(c *sim.Config) { c.Disk = standard.Disk })
	for n := 3; n < s.config.Nodes; n++ {
		try(func(c *sim.Config) { c.Nodes = n; clear(c.Overrides[n+1:]) })
	}
	for _, rule := range raft.RuleList {
		if rule.Kind != raft.Safety && rule.IsEnabled(s.config.Rules) != rule.IsEnabled(standard.Rules) {
			try(func(c *sim.Config) { c.SetRule(rule, rule.IsEnabled(standard.Rules)) })
		}
	}
	return s
}

// reduceMoveCounts halves the counts of the remaining steps as long as i is still violated.
func reduceMoveCounts(s schedule, i invariant.Invariant) schedule {
	for at := range s.steps {
		for s.steps[at].Count > 1 {
			t := schedule{s.config, slices.Clone(s.steps)}
			t.steps[at].Count /= 2
			if !t.violates(i) {
				break
			}
			s = t
		}
	}
	return s
}

// expanded returns an equivalent schedule without policies, running timers or randomness, in which
// every delivery, loss, duplication and timeout is an explicit step.
func (s schedule) expanded() schedule {
	a := newHarness(s.config)
	out := schedule{config: s.config}
	out.config.Network, out.config.Timers.Running = sim.DefaultConfig().Network, false
	b := &expander{harness: newHarness(out.config)}
	for _, next := range s.steps {
		running := a.state.Running
		events := a.apply(next)
		switch {
		case events == nil, next.Do == sim.RunPolicy, next.Do == sim.SetTimers, next.Do == sim.SetNetwork:
		case next.Do == sim.Request && running && next.Hold == sim.HoldNone:
			next.Hold = sim.HoldRequest
			b.take(next)
		default:
			b.takeAction(a.applied[len(a.applied)-1])
		}
		for _, e := range events {
			b.mirror(e)
		}
		if len(a.checker.Violations()) > 0 {
			break
		}
	}
	out.steps = b.steps
	return out
}

// expander is a harness that reproduces the events of another run with explicit steps, and records
// those steps.
type expander struct {
	*harness
	steps []step
}

func (b *expander) take(s step) {
	b.apply(s)
	b.steps = append(b.steps, s)
}

// takeAction applies and records a, replacing its message IDs with references. It skips a if one of
// those messages is not pending.
func (b *expander) takeAction(a sim.Action) {
	s := step{Action: a}
	for _, m := range []struct {
		id   trace.MessageID
		name *messageRef
	}{{a.Message, &s.Message}, {a.After, &s.After}} {
		if m.id != 0 {
			if b.state.FindPending(m.id) == nil {
				return
			}
			*m.name = b.refOf(m.id)
		}
	}
	b.take(s)
}

// wait advances the clock without side effects, by running the timed policy on a node with empty
// queues.
func (b *expander) wait(ms int64) {
	for id := 1; id < len(b.state.Nodes) && ms > 0; id++ {
		if n := &b.state.Nodes[id]; n.Inbox.Len()+n.Outbox.Len() == 0 {
			b.take(step{Action: sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Nodes: raft.SetOf(n.ID),
				Until: &sim.StopCondition{When: sim.Elapsed, Ms: ms}}})
			return
		}
	}
}

// mirror takes the explicit step that reproduces e, unless e has already happened as a side effect.
func (b *expander) mirror(e *trace.Event) {
	b.wait(e.Time - b.state.Time)
	p := b.state.FindPending(e.Message)
	on := func(do sim.Verb) { b.takeAction(sim.Action{Do: do, Message: e.Message}) }
	switch {
	case e.Kind == trace.Timeout && e.Move > 0:
		b.take(step{Action: sim.Action{Do: sim.Timeout, Node: e.Node}})
	case e.Kind == trace.Heartbeat && e.Move > 0:
		b.take(step{Action: sim.Action{Do: sim.Heartbeat, Node: e.Node}})
	case e.Kind == trace.Flush && e.Move > 0:
		b.take(step{Action: sim.Action{Do: sim.Flush, Node: e.Node}})
	case p == nil:
	case e.Kind == trace.Handle, e.Kind == trace.Send && b.unsent(p):
		on(sim.Deliver)
	case e.Kind == trace.Lose:
		on(sim.Drop)
	case e.Kind == trace.Duplicate && b.state.FindPending(e.NewMessages[0].ID) == nil:
		on(sim.Duplicate)
	}
}

// unsent reports whether p is still in its sender's outbox.
func (b *expander) unsent(p *trace.Packet) bool {
	return slices.ContainsFunc(b.outbox(p.From), func(q trace.Packet) bool { return q.ID == p.ID })
}
