package violation

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

func (a *analysis) analyzeStateMachineSafety(v invariant.Violation) diagnosis {
	s, at := a.stateAt(v.Nodes[0], v.Event), v.Entries[0].Index
	if len(v.Related) == 0 {
		return diagnosis{events: []Statement{a.describeCreation(s.log.prefix(at))}} // The snapshot ends with an entry that no log has.
	}
	first := a.stateAt(v.Nodes[len(v.Nodes)-1], v.Related[0])
	x, y := first.log.prefix(at), s.log.prefix(at)
	applied := a.say(first.seq, "%s applies %s.", first.node, x.withContent())
	conflicting := a.say(s.seq, "%s applies %s at the same index.", s.node, y.withContent())
	return diagnosis{
		evidence: []Statement{applied, conflicting},
		logs:     []LogExcerpt{excerpt(first, at), excerpt(s, at)},
		events:   []Statement{conflicting, applied, a.describeCreation(x), a.describeCreation(y)},
	}
}

// analyzeRollback analyzes a running node whose commit index or state machine went backward.
func (a *analysis) analyzeRollback(v invariant.Violation) diagnosis {
	id := v.Nodes[0]
	old, s := a.stateAt(id, v.Event-1), a.stateAt(id, v.Event)
	change := fmt.Sprintf("lowers its commit index from %d to %d", old.commit, s.commit)
	reached := a.lastChange(id, old.seq, func(before, after state) bool { return before.commit != after.commit })
	progress := a.say(reached.seq, "%s %s.", id, a.describeCommitAdvance(a.previous(reached), reached))
	if v.Invariant == invariant.StateNeverGoesBack {
		change = a.describeOverwrite(id, v.Event)
		reached = a.lastChange(id, old.seq, func(before, after state) bool { return before.applied != after.applied })
		progress = a.say(reached.seq, "%s applies the log through index %d.", id, old.applied)
	}
	return diagnosis{evidence: []Statement{progress, a.say(v.Event, "%s and %s.", a.trigger(v.Event), change)}, events: []Statement{progress}}
}

// describeOverwrite describes the first change that event seq made to a node's state machine.
func (a *analysis) describeOverwrite(id raft.NodeID, seq int) string {
	w, before := a.journal.Event(seq).Writes[0], "not set"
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
