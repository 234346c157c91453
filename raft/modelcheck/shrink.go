package modelcheck

import (
	"cmp"
	"context"
	"errors"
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
	held := 4 * forkBytes(opts.Start) // the replayer, the best replay, a candidate and the start of a shortcut
	if m.charge(held); !m.mayContinue() {
		return ce, nil
	}
	if opts.Reserve != nil {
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
	steps := make([]replayStep, len(records))
	for i := range records {
		steps[i] = records[i].replayStep
	}
	best := r.replayUntilGoal(steps)
	if best == nil {
		return ce, errors.New("the trace does not reach the goal " + ce.Goal.Name)
	}
	for improved := true; improved; {
		best = r.deltaDebug(ctx, best)
		var shorter *replay
		if shorter, improved = r.findShortcut(ctx, opts, best, maxStates); improved {
			best = shorter
		}
	}
	return groupStepsByPhase(opts.Start, m.yield, Counterexample{Goal: ce.Goal, Actions: best.actions(), Steps: r.countSteps(best.steps)}), nil
}

// replayUntilGoal applies steps until the goal is reached, skipping any that are impossible. It
// returns nil if the goal is not reached.
func (r *replayer) replayUntilGoal(steps []replayStep) *replay {
	p := r.newReplay()
	p.allowSubstitutes = true
	for _, d := range steps {
		if reached, err := p.applyToVariant(d); err == nil && reached {
			return p
		}
	}
	return nil
}

// deltaDebug removes ever smaller ranges of steps as long as the trace still reaches the goal. It
// finishes by trying every pair of steps, because some steps can only be removed together.
func (r *replayer) deltaDebug(ctx context.Context, best *replay) *replay {
	for size := max(1, len(best.steps)/2); ; {
		before := best
		for at := len(best.steps) - size; at >= 0; at -= size {
			if at+size > len(best.steps) { // An earlier removal shortened the trace past this range.
				continue
			}
			if p := r.replayWithout(ctx, best, func(i int) bool { return at <= i && i < at+size }); p != nil {
				best = p
			}
		}
		switch {
		case size > 1:
			size /= 2
		case best != before:
		default:
			p := r.removeAnyPair(ctx, best)
			if p == nil {
				return best
			}
			best = p
		}
	}
}

// removeAnyPair returns a replay without some pair of steps, or nil if no pair can be removed.
func (r *replayer) removeAnyPair(ctx context.Context, best *replay) *replay {
	for second := len(best.steps) - 1; second > 0; second-- {
		for first := range second {
			if p := r.replayWithout(ctx, best, func(i int) bool { return i == first || i == second }); p != nil {
				return p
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
	for i, d := range best.steps {
		if !omit(i) {
			rest = append(rest, d)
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
// where the searches are smallest. The budget is that of the remaining steps plus one heartbeat.
func (r *replayer) findShortcut(ctx context.Context, opts Options, best *replay, maxStates int) (shorter *replay, found bool) {
	for at := len(best.steps) - 2; at >= 0 && ctx.Err() == nil; at-- {
		p, rest := r.replayValidSteps(best.steps[:at]), best.steps[at:]
		depth := r.countSteps(rest) - 1
		if depth < 1 {
			continue
		}
		var budget Budget
		for _, d := range rest {
			if !budget.AllowAction(d.Action) {
				return nil, false
			}
		}
		budget.Heartbeats++
		result, err := Search(ctx, Options{
			Start:         p.run,
			Goals:         []Goal{r.goal},
			Budget:        budget,
			Bounds:        Bounds{Depth: depth, States: maxStates},
			Workers:       opts.Workers,
			Yield:         opts.Yield,
			Reserve:       opts.Reserve,
			startProgress: p.progress,
		})
		if err != nil || result.StopReason == "memory" {
			return nil, false // A search from an earlier point would be even larger.
		}
		if len(result.Counterexamples) == 0 {
			continue
		}
		for _, a := range result.Counterexamples[0].Actions {
			if _, err := p.applyStep(replayStep{Action: a, msg: p.messageOf(a)}); err != nil {
				panic(err) // The search has already replayed this action.
			}
		}
		if r.countSteps(p.steps) < r.countSteps(best.steps) {
			return p, true
		}
	}
	return nil, false
}

// replayValidSteps returns a new replay of steps, which an earlier replay must have applied successfully.
func (r *replayer) replayValidSteps(steps []replayStep) *replay {
	p := r.newReplay()
	for _, d := range steps {
		if _, err := p.applyStep(d); err != nil {
			panic(err)
		}
	}
	return p
}
