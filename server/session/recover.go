package session

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"raftplay/raft/sim"
	"raftplay/server/budget"
)

// replayOutcome says how the replay of a branch's stored changes compares with their recording.
type replayOutcome int

const (
	replayMatched  replayOutcome = iota
	replayDiffered               // A change produced different events.
	replayStopped                // A change failed, so the later changes were skipped.
	replayOmitted                // The start of the branch could not be recreated, so all changes were skipped.
)

// matchesHistory reports whether the stored changes gave the results that were recorded for them.
// Discarded branches do not count.
func (s *Session) matchesHistory() bool {
	return !slices.ContainsFunc(s.branches, func(b *branch) bool { return b.replayOutcome != replayMatched })
}

// applyChange decodes and replays one stored change. It returns an error only if the entry is
// invalid. Divergence is recorded on the affected branch instead.
func (s *Session) applyChange(job *Job, entry []byte) error {
	c, err := decodeChange(entry)
	if err != nil {
		return err
	}
	c.BehaviorVersion = cmp.Or(c.BehaviorVersion, s.behaviorVersion) // The session's own version is not stored.
	s.history.add(entry)
	s.storedBytes += int64(len(entry))

	if c.Branch < 1 || c.Branch > len(s.branches) {
		return fmt.Errorf("branch %d does not exist (the session has %d)", c.Branch, len(s.branches))
	}
	b := s.branchByID(c.Branch)

	// A change has no type tag. The fields that are set determine its kind.
	switch {
	case c.Run != nil:
		return s.restoreRerun(job, b, c)
	case c.WhatIf != nil:
		return s.restoreWhatIf(job, b, c)
	case c.Discard:
		return s.discardWhatIfsAfter(b)
	case c.Action == nil && c.Steps < 1 && c.Name == "":
		return errors.New("the change has no action, steps or name")
	case c.Fork != nil:
		return s.restoreFork(job, b, c)
	}
	s.applyToBranch(job, b, c)
	return nil
}

var errParentOmitted = errors.New("its parent branch cannot be replayed")

// restoreFork adds the branch that c forks from parent, and applies c to it. If that branch cannot be recreated,
// an empty one takes its place.
func (s *Session) restoreFork(job *Job, parent *branch, c storedChange) error {
	at := *c.Fork

	// A parent that diverged can be shorter than it was when c was recorded. Otherwise, such a change is invalid.
	isPastRecording := parent.divergence == nil && at > parent.length()
	if at < 0 || isPastRecording {
		return fmt.Errorf("cannot branch at event %d, which does not exist", at)
	}
	if parent.replayOutcome == replayOmitted {
		return s.addOmittedBranch(parent, c, errParentOmitted)
	}

	parent = s.owningBranch(parent, at)
	stopYielding := job.yieldDuringSteps(parent.run)
	defer stopYielding()
	b, err := parent.fork(s.nextBranchID(), at)
	if err != nil {
		return s.addOmittedBranch(parent, c, err)
	}

	s.addBranch(b)
	if c.Task {
		s.startTask(job, b)
	}
	s.applyToBranch(job, b, c)
	return nil
}

// restoreWhatIf adds the what-if that c starts on parent, and applies its actions.
func (s *Session) restoreWhatIf(job *Job, parent *branch, c storedChange) error {
	if parent.replayOutcome == replayOmitted {
		return s.addOmittedBranch(parent, c, errParentOmitted)
	}

	stopYielding := job.yieldDuringSteps(parent.run)
	defer stopYielding()
	b, err := s.addWhatIf(parent, c)
	if err != nil {
		return s.addOmittedBranch(parent, c, err)
	}
	s.applyToBranch(job, b, c)
	b.markReplayEnd(parent)
	return nil
}

// restoreRerun plays the run stored in c, which repeats the actions of parent with different rules,
// and adds the result to the session as a new branch.
func (s *Session) restoreRerun(job *Job, parent *branch, c storedChange) error {
	limits := budget.Unlimited()
	limits.Continue = job.Continue
	played, err := c.Run.Play(limits)
	if err != nil {
		return s.addOmittedBranch(parent, c, err)
	}

	b := parent.newRerunBranch(job, s.nextBranchID(), c, played.Run)
	b.processNewEvents(job)
	if played.Divergence != nil {
		b.divergence = played.Divergence
		b.replayOutcome = replayDiffered
	}

	s.addBranch(b)
	s.setLastBranch(b)
	s.keepWhatIfs(b, c)
	return nil
}

// addOmittedBranch adds an empty child of parent in place of the branch that c created, so that later
// branches keep their IDs. cause is the reason why the branch cannot be recreated.
func (s *Session) addOmittedBranch(parent *branch, c storedChange, cause error) error {
	const atStart = 0
	b, err := parent.fork(s.nextBranchID(), atStart)
	if err != nil {
		return err
	}
	b.name = cmp.Or(c.Name, b.name)
	b.attempt = nil
	b.replayOutcome = replayOmitted
	b.isWhatIf = c.WhatIf != nil
	b.divergence = &sim.Divergence{
		Version: c.BehaviorVersion,
		Event:   b.length() + 1,
		Last:    b.length() + 1,
		Text:    fmt.Sprintf("The start of this branch cannot be replayed, so its events are omitted: %.300v.", cause),
	}

	// The change still discards or keeps other what-ifs, as it did when it was recorded.
	if b.isWhatIf {
		if err := s.discardWhatIfsAfter(parent); err != nil {
			return err
		}
	}
	s.addBranch(b)
	s.keepWhatIfs(b, c)
	return nil
}

// applyToBranch applies the stored change c to b.
func (s *Session) applyToBranch(job *Job, b *branch, c storedChange) {
	b.revision++
	s.keepWhatIfs(b, c)
	if c.Name != "" { // A rename has nothing to replay.
		b.name = c.Name
		return
	}

	// Once a change has failed to replay, the later ones lack the state in which they were made.
	if b.replayOutcome == replayStopped || b.replayOutcome == replayOmitted {
		return
	}
	s.replayAndCompare(job, b, c)
}

// replayAndCompare replays the actions or steps of c on b. If that fails or produces other events than
// were recorded, it marks b as diverged.
func (s *Session) replayAndCompare(job *Job, b *branch, c storedChange) {
	before := b.length()
	description, err := b.replayChange(job, c)
	b.processNewEvents(job)
	if b.length() > before {
		s.setLastBranch(b)
	}

	divergence := c.findDivergence(b, before)
	if err != nil {
		b.stopReplay(divergence, c.BehaviorVersion, description, err)
	} else if divergence != nil {
		b.replayOutcome = replayDiffered
		b.divergence = cmp.Or(b.divergence, divergence) // A branch reports only its first divergence.
	}

	// A stored dead end was proved only for the recorded run and its behavior version.
	behavesAsRecorded := b.divergence == nil && c.BehaviorVersion == sim.LatestVersion().Version
	if b.attempt != nil && behavesAsRecorded {
		b.markDeadEnd(c)
	}
}

// stopReplay records that a stored action, which the given behavior version accepted, has failed with cause.
// earlier is where the events of the same change had already diverged, or nil.
func (b *branch) stopReplay(earlier *sim.Divergence, version, description string, cause error) {
	b.replayOutcome = replayStopped
	rejection := sim.RejectedActionDivergence(earlier, version, b.length(), b.run.ActionCount()+1, description, cause)
	if b.divergence == nil {
		b.divergence = rejection
		return
	}

	// The branch keeps its first divergence, which does not mention this failure.
	b.stopReason = fmt.Sprintf("The replay stopped at action %d (%.40s): %.300v.", rejection.Action, description, cause)
}

// replayChange executes the action or scenario steps of c on the branch's run. It returns a
// description of the action, and an error if the action is no longer possible.
func (b *branch) replayChange(job *Job, c storedChange) (description string, err error) {
	stopYielding := job.yieldDuringSteps(b.run)
	defer stopYielding()
	if c.Action != nil {
		return b.replayActions(job, *c.Action)
	}
	if c.WhatIf != nil {
		return b.replayActions(job, c.WhatIf.Actions...)
	}
	return "a scenario step", b.replaySteps(job, c.Steps)
}

// replaySteps plays the next count steps of the branch's scenario. count must be positive.
func (b *branch) replaySteps(job *Job, count int) error {
	if b.script == nil {
		return errors.New("this branch does not follow a scenario")
	}
	b.script.SetContinueFunc(job.Continue)
	defer b.script.SetContinueFunc(nil)

	for n := 1; n <= count; n++ {
		if b.script.Progress.Done {
			return errors.New("the scenario has no more steps")
		}
		// The last step may also have failed when it was recorded, so its error is ignored.
		if err := b.script.PlayStep(); err != nil && n < count {
			return err
		}
	}
	return nil
}

// replayActions applies stored actions to the branch's run. If one fails, it returns its verb and the error.
func (b *branch) replayActions(job *Job, actions ...sim.Action) (description string, err error) {
	cost := budget.Limits{Events: math.MaxInt, Continue: job.Continue}.NewBudget(b.run)
	for _, a := range actions {
		steps := 0
		// The step limit keeps a corrupted action from running forever.
		shouldContinue := func() bool {
			steps++
			return steps != maxPolicySteps && cost.HasRemaining()
		}
		if err := b.run.ApplyWhile(a, shouldContinue); err != nil {
			return string(a.Do), err
		}
	}
	return "", nil
}

// findDivergence compares the events that b gained after its first before events with the outcome
// recorded in c. It returns nil if they match.
func (c *storedChange) findDivergence(b *branch, before int) *sim.Divergence {
	switch {
	case c.Digest != nil:
		return b.run.FindDivergence(c.BehaviorVersion, before, *c.Digest)
	case b.length() != c.Length:
		return sim.LengthDivergence(c.BehaviorVersion, before, b.length(), c.Length)
	}
	return nil
}
