package link

import (
	"fmt"

	"raftplay/raft/external"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
)

// Outcome is the result of replaying a shared run.
type Outcome struct {
	Run    *sim.Run
	Cursor int // Cursor is the event to show, limited to the length of the replay.
	// Divergence describes where the replay differs from the original run. It is nil if they match.
	Divergence *sim.Divergence
}

// Play replays the run's actions with the current behavior version and compares the result with the
// link's digest. If an action is no longer possible, the replay stops there and reports a
// divergence. Play returns an error if the configuration is invalid or the run exceeds limits.
func (r Run) Play(limits budget.Limits) (Outcome, error) {
	run, err := r.newRun(limits)
	if err != nil {
		return Outcome{}, err
	}

	cost := limits.NewBudget(run)
	for i, a := range r.Actions {
		fits, err := applyWithinBudget(run, a, cost.HasRemaining)
		if !fits {
			return Outcome{}, r.overBudgetError(run, i+1, limits)
		}
		if err != nil {
			end := run.Journal().Len()
			earlier := r.findDivergence(run)
			divergence := sim.RejectedActionDivergence(earlier, r.BehaviorVersion, end, i+1, string(a.Do), err)
			return Outcome{Run: run, Cursor: min(r.Cursor, end), Divergence: divergence}, nil
		}
	}

	return Outcome{Run: run, Cursor: min(r.Cursor, run.Journal().Len()), Divergence: r.findDivergence(run)}, nil
}

// overBudgetError says which of limits stopped run, the replay of r, at the action with the given 1-based number.
func (r Run) overBudgetError(run *sim.Run, action int, limits budget.Limits) error {
	if err := limits.ValidateState(run); err != nil {
		return fmt.Errorf("%w after action %d of %d; open the link with Raftplay on your own machine",
			err, run.ActionCount(), len(r.Actions))
	}
	return fmt.Errorf("the run is too long: action %d of %d exceeds the limit of %d events (large events, and events "+
		"with thousands of pending messages, count as several) or takes more than %d steps",
		action, len(r.Actions), limits.Events, lang.MaxMoves)
}

// PlayLive is like [Run.Play] for a run that the user will continue. If the run has recorded replies,
// but this server runs an implementation of the same name that reproduces the run, PlayLive uses that
// implementation. The result can then be extended, and it includes private debug output.
func (r Run) PlayLive(limits budget.Limits) (Outcome, error) {
	if r.Recording != "" && r.Config.Implementation != "" {
		live := r
		live.Recording = ""
		if played, err := live.Play(limits); err == nil && played.Divergence == nil {
			return played, nil
		}
	}
	return r.Play(limits)
}

// applyWithinBudget applies a to run. The fits result is false if hasBudget returns false or the
// action takes too many steps.
func applyWithinBudget(run *sim.Run, a sim.Action, hasBudget func() bool) (fits bool, err error) {
	if !hasBudget() {
		return false, nil
	}

	fits = true
	steps := 0
	err = run.ApplyWhile(a, func() bool {
		steps++
		fits = steps < lang.MaxMoves && hasBudget()
		return fits
	})
	return fits, err
}

// findDivergence returns where the replayed run differs from the original. It returns nil if they
// match, or if r has no digest to compare with.
func (r Run) findDivergence(run *sim.Run) *sim.Divergence {
	if r.Digest == nil {
		return nil
	}
	return run.FindDivergence(r.BehaviorVersion, 0, *r.Digest)
}

// newRun validates the configuration and the actions against limits, and returns the run before its
// first action.
func (r Run) newRun(limits budget.Limits) (*sim.Run, error) {
	config, err := r.buildConfig()
	if err != nil {
		return nil, fmt.Errorf("the link's configuration is invalid: %.300w%s", err, r.unknownVersionHint())
	}
	if len(r.Actions) > MaxActions {
		return nil, fmt.Errorf("the run has %d actions, but a link may have at most %d", len(r.Actions), MaxActions)
	}
	if err := limits.ValidateConfig(config, r.Actions...); err != nil {
		return nil, err
	}
	return sim.NewRun(config)
}

// buildConfig resolves the run's settings against the defaults of its behavior version, or of the newest version if
// its own is unknown.
func (r Run) buildConfig() (sim.Config, error) {
	settings := r.Config
	if version, err := sim.VersionByName(r.BehaviorVersion); err == nil {
		settings.BehaviorVersion = version.Version
	}
	if r.Recording == "" {
		return settings.Config()
	}

	// The recorded replies stand in for the named program, which this server may lack.
	settings.Implementation = ""
	config, err := settings.Config()
	if err != nil {
		return config, err
	}
	config.Implementation, err = external.Play(r.Recording)
	return config, err
}

// unknownVersionHint returns advice to append to an error if the run's behavior version is unknown,
// and "" otherwise.
func (r Run) unknownVersionHint() string {
	if _, err := sim.VersionByName(r.BehaviorVersion); err == nil {
		return ""
	}
	return fmt.Sprintf(" (the link was created with behavior version %.20s, "+
		"but this program has behavior version %s: open it with the raftplay that created it)",
		r.BehaviorVersion, sim.LatestVersion().Version)
}
