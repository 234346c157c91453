package modelcheck

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/invariant"
	safety "raftplay/raft/monitor"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// This file adapts the search to other Raft implementations.

// errUnknownVotes rejects the goals that count the votes in messages, which would accuse a correct node that
// describes its votes loosely.
var errUnknownVotes = errors.New("the model checker cannot count the votes of another implementation; " +
	"search for a violation of Election Safety instead")

// validateCapabilities returns an error if the budget allows a step that the implementation does not
// support.
func validateCapabilities(c sim.Config, budget Budget) error {
	optionalSteps := []struct {
		kind stepKind
		verb sim.Verb
	}{{stepCrash, sim.Crash}, {stepSnapshot, sim.Compact}, {stepTransfer, sim.Transfer}}

	for _, step := range optionalSteps {
		isBudgeted := budget.counts()[step.kind] > 0
		if err := c.CheckSupported(sim.Action{Do: step.verb}); err != nil && isBudgeted {
			return fmt.Errorf("%w; set the budget for %s to 0", err, budgetNames[step.kind])
		}
	}
	return nil
}

// withoutUnknowns returns a copy of o that is safe to check against the invariants. Like package
// invariant, it replaces each value that the node did not report with a value that cannot cause a
// violation. prev is the result for the node's previous state. up is false if the node has stopped.
func withoutUnknowns(o engine.Observation, prev *raft.Visible, up bool) engine.Observation {
	reportsEverything := o.Unknown|o.Inferred == 0
	hasStaleRole := !up && o.Role != raft.Follower
	if reportsEverything && !hasStaleRole {
		return o
	}

	// Visible is a pointer, so copy its value to leave the caller's unchanged.
	v := *o.Visible
	o.Visible = &v

	if !v.Knows(raft.RolePart|raft.TermPart) || !up {
		v.Role = raft.Follower
	}
	if !v.Knows(raft.TermPart) {
		v.CurrentTerm = prev.CurrentTerm
	}
	if !v.Knows(raft.VotePart | raft.TermPart) {
		v.VotedFor = raft.None
	}
	if !v.Knows(raft.CommitPart) {
		v.CommitIndex = 0
	}
	if !v.Knows(raft.ProgressPart) {
		v.Progress = [raft.MaxNodes + 1]raft.Progress{}
	}
	if !v.Knows(raft.LogPart) {
		o.Log = trace.Log{}
		o.Changed = 0
	}
	return o
}

// monitoredHistory is the state of the checks on another implementation's visible behavior. It is immutable.
type monitoredHistory struct {
	safety.Monitor
	hash uint64
}

func newMonitoredHistory(m safety.Monitor) *monitoredHistory {
	return &monitoredHistory{m, m.Fingerprint()}
}

// monitoredBytes approximates the memory that a step adds to the tables of a monitor, and the
// memory of the step's reply.
const monitoredBytes = 1 << 10

// observe returns the history after a step, and the invariants that the step violates.
func (h *monitoredHistory) observe(step safety.Step) (*monitoredHistory, outcomeSet) {
	m := h.Monitor // A copy of a monitor is independent of the original.
	var violations outcomeSet
	for _, problem := range m.Observe(step).Problems {
		violated, found := invariant.InvariantOf(problem.Kind)
		violations |= violationIf(found && !problem.IsWarning, violated)
	}

	// Histories are compared by pointer, so keep h if nothing has changed.
	if after := newMonitoredHistory(m); after.hash != h.hash {
		return after, violations
	}
	return h, violations
}

// monitorTransition adds the step of another implementation's node to tr. As in package invariant, the monitor then
// decides on all invariants that concern one node, except for Leader Append-Only.
func (t *internTable) monitorTransition(tr *transition, after engine.Observation) {
	const replaced = 1<<invariant.TermsNeverGoBack |
		1<<invariant.CommitNeverGoesBack |
		1<<invariant.StateNeverGoesBack |
		1<<invariant.ConfigurationAgreement
	tr.outcomes &^= replaced

	if after.Request != nil {
		// A transition is shared by many paths, so its step has no meaningful ID.
		tr.step = &safety.Step{ID: 1, Node: after.ID, Request: after.Request, Reply: after.Reply}
		tr.needsHistoryCheck = true
		t.monitor.chargeObjects(monitoredBytes)
	}
}

// knownStates returns a copy of the nodes in state without the values that are only inferred, so that
// no explanation mentions them.
func knownStates(state *trace.State) []trace.NodeState {
	nodes := slices.Clone(state.Nodes)
	for i := range nodes {
		if n := &nodes[i]; n.Inferred != 0 {
			observed := engine.Observation{Visible: &n.Visible, Log: n.Log}
			known := withoutUnknowns(observed, &raft.Visible{}, n.Up)
			n.Visible = *known.Visible
			n.Log = known.Log
		}
	}
	return nodes
}
