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
		if schedule.Nodes < 1 || schedule.Nodes > raft.MaxNodes || s.isOverdue() {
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

// retractFixed reports each saved finding whose schedule has passed, but that the search has since found again.
func (s *search) retractFixed() {
	for i := range s.result.Retried {
		old := &s.result.Retried[i]
		wasCalledFixed := !old.StillFailing && old.Doubt == "" && !old.FoundAgain
		if wasCalledFixed && s.findRecurrence(old) >= 0 {
			old.FoundAgain = true
			s.report(Progress{Phase: Retrying, Retried: &Retried{Saved: old.Saved, StillFailing: true, FoundAgain: true}})
		}
	}
}

// judgeSaved returns the outcome of r, which has replayed saved. impossible is the result of [run.replay].
func (r *run) judgeSaved(saved Saved, impossible int) Retried {
	retried := Retried{Saved: saved}
	problems := slices.DeleteFunc(slices.Clone(r.oracle.problems), func(p problem) bool { return p.isLiveness() && !r.search.recurs(r.schedule(&p), &p) })
	retried.StillFailing = slices.ContainsFunc(problems, func(p problem) bool { return r.shows(saved, &p) })
	if saved.Kind == SuspectedMistake && !retried.StillFailing {
		retried.StillFailing = slices.ContainsFunc(r.suspicions(), func(d diagnosis) bool {
			p := r.suspectedProblem(d.cause)
			return p != nil && r.shows(saved, p) && r.search.outlastsWaiting(r.schedule(p), d.cause)
		})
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
	case retried.StillFailing:
	case r.err != nil:
		retried.Doubt = "the host failed"
	case slices.ContainsFunc(problems, func(p problem) bool { return p.severity == Violation }):
		retried.Doubt = "its schedule now ends in another finding"
	case missing != 0:
		retried.Doubt = fmt.Sprintf("its schedule needs %s, which could not be checked", missing.mostAdvanced())
	case impossible > 0 && impossible <= cmp.Or(saved.FaultyMove, impossible): // A fix is expected to change the later steps.
		retried.Doubt, retried.IsObsolete = "the nodes no longer follow its schedule", true
	}
	return retried
}
