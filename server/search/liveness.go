package search

import (
	"fmt"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft/modelcheck"
)

// Liveness is the answer of a liveness check.
type Liveness struct {
	Verdict modelcheck.Verdict `json:"verdict"`
	Heading string             `json:"heading"` // the verdict as a short sentence without a period
	Detail  string             `json:"detail"`  // the evidence, in complete sentences
}

// String returns the heading and the detail on one line.
func (l Liveness) String() string { return l.Heading + ". " + l.Detail }

// DescribeLiveness puts the result of [modelcheck.CheckLiveness] into words. It returns nil for the
// result of any other search.
func DescribeLiveness(result modelcheck.Result) *Liveness {
	if result.Liveness == nil {
		return nil
	}

	l := &Liveness{Verdict: result.LivenessVerdict()}
	switch l.Verdict {
	case modelcheck.Holds:
		l.Heading, l.Detail = describeLivenessHolds(result)
	case modelcheck.Violated:
		l.Heading, l.Detail = describeLivenessViolated(result)
	case modelcheck.Unknown:
		l.Heading = "Liveness is unknown"
		l.Detail = explainUnknownLiveness(result)
	}
	return l
}

// describeLivenessHolds describes a check that found no stuck state, and the limits of that result.
func describeLivenessHolds(result modelcheck.Result) (heading, detail string) {
	heading = "Liveness holds within these bounds"
	detail = fmt.Sprintf("The cluster can still commit a command from every reachable state (%s checked).",
		formatStates(result.Liveness.Checked))

	if crashed := result.Liveness.MustRestart; crashed != 0 {
		heading += ", but only because crashed nodes are assumed to restart"
		names := english.WordSeries(strings.Split(crashed.String(), ", "), "and")
		detail += fmt.Sprintf(" From at least one of these states, a recovery that leaves %s down commits nothing.",
			names)
	}
	if result.Truncated {
		detail += " States with higher terms or longer logs were not checked."
	}
	return heading, detail
}

// describeLivenessViolated describes a check that found a stuck state. result must have a counterexample.
func describeLivenessViolated(result modelcheck.Result) (heading, detail string) {
	report := result.Liveness
	detail = fmt.Sprintf("The check simulated recoveries for up to %d election timeouts, "+
		"and none committed a command that was sent after the first %d. "+
		"This does not prove that the cluster can never recover. %s",
		modelcheck.RecoveryTimeouts, modelcheck.WarmUpTimeouts, report.Reason)

	steps := result.Counterexamples[0].Steps
	if steps == 0 {
		return "Liveness is violated in the initial state", detail
	}

	if report.Unknown == 0 {
		detail += fmt.Sprintf(" No shorter trace exists (%s checked).", formatStates(report.Checked))
	} else {
		detail += fmt.Sprintf(" A shorter trace may exist, because the check could not decide %s.",
			formatStates(report.Unknown))
	}
	return "Liveness is violated after " + english.Plural(steps, "step", ""), detail
}

// explainUnknownLiveness says that the check stopped early, that it could not decide some states, or both.
func explainUnknownLiveness(result modelcheck.Result) string {
	const stoppedEarly = "The search stopped before it had checked every reachable state."
	if result.Liveness.Unknown == 0 {
		return stoppedEarly
	}

	undecided := fmt.Sprintf("For %s (%s checked), a recovery committed no command, "+
		"but the check could not confirm that the cluster is stuck.",
		formatStates(result.Liveness.Unknown), formatStates(result.Liveness.Checked))
	if result.StopReason == "" {
		return undecided
	}
	return stoppedEarly + " " + undecided
}

// formatStates returns a count such as "1 state" or "12 states".
func formatStates(n int) string { return english.Plural(n, "state", "") }
