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
	l, checked, unknown := &Liveness{Verdict: result.LivenessVerdict()}, english.Plural(result.Liveness.Checked, "state", ""), result.Liveness.Unknown
	switch l.Verdict {
	case modelcheck.Holds:
		l.Heading = "Liveness holds within these bounds"
		l.Detail = fmt.Sprintf("The cluster can still commit a command from every reachable state (%s checked).", checked)
		if crashed := result.Liveness.MustRestart; crashed != 0 {
			l.Heading += ", but only because crashed nodes are assumed to restart"
			names := english.WordSeries(strings.Split(crashed.String(), ", "), "and")
			l.Detail += fmt.Sprintf(" From at least one of these states, a recovery that leaves %s down commits nothing.", names)
		}
		if result.Truncated {
			l.Detail += " States with higher terms or longer logs were not checked."
		}
	case modelcheck.Violated:
		l.Heading = "Liveness is violated in the initial state"
		l.Detail = fmt.Sprintf("The check simulated recoveries for up to %d election timeouts, and none committed a command that was sent after the first %d. "+
			"This does not prove that the cluster can never recover. %s", modelcheck.RecoveryTimeouts, modelcheck.WarmUpTimeouts, result.Liveness.Reason)
		if steps := result.Counterexamples[0].Steps; steps > 0 {
			l.Heading = "Liveness is violated after " + english.Plural(steps, "step", "")
			if unknown == 0 {
				l.Detail += fmt.Sprintf(" No shorter trace exists (%s checked).", checked)
			} else {
				l.Detail += fmt.Sprintf(" A shorter trace may exist, because the check could not decide %s.", english.Plural(unknown, "state", ""))
			}
		}
	case modelcheck.Unknown:
		l.Heading, l.Detail = "Liveness is unknown", "The search stopped before it had checked every reachable state."
		if unknown > 0 {
			undecided := fmt.Sprintf("For %s (%s checked), a recovery committed no command, but the check could not confirm that the cluster is stuck.",
				english.Plural(unknown, "state", ""), checked)
			if result.StopReason == "" {
				l.Detail = undecided
			} else {
				l.Detail += " " + undecided
			}
		}
	}
	return l
}
