package bugfinder

import (
	"cmp"
	"fmt"
	"slices"

	"raftplay/raft"
)

// retrySaved replays the findings of an earlier check. It reports every outcome before it spends time on shrinking.
func (s *search) retrySaved() {
	var runs []*run
	for i, saved := range s.opts.Saved {
		s.reportCount(Retrying, i, len(s.opts.Saved))
		schedule := saved.Schedule
		if schedule.Nodes < 1 || schedule.Nodes > raft.MaxNodes || s.mustStop() {
			continue
		}
		r := s.start(schedule.Nodes, schedule.Seed)
		if r == nil {
			continue
		}
		impossible := r.replay(schedule.Moves, true)
		runs = append(runs, r)
		if retried := r.judgeSaved(saved, impossible); !r.isInterrupted() {
			s.result.Retried = append(s.result.Retried, retried)
			s.report(Progress{Phase: Retrying, Retried: &retried})
		}
	}
	s.retractFixed() // Calibration may have found a saved bug.
	for _, r := range runs {
		s.collectFindings(r)
		s.inspect(r)
	}
	if n := len(s.opts.Saved); n > 0 {
		s.reportCount(Retrying, n, n)
	}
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

// describeReplay returns a finding for each problem of r, which has replayed saved. It includes the problems that the oracle
// does not detect only if saved is of their kind.
func (r *run) describeReplay(saved Saved) (findings []*Finding) {
	for _, p := range slices.Clone(r.oracle.problems) {
		if !p.isLiveness() || r.search.recurs(r.schedule(&p), &p) {
			findings = append(findings, r.describeProblem(&p))
		}
	}
	if saved.Kind == ConflictingLogs {
		if p := r.findLogConflict(); p != nil {
			findings = append(findings, r.describeProblem(p))
		}
	}
	if saved.Kind != SuspectedMistake {
		return findings
	}
	for _, d := range r.suspicions() {
		p := r.suspectedProblem(d.cause)
		if p != nil && saved.isAbout(string(d.cause)) && r.search.outlastsWaiting(r.schedule(p), d.cause) {
			findings = append(findings, r.describeProblem(p))
		}
	}
	return findings
}

// judgeSaved returns the outcome of r, which has replayed saved. impossible is the result of [run.replay].
func (r *run) judgeSaved(saved Saved, impossible int) Retried {
	retried := Retried{Saved: saved}
	findings := r.describeReplay(saved)
	if i := slices.IndexFunc(findings, func(f *Finding) bool { return r.search.recursInOwnSchedule(saved, f) }); i >= 0 {
		// The search must recognize the bug in the code as it is now.
		retried.StillFailing, retried.Signature, retried.Function = true, findings[i].Saved.Signature, findings[i].Saved.Function
		return retried
	}
	var missing Part
	for _, m := range saved.Schedule.Moves {
		needs := partOfMove[m.Do]
		needsOnlyLeader := m.Do == doHeal && saved.Kind != NoCommit
		if needs == 0 || needsOnlyLeader {
			needs = elections
		}
		if needs&r.search.implementedParts() == 0 {
			missing = cmp.Or(missing, needs)
		}
	}
	switch {
	case r.err != nil:
		retried.Doubt = hostFailed
	case slices.ContainsFunc(findings, func(f *Finding) bool { return saved.mayBeSameAs(f.Saved) }):
		retried.Doubt = "its schedule fails, but possibly for another reason"
	case slices.ContainsFunc(findings, func(f *Finding) bool { return f.Severity == Violation }):
		retried.Doubt = "its schedule now ends in another finding"
	case missing != 0:
		retried.Doubt = fmt.Sprintf("its schedule needs %s, which could not be checked", missing.mostAdvanced())
	case impossible > 0 && impossible <= cmp.Or(saved.FaultyMove, impossible): // A fix is expected to change the later steps.
		retried.Doubt, retried.IsObsolete = "the nodes no longer follow its schedule", true
	}
	return retried
}
