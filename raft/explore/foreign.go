package explore

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// This file adapts the search to other Raft implementations.

// validateCapabilities returns an error if the budget allows a step that the implementation does not
// support.
func validateCapabilities(c sim.Config, budget Budget) error {
	for _, step := range []struct {
		kind stepKind
		verb sim.Verb
	}{{stepCrash, sim.Crash}, {stepSnapshot, sim.Compact}, {stepTransfer, sim.Transfer}} {
		if err := c.CheckSupported(sim.Action{Do: step.verb}); err != nil && budget.counts()[step.kind] > 0 {
			return fmt.Errorf("%w; set the budget for %s to 0", err, budgetNames[step.kind])
		}
	}
	return nil
}

// withoutUnknowns returns o with each unknown or inferred value replaced by one that cannot cause a
// violation, as package check does. prev is the node's previous result, and up is false if the node
// has stopped.
func withoutUnknowns(o engine.Observation, prev *raft.Visible, up bool) engine.Observation {
	if o.Unknown|o.Inferred == 0 && (up || o.Role == raft.Follower) {
		return o
	}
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
		o.Log, o.Changed = trace.Log{}, 0
	}
	return o
}

// recordStateMachine checks State Machine Safety for a node whose log is not known, by comparing its
// state machine with the first one that any node had at the same index.
func (h *history) recordStateMachine(o *engine.Observation) (violated bool) {
	digest, i := uint64(1), int(o.LastApplied)-1
	for _, p := range o.Pairs {
		digest = raft.MixString(raft.MixString(digest, p.Key), p.Value)
	}
	if i < len(h.applied) && h.applied[i] != 0 {
		return h.applied[i] != digest
	}
	applied := make([]uint64, max(len(h.applied), i+1)) // Zero marks an index at which no node has stopped.
	copy(applied, h.applied)
	applied[i], h.applied = digest, applied
	return false
}

// knownStates returns a copy of the nodes in state without the values that are only inferred, so that
// no explanation mentions them.
func knownStates(state *trace.State) []trace.NodeState {
	nodes := slices.Clone(state.Nodes)
	for i := range nodes {
		if n := &nodes[i]; n.Inferred != 0 {
			o := withoutUnknowns(engine.Observation{Visible: &n.Visible, Log: n.Log}, &raft.Visible{}, n.Up)
			n.Visible, n.Log = *o.Visible, o.Log
		}
	}
	return nodes
}
