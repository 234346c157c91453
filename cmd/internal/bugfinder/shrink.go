package bugfinder

import (
	"fmt"
	"reflect"
	"slices"

	"raftplay/raft"
)

const (
	// shrinkSteps is the number of simulator actions that shrinking one problem may take. A stall gets a third of that.
	shrinkSteps = 30_000
	// maxStepsWithoutImprovement is the number of simulator actions after which shrinking stops if none
	// of them has led to a shorter run. That saves time when a long run cannot be
	// shortened.
	maxStepsWithoutImprovement = 6_000
	// shrinkImpatience shortens the liveness check while shrinking. The replay uses the full check.
	shrinkImpatience = 8
)

// shrinker removes moves from a run for as long as the run shows the same problem.
type shrinker struct {
	search   *search
	run      *run
	problem  *problem
	best     Schedule
	start    int // start is the search's step count when shrinking began.
	improved int // improved is the search's step count when best last changed.
	initial  int // initial is the number of moves when shrinking began.
}

// shrink returns the shortest schedule that it can find with the same symptom as p. fallback is the schedule from
// before any moves were removed, which is closer to r.
func (s *search) shrink(r *run, p *problem) (shrunk, fallback Schedule) {
	k := &shrinker{search: s, run: r, problem: p, best: r.schedule(p), start: s.result.Steps, improved: s.result.Steps}
	k.initial = len(k.best.Moves)

	k.fixLeader()
	if p.isStall() {
		k.replaceTicks() // Unlike ticks, timers lead to the same situation with other seeds.
	}
	fallback = k.best

	// A run that is barely too slow cannot be shortened, and each attempt would be expensive. A delay is needless only
	// in the situation that its schedule has prepared.
	if p.kind != SlowProgress && p.kind != NeedlessDelay {
		k.removeMoves()
	}

	const finished = 1.0
	k.report(finished)
	return k.best, fallback
}

// removeMoves repeats all ways to remove moves for as long as they shorten the schedule.
func (k *shrinker) removeMoves() {
	for {
		previousSize := len(k.best.Moves)
		k.removeGroups()
		k.removeChunks()
		k.removeSingles()
		if len(k.best.Moves) >= previousSize {
			return
		}
	}
}

func (k *shrinker) report(fraction float64) {
	detail := fmt.Sprintf("%d steps reduced to %d", k.initial, len(k.best.Moves))
	k.search.report(Progress{Phase: Shrinking, Fraction: fraction, Detail: detail})
}

// spent returns the number of simulator actions that shrinking has taken.
func (k *shrinker) spent() int { return k.search.result.Steps - k.start }

// hasBudget reports whether the shrinker may replay another schedule.
func (k *shrinker) hasBudget() bool {
	limit := shrinkSteps
	if k.problem.isStall() {
		limit /= 3
	}
	isImproving := k.search.result.Steps-k.improved < maxStepsWithoutImprovement
	return k.spent() < limit && isImproving && !k.search.mustStop()
}

// try replays the moves, and keeps them if they show the problem in fewer steps.
// It reports whether it kept them. substitute is as in [run.replay].
func (k *shrinker) try(moves []Move, substitute bool) bool {
	if !k.hasBudget() || slices.Equal(moves, k.best.Moves) {
		return false
	}

	k.report(float64(k.spent()) / shrinkSteps)
	r, p := k.play(moves, substitute)
	if p == nil {
		return false
	}
	shorter := r.schedule(p)
	if weighMoves(shorter.Moves) >= weighMoves(k.best.Moves) {
		return false
	}

	k.run = r
	k.problem = p
	k.best = shorter
	k.improved = k.search.result.Steps
	return true
}

// weighMoves returns the size that shrinking minimizes. A tick counts twice, so replacing it with a
// timer is an improvement.
func weighMoves(moves []Move) int { return len(moves) + countMoves(moves, doTick) }

// play replays the moves, and returns the problem if it recurs.
func (k *shrinker) play(moves []Move, substitute bool) (*run, *problem) {
	r := k.search.start(k.best.Nodes, k.best.Seed)
	if r == nil {
		return nil, nil
	}

	r.impatience = shrinkImpatience
	r.replay(moves, substitute)
	k.search.recordFailure(r.err)

	p := r.find(k.problem)
	// The shortened liveness check can mistake a slow recovery for a stall, so the explanation must stay the same.
	if p != nil && p.stall.departsFrom(k.problem.stall) {
		return nil, nil
	}
	return r, p
}

// departsFrom reports whether e explains a stall differently from old, or depends on an election that old did not need.
// It returns false if either is nil.
func (e *stall) departsFrom(old *stall) bool {
	if e == nil || old == nil {
		return false
	}
	differsInCycle := (e.cycle == nil) != (old.cycle == nil)
	needsNewElection := e.election > 0 && old.election == 0
	return e.cause != old.cause || differsInCycle || needsNewElection
}

// fixLeader moves the election that precedes a stall from the liveness check into the schedule. In another order,
// another node could win that election and never reach the stall.
func (k *shrinker) fixLeader() {
	if k.problem.stall == nil || k.problem.stall.election == 0 {
		return
	}

	moves := movesOf(k.run.steps[:k.problem.stall.election])
	heal := k.problem.livenessMove
	heal.ID = len(moves) + 1
	moves = append(moves, heal)

	r, p := k.play(moves, exactMessages)
	if p != nil {
		k.run = r
		k.problem = p
		k.best = r.schedule(p)
	}
}

func countMoves(moves []Move, do string) (n int) {
	for _, m := range moves {
		if m.Do == do {
			n++
		}
	}
	return n
}

func (k *shrinker) tryWithout(remove func(Move) bool) {
	k.try(slices.DeleteFunc(slices.Clone(k.best.Moves), remove), exactMessages)
}

// removeGroups tries the large simplifications that usually succeed.
func (k *shrinker) removeGroups() {
	k.removeUnrelated()
	k.checkLivenessEarlier()
	k.removeIdle()
	k.replaceTicks()
	k.removeIdle() // The timers that have replaced ticks can be idle too.

	// Try to do without each kind of move, and then without each node.
	for _, do := range []string{doDrop, doDuplicate, doSnapshot, doCrash, doRead, doReconfigure, doTransfer, doTick} {
		k.tryWithout(func(m Move) bool { return m.Do == do })
	}
	for _, id := range k.run.all.IDs() {
		k.tryWithout(func(m Move) bool { return m.Node == id && m.Do != doHeal })
	}
}

// removeUnrelated removes the steps that cannot have caused the problem, according to Lamport's
// happened-before relation.
func (k *shrinker) removeUnrelated() {
	if k.problem.isLiveness() {
		return
	}

	steps := k.run.stepsBefore(k.problem)
	needed := map[int]bool{k.problem.step: true, k.problem.related: true}
	var nodes raft.NodeSet // nodes holds the nodes that take a later step that is needed.
	for _, s := range slices.Backward(steps) {
		precedesNeededStep := s.node != raft.None && nodes.Has(s.node)
		if needed[s.ID] || precedesNeededStep {
			needed[s.ID] = true
			needed[s.Message.Origin] = true // A delivery needs the step that sent its message.
			nodes = nodes.With(s.node)
		}
	}
	k.tryWithout(func(m Move) bool { return !needed[m.ID] })
}

// removeIdle removes the deliveries, drops and timers that neither changed a node nor led to a step that did. An
// earlier liveness check leaves many such heartbeats in a run.
func (k *shrinker) removeIdle() {
	needed := map[int]bool{k.problem.step: true, k.problem.livenessMove.ID: true}
	for _, s := range slices.Backward(k.run.stepsBefore(k.problem)) {
		if needed[s.ID] || !s.isIdle() {
			needed[s.ID] = true
			needed[s.Message.Origin] = true // A delivery needs the step that sent its message.
		}
	}
	k.tryWithout(func(m Move) bool { return !needed[m.ID] })
}

// isIdle reports whether s is a drop, or a delivery or a timer that leaves the node and its state machine unchanged.
func (s *step) isIdle() bool {
	if s.Do == doDrop {
		return true
	}
	if s.Do != doDeliver && s.Do != doTimer {
		return false
	}
	if s.after == nil || len(s.after.Applied) > 0 {
		return false
	}
	return reflect.DeepEqual(s.before.State, s.after.State) && reflect.DeepEqual(s.before.Inferred, s.after.Inferred)
}

// checkLivenessEarlier moves the liveness check to an earlier point of the run, because a cluster that is stuck
// usually stays stuck. It tries short runs first, since they cost the least.
func (k *shrinker) checkLivenessEarlier() {
	for n := 8; k.problem.isLiveness() && n < len(k.best.Moves)/2; n *= 2 {
		k.try(k.without(n, len(k.best.Moves)-1), exactMessages)
	}
}

// replaceTicks replaces each tick that fired a timer with that timer, and removes the other ticks
// unless they applied entries. A timer does not depend on the ticks before it.
func (k *shrinker) replaceTicks() {
	var moves []Move
	for _, m := range k.best.Moves {
		if m.Do == doTick {
			reply := k.run.steps[m.ID-1].after
			firedTimer := len(reply.Messages) > 0
			hasOtherEffect := len(reply.Applied) > 0 || reply.Fault != nil
			if firedTimer {
				m.Do = doTimer
				m.Amount = 0
			} else if !hasOtherEffect {
				continue
			}
		}
		moves = append(moves, m)
	}
	k.try(moves, similarMessages)
}

// without returns the shortest failing sequence so far, without the moves from start up to end.
func (k *shrinker) without(start, end int) []Move {
	return slices.Concat(k.best.Moves[:start], k.best.Moves[end:])
}

// removeChunks removes ever smaller ranges of moves (delta debugging). It never removes the last
// move, which shows the problem.
func (k *shrinker) removeChunks() {
	for size := len(k.best.Moves) / 2; size > 1; size /= 2 {
		for end := len(k.best.Moves) - 1; end > 0; end = min(end-size, len(k.best.Moves)-1) {
			k.try(k.without(max(0, end-size), end), similarMessages)
		}
	}
}

// removeSingles removes one move at a time, first with the deliveries that depend on it, and then with
// those deliveries redirected to other messages.
func (k *shrinker) removeSingles() {
	// The last move shows the problem, so it stays. One success can remove several moves, so the bound is recomputed.
	lastRemovable := func() int { return len(k.best.Moves) - 2 }
	for i := lastRemovable(); i >= 0; i = min(i-1, lastRemovable()) {
		id := k.best.Moves[i].ID
		isRemoved := k.try(k.without(i, i+1), exactMessages)

		usesItsMessage := func(m Move) bool { return m.Message.Origin == id }
		if !isRemoved && slices.ContainsFunc(k.best.Moves, usesItsMessage) {
			k.try(k.without(i, i+1), similarMessages)
		}
	}
}
