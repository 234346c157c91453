package bugfinder

import (
	"fmt"
	"slices"

	"raftplay/raft"
)

// retrySaved replays the findings of an earlier check. It reports every outcome before it spends time on shrinking.
func (s *search) retrySaved() {
	var runs []*run
	for i, saved := range s.opts.Saved {
		s.reportCount(Retrying, i, len(s.opts.Saved))
		if r := s.retryOne(saved); r != nil {
			runs = append(runs, r)
		}
	}
	s.retractFixed() // Calibration may have found a saved bug.

	for _, r := range runs {
		s.collectFindings(r)
		s.inspect(r)
	}

	if total := len(s.opts.Saved); total > 0 {
		s.reportCount(Retrying, total, total)
	}
}

// retryOne replays a saved finding, and reports its outcome unless the check is canceled. It returns the run, or nil if
// the schedule could not be started.
func (s *search) retryOne(saved Saved) *run {
	schedule := saved.Schedule
	hasValidSize := 1 <= schedule.Nodes && schedule.Nodes <= raft.MaxNodes
	if !hasValidSize || s.mustStop() {
		return nil
	}
	r := s.start(schedule.Nodes, schedule.Seed)
	if r == nil {
		return nil
	}

	impossible := r.replay(schedule.Moves, similarMessages)
	retried := r.judgeSaved(saved, impossible)
	if !r.isInterrupted() {
		s.result.Retried = append(s.result.Retried, retried)
		s.report(Progress{Phase: Retrying, Retried: &retried})
	}
	return r
}

// retractFixed reports each saved finding that its schedule did not show, but that the search has since found again.
func (s *search) retractFixed() {
	for i := range s.result.Retried {
		old := &s.result.Retried[i]
		if !old.StillFailing && slices.ContainsFunc(s.confirmed, old.isSameAs) {
			s.revise(old, Retried{Saved: old.Saved, StillFailing: true, FoundAgain: old.Doubt == ""})
		}
	}
}

// revise replaces an outcome that has been reported, and reports the new one.
func (s *search) revise(old *Retried, outcome Retried) {
	*old = outcome
	s.report(Progress{Phase: Retrying, Retried: &outcome})
}

// describeReplay returns a finding for each problem of r, which has replayed saved. It includes the problems that the
// oracle does not detect only if saved is of their kind.
func (r *run) describeReplay(saved Saved) (findings []*Finding) {
	for _, p := range slices.Clone(r.oracle.problems) {
		// A failed liveness check counts only if it also fails in other orders of clocks and deliveries.
		isConfirmed := !p.isLiveness() || r.search.recurs(r.schedule(&p), &p)
		if isConfirmed {
			findings = append(findings, r.describeProblem(&p))
		}
	}

	if saved.Kind == ConflictingLogs {
		if p := r.findLogConflict(); p != nil {
			findings = append(findings, r.describeProblem(p))
		}
	}
	if saved.Kind == SuspectedMistake {
		findings = append(findings, r.describeSuspicions(saved)...)
	}
	return findings
}

// describeSuspicions returns a finding for each lasting suspicion in r that has the saved cause or a related one.
func (r *run) describeSuspicions(saved Saved) (findings []*Finding) {
	for _, d := range r.suspicions() {
		p := r.suspectedProblem(d.cause)
		if p == nil || !saved.isAbout(string(d.cause)) {
			continue
		}
		if r.search.outlastsWaiting(r.schedule(p), d.cause) {
			findings = append(findings, r.describeProblem(p))
		}
	}
	return findings
}

// judgeSaved returns the outcome of r, which has replayed saved. impossible is the ID of the first move that
// could not be replayed, or 0.
func (r *run) judgeSaved(saved Saved, impossible int) Retried {
	retried := Retried{Saved: saved}
	findings := r.describeReplay(saved)
	for _, f := range findings {
		if r.search.recursInOwnSchedule(saved, f) {
			retried.StillFailing = true
			// The search must recognize the bug in the code as it is now.
			retried.Signature = f.Saved.Signature
			retried.Function = f.Saved.Function
			return retried
		}
	}

	// The bug did not recur, so it counts as fixed unless there is a reason for doubt.
	mayBeSameBug := func(f *Finding) bool { return saved.mayBeSameAs(f.Saved) }
	isViolation := func(f *Finding) bool { return f.Severity == Violation }
	missing := r.search.firstMissingPart(saved)
	// A fix is expected to change the steps after the faulty one.
	divergesEarly := impossible > 0 && (saved.FaultyMove == 0 || impossible <= saved.FaultyMove)

	switch {
	case r.err != nil:
		retried.Doubt = hostFailed
	case slices.ContainsFunc(findings, mayBeSameBug):
		retried.Doubt = "its schedule fails, but possibly for another reason"
	case slices.ContainsFunc(findings, isViolation):
		retried.Doubt = "its schedule now ends in another finding"
	case missing != NoPart:
		retried.Doubt = fmt.Sprintf("its schedule needs %s, which could not be checked", missing.mostAdvanced())
	case divergesEarly:
		retried.Doubt = "the nodes no longer follow its schedule"
		retried.IsObsolete = true
	}
	return retried
}

// firstMissingPart returns the first part that a move of saved needs and that is not implemented, or NoPart.
func (s *search) firstMissingPart(saved Saved) Part {
	implemented := s.implementedParts()
	for _, m := range saved.Schedule.Moves {
		needs := partOfMove[m.Do]
		needsOnlyLeader := m.Do == doHeal && saved.Kind != NoCommit
		if needs == NoPart || needsOnlyLeader {
			needs = elections
		}
		if needs&implemented == 0 {
			return needs
		}
	}
	return NoPart
}
