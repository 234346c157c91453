package bugfinder

import (
	"fmt"
	"slices"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

// This file applies the invariants about logs to nodes that report their logs, as "raftplay run" does. The result is
// only a warning, because the search drives a real mistake on to a visible violation. If it cannot, the report of the
// log is as likely to be wrong.

// inspectLogs keeps the first run without a violation whose reported logs contradict an invariant.
func (s *search) inspectLogs(r *run) {
	if r.oracle.ended || s.logSuspect != nil || s.hasViolation() {
		return
	}
	if p := r.findLogConflict(); p != nil {
		s.logSuspect = &suspect{run: r, problem: p}
	}
}

func (s *search) hasViolation() bool {
	return slices.ContainsFunc(s.result.Findings, func(f Finding) bool { return f.Severity == Violation })
}

// reportLogConflict adds a warning if [search.inspectLogs] saw the nodes report conflicting logs, unless the
// search has found a violation.
func (s *search) reportLogConflict() {
	if s.logSuspect != nil && !s.hasViolation() && s.ctx.Err() == nil {
		s.examine(s.logSuspect.run, s.logSuspect.problem, string(ConflictingLogs))
	}
}

// findLogConflict repeats up to longRunSteps steps of r with a journal, and returns the first violation that rests on
// the reported logs, or nil. The nodes' replies are cached, so that takes no requests.
func (r *run) findLogConflict() *problem {
	if r.booted[n1].State.Log == nil {
		return nil // The nodes do not report their logs.
	}

	recorded, err := sim.NewRun(r.cluster.Config())
	if err != nil {
		return nil // The run itself reports a host that fails.
	}
	for _, s := range r.steps[:min(len(r.steps), longRunSteps)] {
		if err := recorded.Apply(s.action.Normalize()); err != nil {
			break
		}
	}

	for _, v := range invariant.CheckJournal(recorded.Journal()).Violations() {
		// The oracle covers the violations that are externally visible.
		isVisible := v.Symptom != "" || v.Invariant == invariant.Linearizability
		if isVisible {
			continue
		}

		stepID := 1 + slices.IndexFunc(r.steps, func(s step) bool { return s.event >= v.Event })
		title := fmt.Sprintf("The logs that the nodes report contradict %s, because %s.",
			v.Invariant, v.Invariant.ViolationClause())
		return &problem{kind: ConflictingLogs, severity: Warning, title: title, step: stepID}
	}
	return nil
}
