package session

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/budget"
)

// changeReplayer replays a session's stored changes. If a change gives a different result than was
// recorded, its branch is split: the original branch ends before the change, and a new branch
// receives the new result and all later changes. The branch IDs in stored changes can therefore
// differ from the session's current IDs.
type changeReplayer struct {
	session         *Session
	job             *Job
	byStoredID      []*branch // byStoredID[i] is the branch that stored changes call i+1, or nil if it could not be recreated.
	storedID        map[*branch]int
	divergedAtStart map[*branch]bool // branches that differ from their recording before any change was applied
	diverged        map[*branch]bool // branches that have diverged and are no longer compared with their recording
	failed          map[*branch]bool // branches on which a change failed, so that later changes are skipped
}

// newChangeReplayer returns a changeReplayer that applies changes on top of the current state of s.
func newChangeReplayer(s *Session, job *Job) *changeReplayer {
	r := &changeReplayer{session: s, job: job}
	r.renumberBranches(s.branches)
	for _, b := range s.branches {
		r.divergedAtStart[b] = b.divergence != nil
	}
	return r
}

// renumberBranches makes branch ID i+1 in later stored changes refer to byStoredID[i]. It also
// forgets which branches have diverged.
func (r *changeReplayer) renumberBranches(byStoredID []*branch) {
	r.byStoredID = slices.Clone(byStoredID)
	r.storedID, r.divergedAtStart, r.diverged, r.failed = map[*branch]int{}, map[*branch]bool{}, map[*branch]bool{}, map[*branch]bool{}
	for i, b := range byStoredID {
		r.storedID[b] = i + 1
	}
}

// applyChange decodes and replays one stored change. It returns an error only if the entry is
// invalid. Divergence is recorded on the affected branch instead.
func (r *changeReplayer) applyChange(entry []byte) error {
	c, err := decodeChange(entry)
	if err != nil {
		return err
	}
	if c.BehaviorVersion == "" {
		c.BehaviorVersion = r.session.behaviorVersion
	}
	r.session.history.add(entry)
	r.session.storedBytes += int64(len(entry))
	switch {
	case c.Renumbering != nil:
		r.applyRenumbering(c)
		return nil
	case c.Branch < 1 || c.Branch > len(r.byStoredID):
		return fmt.Errorf("branch %d does not exist (the session has %d)", c.Branch, len(r.byStoredID))
	case c.Run != nil:
		r.applyRerun(r.byStoredID[c.Branch-1], c)
		return nil
	case c.WhatIf != nil:
		r.applyWhatIf(r.byStoredID[c.Branch-1], c)
		return nil
	case c.Discard:
		return r.session.discardWhatIfsAfter(cmp.Or(r.byStoredID[c.Branch-1], r.session.branches[0]))
	case c.Action == nil && c.Steps < 1 && c.Name == "":
		return errors.New("the change has no action, steps or name")
	case c.Fork != nil && *c.Fork < 0:
		return fmt.Errorf("cannot branch at event %d, which does not exist", *c.Fork)
	}
	b := r.byStoredID[c.Branch-1]
	if c.Fork != nil {
		matchesRecording := b != nil && !r.diverged[b] && !r.divergedAtStart[b]
		if matchesRecording && *c.Fork > b.length() {
			return fmt.Errorf("cannot branch at event %d, which does not exist", *c.Fork)
		}
		b = r.forkBranch(b, *c.Fork)
		r.byStoredID = append(r.byStoredID, b)
		if b != nil {
			r.storedID[b] = len(r.byStoredID)
		}
		if b != nil && c.Task {
			r.session.startTask(r.job, b)
		}
	}
	if b == nil {
		return nil
	}
	r.applyToBranch(b, c)
	behavesAsRecorded := b.divergence == nil && c.BehaviorVersion == sim.LatestVersion().Version
	if b.attempt != nil && behavesAsRecorded {
		b.markOutlook(c)
	}
	return nil
}

// forkBranch adds a branch that starts at event at of b. It returns nil if b is nil or no longer
// has that event.
func (r *changeReplayer) forkBranch(b *branch, at int) *branch {
	if b == nil || at > b.length() {
		return nil
	}
	b = r.session.owningBranch(b, at)
	if parent := r.session.branches[max(b.parent, 1)-1]; at == b.forkPoint && r.storedID[parent] == r.storedID[b] {
		b = parent // The branch was split at this event, so fork from its earlier part.
	}
	defer r.job.yieldDuringSteps(b.run)()
	f, err := b.fork(len(r.session.branches)+1, at)
	if err != nil {
		return nil
	}
	r.session.branches = append(r.session.branches, f)
	if r.diverged[b] && f.divergence != nil {
		r.diverged[f] = true
	}
	return f
}

// applyRerun restores a rerun, which is a branch that repeats the actions of parent with different
// rules. It plays the run stored in c and adds the result to the session as a new branch. If the
// run cannot be played, it records a nil placeholder so that later stored branch IDs stay valid.
func (r *changeReplayer) applyRerun(parent *branch, c storedChange) {
	s := r.session
	if parent == nil {
		parent = s.branches[0] // The parent could not be recreated, so share events with the first branch instead.
	}
	limits := budget.Unlimited()
	limits.Continue = r.job.Continue
	played, err := c.Run.Play(limits)
	if err != nil {
		r.byStoredID = append(r.byStoredID, nil)
		return
	}
	b := parent.newRerunBranch(r.job, len(s.branches)+1, c, played.Run)
	b.processNewEvents(r.job)
	b.divergence = played.Divergence
	s.branches, r.byStoredID = append(s.branches, b), append(r.byStoredID, b)
	s.setLastBranch(b)
	s.keepWhatIfs(b, c)
	r.storedID[b], r.divergedAtStart[b] = len(r.byStoredID), b.divergence != nil
}

// applyToBranch replays change c on b and compares the result with the recording. On the first
// divergence, it splits the branch.
func (r *changeReplayer) applyToBranch(b *branch, c storedChange) {
	b.revision++
	r.session.keepWhatIfs(b, c)
	if c.Name != "" {
		b.name = c.Name
		return
	}
	if r.failed[b] {
		return
	}
	before := b.length()
	description, err := b.replayChange(r.job, c)
	b.processNewEvents(r.job)
	if b.length() > before {
		r.session.setLastBranch(b)
	}
	if r.diverged[b] {
		r.failed[b] = err != nil
		return
	}
	divergence := c.findDivergence(b, before)
	if err != nil {
		divergence = sim.RejectedActionDivergence(divergence, c.BehaviorVersion, b.length(), b.run.ActionCount()+1, description, err)
		r.failed[b] = true
	}
	if divergence == nil {
		return
	}
	r.diverged[b] = true
	if r.divergedAtStart[b] {
		return // The branch already reports its earlier divergence.
	}
	divergesInsideBranch := b.forkPoint < before && before < b.length()
	if divergesInsideBranch && b.run.HasHistory() && b.run.Journal().Event(before).Action > 0 {
		r.splitBranch(b, before)
	}
	b.divergence = divergence
}

// splitBranch ends the original branch at event at, and continues b as a new branch that is named
// after the current behavior version.
func (r *changeReplayer) splitBranch(b *branch, at int) {
	s := r.session
	name := fmt.Sprintf("%.30s (behavior version %.10s)", b.name, sim.LatestVersion().Version)
	old, err := b.split(at, len(s.branches)+1, name)
	if err != nil { // The branch cannot be split here, so it stays in one piece.
		return
	}
	s.branches[old.id-1] = old
	s.branches = append(s.branches, b)
	r.storedID[old] = r.storedID[b]
}

// applyRenumbering switches to the branch IDs listed in c. They were assigned when the session was
// last loaded and its replay diverged, possibly under another behavior version that split different
// branches.
func (r *changeReplayer) applyRenumbering(c storedChange) {
	taken := map[int]int{}
	var byStoredID []*branch
	for _, mapping := range c.Renumbering {
		var candidates []*branch // branches with that old ID, in order of creation
		for _, b := range r.session.branches {
			if r.storedID[b] == mapping.OldID {
				candidates = append(candidates, b)
			}
		}
		var b *branch
		if len(candidates) > 0 {
			b = candidates[min(taken[mapping.OldID], len(candidates)-1)]
			taken[mapping.OldID]++
		}
		byStoredID = append(byStoredID, b)
	}
	r.renumberBranches(byStoredID)
	for i, mapping := range c.Renumbering {
		b := byStoredID[i]
		if b == nil || b.length() == mapping.Length {
			continue
		}
		r.diverged[b] = true
		if b.divergence == nil {
			b.divergence = sim.LengthDivergence(c.BehaviorVersion, b.forkPoint, b.length(), mapping.Length)
		}
	}
}

// prepareRenumbering builds a record of the new branch IDs if any branch diverged. The session
// stores the record before its next change.
func (r *changeReplayer) prepareRenumbering() {
	s := r.session
	if len(r.diverged) == 0 && len(r.failed) == 0 && !slices.Contains(r.byStoredID, nil) {
		return
	}
	c := storedChange{Version: changeVersion, BehaviorVersion: s.versionIfChanged()}
	for _, b := range s.branches {
		c.Renumbering = append(c.Renumbering, branchMapping{r.storedID[b], b.length()})
	}
	s.pendingRenumbering = api.Encode(c)
	s.hub.Log.Warn("session diverged from its stored history", "session", s.ID[:min(6, len(s.ID))], "behaviorVersion", s.behaviorVersion)
}

// replayChange executes the action or scenario steps of c on the branch's run. It returns a
// description of the action, and an error if the action is no longer possible.
func (b *branch) replayChange(job *Job, c storedChange) (description string, err error) {
	defer job.yieldDuringSteps(b.run)()
	if c.Action != nil {
		return b.replayActions(job, *c.Action)
	}
	if c.WhatIf != nil {
		return b.replayActions(job, c.WhatIf.Actions...)
	}
	description = "a scenario step"
	if b.script != nil {
		b.script.SetContinueFunc(job.Continue)
		defer b.script.SetContinueFunc(nil)
	}
	for n := 1; n <= c.Steps; n++ {
		switch {
		case b.script == nil:
			return description, errors.New("this branch does not follow a scenario")
		case b.script.Progress.Done:
			return description, errors.New("the scenario has no more steps")
		}
		if err := b.script.PlayStep(); err != nil && n < c.Steps {
			return description, err
		}
	}
	return description, nil
}

// replayActions applies stored actions to the branch's run. If one fails, it returns its verb and the error.
func (b *branch) replayActions(job *Job, actions ...sim.Action) (description string, err error) {
	cost := budget.Limits{Events: math.MaxInt, Continue: job.Continue}.NewBudget(b.run)
	for _, a := range actions {
		steps := 0
		if err := b.run.ApplyWhile(a, func() bool { steps++; return steps != maxPolicySteps && cost.HasRemaining() }); err != nil {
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
