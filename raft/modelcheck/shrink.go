package modelcheck

import (
	"cmp"
	"context"
	"errors"

	"raftplay/raft/sim"
)

// Shrink returns a trace that reaches the same goal as the given one, in as few steps as it can
// find. The result is not necessarily a shortest trace. The actions may come from any run whose
// waits deliver no messages, not only from a search.
//
// Shrink alternates between two techniques until neither helps. It removes steps by delta
// debugging. It then runs a breadth-first search of at most maxStates states from each point of the
// trace, looking for a shorter ending.
//
// Only the Start, Workers, Yield and Reserve options are used. If ctx is done or memory runs out,
// Shrink returns the best trace so far.
// It returns an error if an action cannot be applied or the trace does not reach its goal.
func Shrink(ctx context.Context, opts Options, ce Counterexample, maxStates int) (Counterexample, error) {
	m := newMonitor(ctx, opts)
	const forks = 4 // the replayer, the best replay, a candidate and the start of a shortcut
	held := forks * forkBytes(opts.Start)
	m.charge(held)
	if !m.mayContinue() {
		return ce, nil
	}
	if opts.Reserve != nil {
		// The searches for shortcuts need their memory in addition to what is held here.
		opts.Reserve = func(bytes int64) bool { return m.reserve(int64(held) + bytes) }
	}

	r := newReplayer(opts.Start, m.yield, ce.Goal)
	if ce.Goal.isMet(opts.Start.Journal().Last(), opts.startProgress) {
		return Counterexample{Goal: ce.Goal}, nil
	}
	records, err := r.recordSteps(ce.Actions)
	if err != nil {
		return ce, err
	}
	original := r.replayUntilGoal(replayStepsOf(records))
	if original == nil {
		return ce, errors.New("the trace does not reach the goal " + ce.Goal.Name)
	}

	best := r.minimize(ctx, opts, original, maxStates)
	shrunk := Counterexample{Goal: ce.Goal, Actions: best.actions(), Steps: r.countSteps(best.steps)}
	return groupStepsByPhase(opts.Start, m.yield, shrunk), nil
}

// minimize alternates between delta debugging and searching for a shortcut, until neither shortens the trace.
func (r *replayer) minimize(ctx context.Context, opts Options, best *replay, maxStates int) *replay {
	for {
		best = r.deltaDebug(ctx, best)
		shorter := r.findShortcut(ctx, opts, best, maxStates)
		if shorter == nil {
			return best
		}
		best = shorter
	}
}

// replayUntilGoal applies steps until the goal is reached, skipping any that are impossible. It
// returns nil if the goal is not reached.
func (r *replayer) replayUntilGoal(steps []replayStep) *replay {
	p := r.newReplay()
	p.allowSubstitutes = true
	for _, st := range steps {
		if reached, err := p.applyToVariant(st); err == nil && reached {
			return p
		}
	}
	return nil
}

// deltaDebug removes ever smaller ranges of steps as long as the trace still reaches the goal. It
// finishes by trying every pair of steps, because some steps can only be removed together.
func (r *replayer) deltaDebug(ctx context.Context, best *replay) *replay {
	for size := len(best.steps) / 2; size > 1; size /= 2 {
		best = r.removeRanges(ctx, best, size)
	}

	// Any removal can make another step unnecessary. There are many more pairs than steps, so pairs come last.
	for {
		const singleStep = 1
		if shorter := r.removeRanges(ctx, best, singleStep); shorter != best {
			best = shorter
			continue
		}
		shorter := r.removeAnyPair(ctx, best)
		if shorter == nil {
			return best
		}
		best = shorter
	}
}

// removeRanges goes through the trace from its end, and removes each range of size steps that the goal does not need.
// It returns best itself if it removes nothing.
func (r *replayer) removeRanges(ctx context.Context, best *replay, size int) *replay {
	for start := len(best.steps) - size; start >= 0; start -= size {
		end := start + size
		if end > len(best.steps) { // An earlier removal shortened the trace past this range.
			continue
		}

		isInRange := func(i int) bool { return start <= i && i < end }
		if shorter := r.replayWithout(ctx, best, isInRange); shorter != nil {
			best = shorter
		}
	}
	return best
}

// removeAnyPair returns a replay without some pair of steps, or nil if no pair can be removed.
func (r *replayer) removeAnyPair(ctx context.Context, best *replay) *replay {
	for second := len(best.steps) - 1; second > 0; second-- {
		for first := range second {
			isInPair := func(i int) bool { return i == first || i == second }
			if shorter := r.replayWithout(ctx, best, isInPair); shorter != nil {
				return shorter
			}
		}
	}
	return nil
}

// replayWithout replays best without the steps for which omit is true. It returns nil if the result
// misses the goal or is not shorter, or if ctx is done.
func (r *replayer) replayWithout(ctx context.Context, best *replay, omit func(i int) bool) *replay {
	if ctx.Err() != nil {
		return nil
	}
	var rest []replayStep
	for i, st := range best.steps {
		if !omit(i) {
			rest = append(rest, st)
		}
	}
	if p := r.replayUntilGoal(rest); p != nil && r.isShorter(p, best) {
		return p
	}
	return nil
}

// isShorter reports whether a has fewer steps than b, or as many steps and fewer actions.
func (r *replayer) isShorter(a, b *replay) bool {
	return cmp.Or(r.countSteps(a.steps)-r.countSteps(b.steps), len(a.steps)-len(b.steps)) < 0
}

// findShortcut searches for a shorter ending from each point of the trace. It starts near the end,
// where the searches are smallest. It returns the first shorter trace that it finds, or nil.
func (r *replayer) findShortcut(ctx context.Context, opts Options, best *replay, maxStates int) *replay {
	const minEnding = 2 // An ending of one step cannot get shorter.
	for at := len(best.steps) - minEnding; at >= 0 && ctx.Err() == nil; at-- {
		candidate := r.replayValidSteps(best.steps[:at])
		ending := best.steps[at:]
		depth := r.countSteps(ending) - 1 // A shortcut must save at least one step.
		if depth < 1 {
			continue
		}
		budget, ok := shortcutBudget(ending)
		if !ok {
			return nil // Every longer ending has the same unsupported action.
		}

		result, err := Search(ctx, Options{
			Start:         candidate.run,
			Goals:         []Goal{r.goal},
			Budget:        budget,
			Bounds:        Bounds{Depth: depth, States: maxStates},
			Workers:       opts.Workers,
			Yield:         opts.Yield,
			Reserve:       opts.Reserve,
			startProgress: candidate.progress,
		})
		if err != nil || result.StopReason == "memory" {
			return nil // A search from an earlier point would be even larger.
		}
		if len(result.Counterexamples) == 0 {
			continue
		}

		candidate.applyFoundActions(result.Counterexamples[0].Actions)
		if r.countSteps(candidate.steps) < r.countSteps(best.steps) {
			return candidate
		}
	}
	return nil
}

// shortcutBudget returns a budget for the steps of ending plus one heartbeat. It reports false if the model checker
// has no equivalent of one of those steps.
func shortcutBudget(ending []replayStep) (budget Budget, ok bool) {
	for _, st := range ending {
		if supported := budget.AllowAction(st.Action); !supported {
			return Budget{}, false
		}
	}
	budget.Heartbeats++
	return budget, true
}

// applyFoundActions applies the actions that a search has found from the end of the replay.
func (p *replay) applyFoundActions(actions []sim.Action) {
	for _, a := range actions {
		if _, err := p.applyStep(replayStep{Action: a, msg: p.messageOf(a)}); err != nil {
			panic(err) // The search has already replayed this action.
		}
	}
}

// replayValidSteps returns a new replay of steps, which an earlier replay must have applied successfully.
func (r *replayer) replayValidSteps(steps []replayStep) *replay {
	p := r.newReplay()
	for _, st := range steps {
		if _, err := p.applyStep(st); err != nil {
			panic(err)
		}
	}
	return p
}
