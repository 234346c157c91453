package invariant

import (
	"fmt"

	"raftplay/raft/monitor"
	"raftplay/raft/sentence"
	"raftplay/raft/trace"
)

// This file reports the problems that package monitor has found in the visible behavior of another implementation.

// monitoredInvariants and monitoredLemmas give the property that each kind of violation or warning contradicts. The
// remaining kinds are failures of a node's code.
var (
	monitoredInvariants = map[monitor.Kind]Invariant{
		monitor.TwoLeaders:      ElectionSafety,
		monitor.LostCommit:      LeaderCompleteness,
		monitor.NotLinearizable: Linearizability,
		monitor.DivergentApply:  StateMachineSafety,
		monitor.WrongIndex:      StateMachineSafety,
		monitor.WrongSnapshot:   StateMachineSafety,
		monitor.ApplyOrder:      StateNeverGoesBack,
		monitor.StaleSnapshot:   StateNeverGoesBack,
		monitor.TermDecreased:   TermsNeverGoBack,
	}
	monitoredLemmas = map[monitor.Kind]Lemma{
		monitor.DoubleVote: OneVote, monitor.TermDecreased: SentTermIsStored, monitor.ApplyOrder: AppliedOnce,
		monitor.WrongConfiguration: SameVoters, monitor.BusyLoop: BecomesIdle,
	}
)

// InvariantOf returns the invariant that a violation of the given kind contradicts, and false if there
// is none, as for a panic.
func InvariantOf(kind monitor.Kind) (Invariant, bool) {
	invariant, found := monitoredInvariants[kind]
	return invariant, found
}

// Fault is a failure of another implementation's code, such as a panic. It violates no invariant, but it fails the run.
type Fault struct{ Finding }

// String describes the fault in one sentence.
func (f Fault) String() string { return fmt.Sprintf("a node's code fails at %s", f.Finding) }

// Fault returns the run's first fault, or nil. The shutdown of a removed node is not a fault.
func (c *Checker) Fault() *Fault { return c.fault }

// reportProblems reports the problems that the simulator's monitor has recorded in e.
func (c *Checker) reportProblems(e *trace.Event) {
	for _, p := range e.Problems {
		describe := func(f *Finding) {
			f.Symptom = p.Kind
			f.Text = sentence.ToClause(p.Text)
			if p.Related.Step == 0 {
				return // The problem contradicts no earlier step.
			}
			f.Related = []int{p.Related.Step}
			f.RelatedText = p.RelatedText
			if p.Related.Node != e.Node {
				f.Nodes = append(f.Nodes, p.Related.Node)
			}
		}

		invariant, isInvariant := InvariantOf(p.Kind)
		switch {
		case p.IsWarning:
			c.reportWarning(monitoredLemmas[p.Kind], e, describe)
		case isInvariant:
			c.reportViolation(invariant, e, describe)
		case c.fault == nil:
			// Any other problem is a failure of the node's code, of which only the first is kept.
			c.fault = &Fault{newFinding(e, describe)}
		}
	}
}
