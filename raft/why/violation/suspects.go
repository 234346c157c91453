package violation

import (
	"fmt"
	"maps"
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// suspect is a setting or an action that breaks one of Raft's assumptions, with the change that removes it.
type suspect struct {
	Change
	rank   rank
	rule   raft.Rule   // rule is the rule to correct, if Kind is RuleSetting.
	node   raft.NodeID // node is the node whose clock drifts, if Kind is ClockDrift.
	action int         // action is the number of the action that produced Event.
}

// rank orders suspects. A suspect is blamed only if those of the lower ranks do not account for the
// violation. For example, leaving out an edit prevents any violation in the state that the edit sets up,
// so the edit is the cause only if correct nodes cannot handle that state.
type rank int

const (
	unsafeRule   rank = iota // a rule whose setting Raft's safety argument forbids
	missingRule              // an optional rule that linearizability needs in this run
	intervention             // a wipe, an edit or a faulty clock
	scheduling               // an early timeout, or a rule that should affect only progress
)

// listSuspects returns the suspects for v, most plausible first.
func (a *analysis) listSuspects(v invariant.Violation) []*suspect {
	settings, drifting := a.findNodeSettings(v.Event)
	isStale := v.Invariant == invariant.Linearizability
	usesLeases := isStale && slices.ContainsFunc(settings, func(r raft.Rules) bool { return r.LeaseReads })

	suspects := a.suspectRules(settings, isStale, usesLeases)
	// Only leases make safety depend on clocks.
	if usesLeases {
		for _, id := range drifting.IDs() {
			change := Change{Kind: ClockDrift, Text: fmt.Sprintf("run the clock of %s at the normal speed", id)}
			suspects = append(suspects, &suspect{Change: change, rank: intervention, node: id})
		}
	}
	suspects = append(suspects, a.suspectActions(v, usesLeases)...)
	slices.SortStableFunc(suspects, func(x, y *suspect) int { return int(x.rank - y.rank) })
	return suspects
}

// findNodeSettings returns the rules that any node has had up to event seq, and the nodes whose clocks have drifted.
func (a *analysis) findNodeSettings(seq int) (settings []raft.Rules, drifting raft.NodeSet) {
	config := &a.run.Config
	settings = []raft.Rules{config.Rules}
	for id, node := range config.Overrides {
		if node == (sim.NodeConfig{}) { // The node starts without overrides.
			continue
		}
		settings = append(settings, node.Rules)
		if node.ClockPerMille != normalClock {
			drifting = drifting.With(raft.NodeID(id))
		}
	}

	actionCount := a.journal.Event(seq).Action
	for _, action := range a.run.Actions[:actionCount] {
		if action.Do != sim.Override || action.Overrides == nil {
			continue
		}
		hasBudget := a.spend(len(settings)) // This pays for the search of settings below.
		if !hasBudget {
			continue
		}

		changed, err := config.WithRules(action.Overrides.Rules)
		if err == nil && !slices.Contains(settings, changed.Rules) {
			settings = append(settings, changed.Rules)
		}
		if speed := action.Overrides.ClockSpeed; speed != nil && speed.Thousandths() != normalClock {
			drifting = drifting.With(action.Node)
		}
	}
	return settings, drifting
}

// suspectRules returns a suspect for each rule that could prevent the violation and is set incorrectly in any of
// settings. isStale reports whether the violation is one of linearizability.
func (a *analysis) suspectRules(settings []raft.Rules, isStale, usesLeases bool) (suspects []*suspect) {
	mayRepeatRequests := isStale && !a.run.Config.Rules.Sessions
	for _, rule := range raft.RuleList {
		canDeviate := rule.CorrectAction != ""
		var ruleRank rank
		switch {
		case canDeviate && rule.Kind == raft.Liveness:
			ruleRank = scheduling
		case canDeviate || rule.Kind == raft.Safety:
			ruleRank = unsafeRule
		case rule.ID == raft.RuleExactlyOnce && mayRepeatRequests,
			rule.ID == raft.RuleLeaderStickiness && usesLeases:
			ruleRank = missingRule
		default:
			continue
		}

		shouldBeOn := rule.Kind != raft.Dialect // A dialect rule departs from Raft when it is on.
		isIncorrect := func(r raft.Rules) bool { return rule.IsEnabled(r) != shouldBeOn }
		if slices.ContainsFunc(settings, isIncorrect) {
			suspects = append(suspects, &suspect{Change: a.correctRule(rule, shouldBeOn), rank: ruleRank, rule: rule})
		}
	}
	return suspects
}

// correctRule returns the change that turns rule on or off, as enable says. Some node must have the other setting.
func (a *analysis) correctRule(rule raft.Rule, enable bool) Change {
	return Change{
		Kind: RuleSetting,
		Text: fmt.Sprintf("turn “%s” %s", rule.Title, onOff(enable)),
		Rule: &RuleChange{
			Name:        rule.Name,
			Enable:      enable,
			Section:     rule.Section,
			Description: rule.Description,
			Overridden:  rule.IsEnabled(a.run.Config.Rules) == enable,
		},
	}
}

// suspectActions returns the suspects among the actions up to v. Those that the evidence cites come first, and
// then the latest.
func (a *analysis) suspectActions(v invariant.Violation, usesLeases bool) []*suspect {
	var cited, others []*suspect
	startEvents := a.journal.Nodes() // A run begins with one event for each node, which no action causes.
	for seq := v.Event; seq > startEvents; seq-- {
		a.yield()
		e := a.journal.Event(seq)
		beginsAction := e.Action != a.journal.Event(seq-1).Action
		if !beginsAction {
			continue
		}

		s := a.suspectAction(e, usesLeases)
		if s == nil {
			continue
		}
		if slices.Contains(v.Related, seq) {
			cited = append(cited, s)
		} else {
			others = append(others, s)
		}
	}
	return append(cited, others...)
}

// normalClock is the speed of a correct clock, in thousandths.
const normalClock = 1000

// suspectAction returns the suspect for the action whose first event is e, or nil if Raft tolerates the action.
func (a *analysis) suspectAction(e *trace.Event, usesLeases bool) *suspect {
	action := a.run.Actions[e.Action-1] // Actions are numbered from 1.
	s := &suspect{Change: Change{Kind: a.interventionAt(e.Seq), Event: e.Seq}, rank: intervention, action: e.Action}

	switch {
	case s.Kind == ForcedConfiguration:
		s.Text = fmt.Sprintf("leave out the forced configuration at event %d", e.Seq)
	case s.Kind != "":
		s.Text = fmt.Sprintf("leave out the %s of %s at event %d", e.Kind, e.Node, e.Seq)
	case usesLeases && action.Do == sim.Pause && action.FreezeClock:
		s.Kind = PausedClock
		s.Text = fmt.Sprintf("keep the clock of %s running during the pause at event %d", e.Node, e.Seq)
	case usesLeases && a.isEarlyTimeout(action.Do, e):
		s.Kind = EarlyTimeout
		s.rank = scheduling
		s.Text = fmt.Sprintf("leave out the timeout of %s at event %d", e.Node, e.Seq)
	default:
		return nil
	}
	return s
}

// isEarlyTimeout reports whether an action, whose first event is e, forces an election or fires the election
// timer of a node that is still in contact with a leader.
func (a *analysis) isEarlyTimeout(verb sim.Verb, e *trace.Event) bool {
	if verb == sim.Campaign {
		return true
	}
	contact, changed := e.Value(trace.ContactUntil)
	endsContact := changed && contact == 0
	return verb == sim.Timeout && endsContact && a.hasContact(e)
}

// hasContact reports whether the node of e had heard from a leader within its shortest election timeout.
func (a *analysis) hasContact(e *trace.Event) bool {
	for earlier := range a.eventsBackward(e.Node, 1, e.Seq-1) {
		if until, changed := earlier.Value(trace.ContactUntil); changed {
			return int64(until) > e.Time
		}
	}
	return false
}

// isNotedIn reports whether the suspect is a rule whose correction alone would have changed the outcome of e.
func (s *suspect) isNotedIn(e *trace.Event) bool {
	return s.rule.CorrectAction != "" && hasNote(e, s.rule.DeviationNote())
}

// isFlushRule reports whether the suspect is a rule that makes a message wait for the disk. Sending the message
// early does harm only if a crash then erases the write.
func (s *suspect) isFlushRule() bool {
	return s.Rule != nil && (s.rule.ID == raft.RuleVotesAfterFlush || s.rule.ID == raft.RuleAcksAfterFlush)
}

// changeSet is a set of suspects that a replay removes.
type changeSet []*suspect

// adjust removes the suspects in set from n, the configuration of the node with the given ID.
func (set changeSet) adjust(id raft.NodeID, n *sim.NodeConfig) {
	for _, s := range set {
		if s.Rule != nil {
			s.rule.Set(&n.Rules, s.Rule.Enable)
		} else if s.Kind == ClockDrift && s.node == id {
			n.ClockPerMille = normalClock
		}
	}
}

// rewrite corrects the n-th action, and returns false if it must be left out.
func (set changeSet) rewrite(n int, a *sim.Action) bool {
	for _, s := range set {
		if s.action == n {
			// A suspect pause stays, with its clock running. Any other suspect action is left out.
			a.FreezeClock = false
			return s.Kind == PausedClock
		}
		if a.Overrides == nil {
			continue
		}

		// Copy the overrides before changing them, because the recorded action shares them.
		switch {
		case s.Rule != nil:
			a.Overrides = new(*a.Overrides)
			a.Overrides.Rules = maps.Clone(a.Overrides.Rules)
			delete(a.Overrides.Rules, s.Rule.Name)
		case s.Kind == ClockDrift && s.node == a.Node:
			a.Overrides = new(*a.Overrides)
			a.Overrides.ClockSpeed = nil
		}
	}
	return true
}
