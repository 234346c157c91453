package player

import (
	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
)

// nextPassesTime reports whether the next action of the original run lets time pass for the whole cluster.
func (r *replayer) nextPassesTime() bool {
	journal := r.original.Journal()
	if r.state.Seq == journal.Len() || !r.state.Running {
		return false
	}
	a := r.original.Action(journal.Event(r.state.Seq + 1).Action)
	return a.Policy == sim.Timed && a.Nodes == 0
}

// replayPlayback replays the next action, a, which lets time pass. Once the runs differ, it merges a with the
// following actions of that kind.
func (r *replayer) replayPlayback(a sim.Action) error {
	r.advanceOriginal()

	// Repeating the action itself keeps the runs identical for as long as the rules make no difference.
	if r.isInStep && r.staysInStep(a) {
		return r.applyWhile(a, func() bool { return true })
	}

	r.isInStep = false
	for r.nextPassesTime() {
		r.advanceOriginal()
	}
	return r.catchUp()
}

// staysInStep reports whether a would take the new run to the event number and time of r.state.
func (r *replayer) staysInStep(a sim.Action) bool {
	trial := r.run.ForkWithoutHistory()
	err := trial.ApplyWhile(a, func() bool { return trial.Journal().Len() <= r.state.Seq && r.cost.HasRemaining() })
	return err == nil && isSameMoment(trial.Journal().Last(), r.state)
}

// catchUp lets time pass until the new run is at the same point as the original run is in r.state.
func (r *replayer) catchUp() error {
	end := r.state.Time + r.lag
	if err := r.passTimeUntil(end); err != nil {
		return err
	}

	// Several moves can be due in one millisecond, and the user may have acted between two of them. The new run
	// therefore makes only the moves that are no longer due in the original run.
	dueInOriginal := countDueMoves(r.state)
	isBehind := func() bool { return hasMoreDueMoves(r.now(), dueInOriginal) }
	if r.now().Time > end || !isBehind() {
		return nil
	}

	makeMoves := sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: lang.MaxMoves}
	return r.applyWhile(makeMoves, isBehind)
}

// postponeSettling gives the latest action of the new run time to take effect.
func (r *replayer) postponeSettling() {
	r.result.settledAt = max(r.result.settledAt, r.now().Time+settlingTimeouts*r.run.Cluster().Timers().ElectionMax)
}

// settle lets time pass until the last action has taken effect, if timers are running.
func (r *replayer) settle() error {
	r.description = "let time pass"
	for r.now().Running && r.now().Time < r.result.settledAt { // A late message postpones that time.
		if err := r.passTimeUntil(r.result.settledAt); err != nil {
			return err
		}
	}
	return nil
}

// passTimeUntil advances the new run's clock to end, in simulated ms, unless it is already there.
func (r *replayer) passTimeUntil(end int64) error {
	return r.passTimeUnless(end, func() bool { return false })
}

// passTimeUnless is like [replayer.passTimeUntil], but stops as soon as isDone returns true.
func (r *replayer) passTimeUnless(end int64, isDone func() bool) error {
	// Time passes in several actions if there are many moves, or if a late message must be delivered in between.
	for r.now().Time < end && !isDone() {
		moves := 0
		err := r.applyWhile(passTime(end-r.now().Time), func() bool {
			moves++
			return moves < maxPlaybackMoves && !r.isArrivalDue() && !isDone()
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// maxPlaybackMoves is the number of moves after which a replay lets time pass in a new action, so that each action
// is well within the limit for a scenario's step.
const maxPlaybackMoves = lang.MaxMoves / 2

// passTime returns the action that lets ms simulated milliseconds pass, or as many as one action can.
func passTime(ms int64) sim.Action {
	until := &sim.StopCondition{When: sim.Elapsed, Ms: min(ms, sim.MaxElapsedMs)}
	return sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: until}
}

// dueMove identifies a move of the timed policy in a way that does not depend on message IDs.
type dueMove struct {
	kind     trace.Kind
	from, to raft.NodeID
	message  raft.MessageType
}

// hasMoreDueMoves reports whether some move is due more often in s than in baseline, a result of [countDueMoves].
func hasMoreDueMoves(s *trace.State, baseline map[dueMove]int) bool {
	for move, count := range countDueMoves(s) {
		if count > baseline[move] {
			return true
		}
	}
	return false
}

// countDueMoves counts the moves that the timed policy would make before the clock advances.
func countDueMoves(s *trace.State) map[dueMove]int {
	moves := map[dueMove]int{}
	addMessages := func(kind trace.Kind, packets []trace.Packet) {
		for _, p := range packets {
			if p.Hold == trace.NotHeld && p.Due <= s.Time {
				moves[dueMove{kind: kind, from: p.From, to: p.To, message: p.Type}]++
			}
		}
	}
	addTimer := func(kind trace.Kind, node raft.NodeID, due int64) {
		isRunning := due > 0
		if isRunning && due <= s.Time {
			moves[dueMove{kind: kind, to: node}]++
		}
	}

	addMessages(trace.Handle, s.Client.All())
	for i := range s.Nodes {
		n := &s.Nodes[i]
		if n.Paused != trace.NotPaused {
			continue
		}
		addMessages(trace.Send, n.Outbox.All())
		addMessages(trace.Handle, n.Inbox.All())
		addTimer(trace.Timeout, n.ID, n.ElectionDue)
		addTimer(trace.Heartbeat, n.ID, n.HeartbeatDue)
		addTimer(trace.Flush, n.ID, n.DiskDue)
	}
	return moves
}
