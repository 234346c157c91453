package scenarios

import (
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// maxWaitMs is the longest time that one policy step can wait, in milliseconds.
const maxWaitMs = 3_600_000

// segment is a played action, or several consecutive policy actions that are equivalent to one. A
// live run advances time in many short waits, which the encoder merges.
type segment struct {
	action             sim.Action
	before, after      milestones
	startTime, endTime int64 // virtual time in milliseconds
	moves              int   // number of moves that the policy made
	waits              bool  // at least one of the actions waits for time to pass
	// endsOnTimeAdvance is true if the last move advanced the clock to endTime, so that a single
	// wait until endTime stops at the same event.
	endsOnTimeAdvance  bool
	endsWithClockEvent bool // the last move only advanced the clock
}

// measure fills in the segment's times and move count from the journal events after from.
func (s *segment) measure(j *trace.Journal, from int) {
	last, earlier := j.Event(j.Len()), j.Len()
	for earlier > from && j.Event(earlier).Move == last.Move {
		earlier--
	}
	s.startTime, s.endTime, s.moves = j.Event(from).Time, last.Time, last.Move
	s.waits, s.endsOnTimeAdvance, s.endsWithClockEvent = s.action.Until != nil, j.Event(earlier).Time < last.Time, last.Kind == trace.Clock
}

// stepAction returns the segment's action as it must be written in a step. It sets the count if the
// policy was cut off at MaxMoves, and clears a default count that was not reached.
func (s segment) stepAction() sim.Action {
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
	return a.Do == sim.RunPolicy && (a.Policy == sim.Timed || a.Policy == sim.Random) && (a.Until == nil || a.Until.When == sim.Elapsed)
}

// merge returns one segment that produces the same events as s followed by next. It reports false
// if there is none, for example when s ends with an event that only advances the clock.
func (s segment) merge(next segment) (all segment, ok bool) {
	a, b := s.action, next.action
	all = segment{before: s.before, after: next.after, startTime: s.startTime, endTime: next.endTime, moves: s.moves + next.moves,
		waits: s.waits || next.waits, endsOnTimeAdvance: next.endsOnTimeAdvance, endsWithClockEvent: next.endsWithClockEvent}
	if !isMergeable(a) || !isMergeable(b) || a.Policy != b.Policy || a.Nodes != b.Nodes || a.Unrecorded != b.Unrecorded || s.endsWithClockEvent ||
		all.moves >= MaxMoves || all.endTime-all.startTime > maxWaitMs {
		return s, false
	}
	all.action = sim.Action{Do: sim.RunPolicy, Policy: a.Policy, Nodes: a.Nodes, Unrecorded: a.Unrecorded}
	if all.waits {
		all.action.Until = &sim.Until{When: sim.Elapsed, Ms: all.endTime - all.startTime}
	} else {
		all.action.Count = all.moves
	}
	return all, true
}

// mergePrefix merges the longest prefix of segments that a single action can reproduce. It returns
// the merged segment and the length of the prefix.
func mergePrefix(segments []segment) (longest segment, n int) {
	longest, n = segments[0], 1
	all := segments[0]
	for i := 1; i < len(segments); i++ {
		joined, ok := all.merge(segments[i])
		if !ok {
			break
		}
		all = joined
		if all.endsOnTimeAdvance || !all.waits {
			longest, n = all, i+1
		}
	}
	return longest, n
}
