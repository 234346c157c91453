package link

import (
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/server/budget"
)

// SizeCounter tracks the encoded size of a growing run's actions. The zero value is ready to use.
type SizeCounter struct {
	actions int
	bytes   int
	last    trace.MessageID // last is the most recent message ID, which delta encoding needs.
}

// FitsInLink reports whether run would still fit in a link after applying the action next. It takes
// time proportional to the number of actions added since the previous call.
func (t *SizeCounter) FitsInLink(run *sim.Run, next sim.Action) bool {
	t.Update(run)
	with := *t
	with.add(next)
	return with.actions <= MaxActions && with.bytes <= budget.MaxActionBytes
}

// Update counts the actions that were added to run since the previous call of Update or FitsInLink.
func (t *SizeCounter) Update(run *sim.Run) {
	for t.actions < run.ActionCount() {
		t.add(run.Action(t.actions + 1))
	}
}

// add counts a as the next action of the run.
func (t *SizeCounter) add(a sim.Action) {
	var w fieldWriter
	if err := writeAction(&w, &a, t.last); err != nil {
		return // The action is invalid, so the run will reject it.
	}
	t.actions++
	t.bytes += len(w.buf) + 2 // The verb and the terminator take one byte each.
	if a.Message != 0 {
		t.last = a.Message
	}
}
