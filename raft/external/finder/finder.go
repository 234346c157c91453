// Package finder searches for bugs in another Raft implementation by running it in the simulator.
//
// [Check] first calibrates, to learn which parts of Raft the implementation has. It then runs
// targeted schedules, random schedules and a model checker. It shrinks each problem that it finds,
// and replays it on fresh nodes before it reports it.
//
// Verdicts depend only on externally visible behavior, which consists of the state that a node
// reports, the commands that it accepts and applies, its messages and its faults. They never depend
// on [protocol.Reply.Inferred].
package finder

import (
	"context"
	"errors"
	"time"

	"raftplay/raft/external/protocol"
)

// DefaultTime is the time budget of a check whose options set no budget.
const DefaultTime = 30 * time.Second

// Options configures a check.
type Options struct {
	Name string // Name is the implementation's name.
	// NewNode creates a node that shares no state with earlier nodes, such as a new process. Check
	// closes every node that it creates.
	NewNode func() (protocol.Node, error)
	// NodeOptions is passed to every node in [protocol.Request.Options].
	NodeOptions map[string]string

	// Time is the wall-clock budget of the search, and Steps is its budget of simulator actions. Zero
	// means no limit, but if both are zero, Time is [DefaultTime]. A check without a time limit is
	// deterministic.
	Time  time.Duration
	Steps int
	Seed  uint64 // Seed selects the random schedules.

	Saved      []Saved        // Saved holds the findings of an earlier check, which are retried first.
	OnProgress func(Progress) // OnProgress, if not nil, is called often, on the goroutine that called Check.
}

// Phase is a stage of a check. Its value is the label of its progress bar.
type Phase string

// These are the phases. Shrinking and Replaying interrupt the others whenever they find a problem.
const (
	Calibrating Phase = "Calibration"
	Retrying    Phase = "Saved findings"
	Targeted    Phase = "Targeted schedules"
	Random      Phase = "Random schedules"
	ModelCheck  Phase = "Model checker"
	Shrinking   Phase = "Shrinking"
	Replaying   Phase = "Replaying"
)

// Progress describes how far a phase has come.
type Progress struct {
	Phase    Phase
	Fraction float64 // Fraction is from 0 to 1. The last report of a phase has the value 1.
	Detail   string  // Detail counts the work so far, such as "12 of 24" or "10000 steps".
	// Finding is set in the last report of Replaying if the finding was confirmed. A later finding
	// that shows the same bug more clearly can replace it in the [Result].
	Finding *Finding
}

// Check searches the implementation for bugs until the budget is spent or ctx is done, and returns
// what it has found by then. It returns an error only if the check could not run, for example
// because no node could be started.
func Check(ctx context.Context, opts Options) (*Result, error) {
	return nil, errors.New("the search is not implemented")
}
