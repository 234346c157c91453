package lang

import (
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// maxWaitMs is the longest virtual time that a single scenario step can wait, in milliseconds.
const maxWaitMs = 3_600_000

// runSegment records the effect of one action, or of several consecutive actions that were merged
// into one. An interactive run advances time in many short waits, and the encoder merges them into
// a single step.
type runSegment struct {
	action             sim.Action
	before, after      progressSummary
	startTime, endTime int64 // virtual time in milliseconds
	moves              int   // number of deliveries, timeouts and other moves that the scheduling policy made
	hasWait            bool  // true if any of the merged actions waits for virtual time to pass
	// endsOnTimeAdvance is true if the last move advanced the clock to endTime, so that a single
	// wait until endTime stops at the same event.
	endsOnTimeAdvance  bool
	endsWithClockEvent bool // true if the segment's last event advanced the clock and did nothing else
}

// recordTimesAndMoves sets the segment's start time, end time and move count from the journal
// events after event number from.
func (s *runSegment) recordTimesAndMoves(j *trace.Journal, from int) {
	last := j.Event(j.Len())
	beforeLastMove := j.Len()
	for beforeLastMove > from && j.Event(beforeLastMove).Move == last.Move {
		beforeLastMove--
	}

	s.startTime = j.Event(from).Time
	s.endTime = last.Time
	s.moves = last.Move
	s.hasWait = s.action.Until != nil
	s.endsOnTimeAdvance = j.Event(beforeLastMove).Time < last.Time
	s.endsWithClockEvent = last.Kind == trace.Clock
}

// stepAction returns the segment's action with the move count that its YAML step needs. The count
// is set if the scheduling policy was cut off at MaxMoves, and is cleared if it is only the default
// limit and was not reached.
func (s runSegment) stepAction() sim.Action {
	a := s.action
	switch {
	case s.moves >= MaxMoves:
		a.Count = s.moves
	case a.Count >= MaxMoves:
		a.Count = 0
	}
	return a
}

// isMergeable reports whether a runs a policy that behaves the same when it is stopped and
// restarted. Such a policy has no round-robin state and no stop condition except time.
func isMergeable(a sim.Action) bool {
	if a.Do != sim.RunPolicy {
		return false
	}
	isStateless := a.Policy == sim.Timed || a.Policy == sim.Random
	return isStateless && (a.Until == nil || a.Until.When == sim.Elapsed)
}

// merge returns one segment that produces the same events as s followed by next. It reports false
// if there is none, for example when s ends with an event that only advances the clock.
func (s runSegment) merge(next runSegment) (all runSegment, ok bool) {
	a, b := s.action, next.action
	if !isMergeable(a) || !isMergeable(b) || s.endsWithClockEvent {
		return s, false
	}

	all = runSegment{
		before:             s.before,
		after:              next.after,
		startTime:          s.startTime,
		endTime:            next.endTime,
		moves:              s.moves + next.moves,
		hasWait:            s.hasWait || next.hasWait,
		endsOnTimeAdvance:  next.endsOnTimeAdvance,
		endsWithClockEvent: next.endsWithClockEvent,
	}
	hasSameOptions := a.Policy == b.Policy && a.Nodes == b.Nodes && a.Unrecorded == b.Unrecorded
	fitsInOneStep := all.moves < MaxMoves && all.endTime-all.startTime <= maxWaitMs
	if !hasSameOptions || !fitsInOneStep {
		return s, false
	}

	all.action = sim.Action{Do: sim.RunPolicy, Policy: a.Policy, Nodes: a.Nodes, Unrecorded: a.Unrecorded}
	if all.hasWait {
		all.action.Until = &sim.StopCondition{When: sim.Elapsed, Ms: all.endTime - all.startTime}
	} else {
		all.action.Count = all.moves
	}
	return all, true
}

// mergePrefix merges the longest prefix of segments that a single action can reproduce. It returns
// the merged segment and the length of the prefix.
func mergePrefix(segments []runSegment) (longest runSegment, n int) {
	longest, n = segments[0], 1
	all := segments[0]
	for i := 1; i < len(segments); i++ {
		joined, ok := all.merge(segments[i])
		if !ok {
			break
		}
		all = joined

		// A count of moves can stop anywhere, but a wait stops only at a move that advances the clock.
		if all.endsOnTimeAdvance || !all.hasWait {
			longest, n = all, i+1
		}
	}
	return longest, n
}
