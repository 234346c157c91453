package checklist

import (
	"errors"
	"maps"
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// This file finds out whether a remedy is safe to follow.

// application is the execution of a client's write by the state machines.
type application struct {
	index   raft.Index
	command string
	seq     int // seq is the event in which the first node executed it.
}

// applications lists the log entries at which each request was executed. A correct run has at most one for each.
type applications map[raft.RequestID][]application

// add applies e to state, and records the writes that a state machine executes in it.
func (all applications) add(state *trace.State, e *trace.Event) {
	applied, hasApplied := e.Value(trace.LastApplied)
	if !hasApplied {
		state.Apply(e)
		return
	}

	before := state.Nodes[e.Node] // This is a copy, because Apply modifies the node in place.
	state.Apply(e)
	after := &state.Nodes[e.Node]

	for index := before.LastApplied + 1; index <= raft.Index(applied); index++ {
		entry, isKnown := findAppliedEntry(e, &before.Log, &after.Log, index)
		isWrite := isKnown && entry.Kind == raft.CommandEntry && !raft.IsRead(entry.Command)
		isFromClient := entry.Serial != 0
		if isWrite && isFromClient {
			all.addWrite(e, entry, index)
		}
	}
}

// addWrite records that a node applied the client's write entry at index in the event e. It does nothing if the index
// is already recorded, or if the state machine declined to execute the command.
func (all applications) addWrite(e *trace.Event, entry raft.Entry, index raft.Index) {
	noted := func(code raft.NoteCode) bool { return hasNote(e, withSubject(code, uint64(entry.Serial))) }
	earlier := all[entry.Serial]
	isRecorded := slices.ContainsFunc(earlier, func(x application) bool { return x.index == index })
	isDuplicate := len(earlier) > 0 && noted(raft.NoteDuplicateRequest)
	isRejected := noted(raft.NoteNoSession) || noted(raft.NoteAlreadyAcknowledged)
	if isRecorded || isDuplicate || isRejected {
		return
	}

	// Copies of the map share the slice, so the append must copy it.
	all[entry.Serial] = append(slices.Clip(earlier), application{index: index, command: entry.Command, seq: e.Seq})
}

// findAppliedEntry returns the entry at index that a node applied in the event e, given its log before and after e. It
// returns false if the node installed a snapshot instead.
func findAppliedEntry(e *trace.Event, before, after *trace.Log, index raft.Index) (raft.Entry, bool) {
	if index >= after.FirstIndex() && index <= after.LastIndex() {
		return after.EntriesFrom(index)[0], true
	}

	// A leader is the first to apply an entry, and can compact it in the same event.
	hasCompacted := hasNote(e, withCode(raft.NoteCompacted, raft.NoteCompactedRetaining))
	if !hasCompacted || index < before.FirstIndex() {
		return raft.Entry{}, false
	}
	entries := slices.Concat(before.EntriesFrom(before.FirstIndex()), e.Entries)
	if offset := int(index - before.FirstIndex()); offset < len(entries) {
		return entries[offset], true
	}
	return raft.Entry{}, false
}

// listApplications returns the writes that the run has executed. The caller must not modify the result.
func (a *advisor) listApplications() applications {
	if a.applications != nil || !a.run.HasHistory() {
		return a.applications
	}

	a.applications = applications{}
	state := trace.NewState(a.run.Config().Nodes)
	for seq := 1; seq <= a.run.Journal().Len(); seq++ {
		a.applications.add(state, a.event(seq))
	}
	return a.applications
}

// harm describes the damage that following a remedy does. The zero value means that the remedy is safe.
type harm struct {
	repeated string // repeated is a command that the remedy applies a second time.
	violated string // violated is the name of an invariant that the remedy violates.
}

// aftermathTimeouts is how long a run continues after a remedy has reached its goal, in multiples of the longest
// election timeout. The user does not pause at that very moment.
const aftermathTimeouts = 2

// findHarm performs actions on a copy of the run, and returns the harm that they do.
func (a *advisor) findHarm(actions []sim.Action) (h harm) {
	fork := a.playRemedy(actions)

	// The checks continue from the end of the run, on copies.
	runChecker := a.checkRun()
	checker := runChecker.Clone()
	state := a.run.Journal().Last().Clone()
	appliedBefore := a.listApplications()
	appliedAfter := applications{}
	maps.Copy(appliedAfter, appliedBefore)
	for e := range fork.Journal().Events(state.Seq) {
		checker.Check(e)
		appliedAfter.add(state, e)
	}

	// The actions are not to blame for violations and repeated commands that the run already had.
	newViolations := checker.Violations()[len(runChecker.Violations()):]
	if len(newViolations) > 0 {
		h.violated = newViolations[0].Invariant.String()
	}
	for _, id := range slices.Sorted(maps.Keys(appliedAfter)) {
		times := len(appliedAfter[id])
		if times > 1 && times > len(appliedBefore[id]) {
			h.repeated = appliedAfter[id][0].command
		}
	}
	return h
}

// playRemedy returns a copy of the run after actions and their aftermath. It stops at the first action that fails.
func (a *advisor) playRemedy(actions []sim.Action) *sim.Run {
	fork := a.run.ForkWithoutHistory()
	fork.Cluster().SetYield(a.yield)

	aftermath := advanceTime(aftermathTimeouts * a.cluster.Timers().ElectionMax)
	for _, action := range append(slices.Clip(actions), aftermath) {
		if err := fork.Apply(action); err != nil && !errors.Is(err, sim.ErrNothingToDo) {
			break
		}
	}
	return fork
}

// checkRun returns a checker that has checked the whole run. The result is cached, so the caller must not modify it.
func (a *advisor) checkRun() *invariant.Checker {
	if a.checker == nil {
		a.checker = invariant.NewChecker(a.run.Config().Nodes)
		for seq := 1; seq <= a.run.Journal().Len(); seq++ {
			a.checker.Check(a.event(seq))
		}
	}
	return a.checker
}

// followsRaft reports whether Raft's guarantees apply to the run, because no node has broken a safety rule or is
// configured to, and no state was changed outside the protocol.
func (a *advisor) followsRaft() bool {
	breaksRule := func(n *trace.NodeState) bool {
		rules := a.cluster.NodeConfig(n.ID).Rules
		isDisabledSafetyRule := func(rule raft.Rule) bool { return rule.Kind == raft.Safety && !rule.IsEnabled(rules) }
		return slices.ContainsFunc(raft.RuleList, isDisabledSafetyRule)
	}
	isIntervention := func(e *trace.Event) bool {
		return e.Kind == trace.Edit || e.Kind == trace.Wipe || hasNote(e, isDeviation)
	}
	return a.selectNodes(allNodes, breaksRule) == 0 && a.findLastEvent(isIntervention) == nil
}
