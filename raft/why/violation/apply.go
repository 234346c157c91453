package violation

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

// analyzeStateMachineSafety analyzes two applications of different entries at the same index.
func (a *analysis) analyzeStateMachineSafety(v invariant.Violation) diagnosis {
	index := v.Entries[0].Index
	second := a.stateAt(v.Nodes[0], v.Event)
	secondEntry := second.log.prefix(index)
	if len(v.Related) == 0 { // The snapshot ends with an entry that no log has.
		return diagnosis{events: []Statement{a.describeCreation(secondEntry)}}
	}

	// The violation's last node and its related event identify the first application.
	first := a.stateAt(v.Nodes[len(v.Nodes)-1], v.Related[0])
	firstEntry := first.log.prefix(index)

	applied := a.say(first.seq, "%s applies %s.", first.node, firstEntry.withContent())
	conflicting := a.say(second.seq, "%s applies %s at the same index.", second.node, secondEntry.withContent())
	return diagnosis{
		evidence: []Statement{applied, conflicting},
		logs:     excerpts(index, nil, first, second),
		events:   []Statement{conflicting, applied, a.describeCreation(firstEntry), a.describeCreation(secondEntry)},
	}
}

// analyzeRollback analyzes a running node whose commit index or state machine went backward.
func (a *analysis) analyzeRollback(v invariant.Violation) diagnosis {
	id := v.Nodes[0]
	old := a.stateAt(id, v.Event-1)
	current := a.stateAt(id, v.Event)

	// The evidence is the node's earlier progress, and the change that undoes it.
	change := fmt.Sprintf("lowers its commit index from %d to %d", old.commit, current.commit)
	reached := a.lastChange(id, old.seq, func(before, after state) bool { return before.commit != after.commit })
	progress := a.say(reached.seq, "%s %s.", id, a.describeCommitAdvance(a.previous(reached), reached))
	if v.Invariant == invariant.StateNeverGoesBack {
		change = a.describeOverwrite(id, v.Event)
		reached = a.lastChange(id, old.seq, func(before, after state) bool { return before.applied != after.applied })
		progress = a.say(reached.seq, "%s applies the log through index %d.", id, old.applied)
	}

	rollback := a.say(v.Event, "%s and %s.", a.trigger(v.Event), change)
	return diagnosis{evidence: []Statement{progress, rollback}, events: []Statement{progress}}
}

// describeOverwrite describes the first change that event seq made to a node's state machine.
func (a *analysis) describeOverwrite(id raft.NodeID, seq int) string {
	w := a.journal.Event(seq).Writes[0]
	before := "not set"
	for _, pair := range a.visibleAt(id, seq-1).StateMachine {
		if pair.Key == w.Key {
			before = pair.Value
		}
	}
	if w.Deleted {
		return fmt.Sprintf("deletes %s, which was %s, without applying an entry", w.Key, before)
	}
	return fmt.Sprintf("changes %s from %s to %s without applying an entry", w.Key, before, w.Value)
}
