package search

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/server/link"
)

// Response is the final result of a search, as sent to the client.
type Response struct {
	Progress
	// StopReason is why the search stopped early: "depth", "time", "memory", or "busy" if others were waiting.
	StopReason string `json:"stopReason,omitempty"`
	// Truncated is true if the search skipped states that exceed the maximum term or log length.
	Truncated bool `json:"truncated"`
	// Summary states the search's question, answer and scope in sentences that the user can share.
	Summary string `json:"summary"`
	Trace   *Trace `json:"trace,omitempty"`
	// Obstacle says why the goal is out of reach, if that is clear without a search.
	Obstacle *modelcheck.Obstacle `json:"obstacle,omitempty"`
	Liveness *Liveness            `json:"liveness,omitempty"` // the verdict of a liveness check
	// Caveat warns against misreading a result without a trace; see [DescribeCaveat].
	Caveat string `json:"caveat,omitempty"`
	// Alternatives holds further traces that are as short as Trace. The list may be incomplete.
	Alternatives []*Trace `json:"alternatives,omitempty"`
}

// Trace is a sequence of steps that reaches the goal, with its explanation.
type Trace struct {
	Goal string `json:"goal"` // description of the goal that the trace reaches
	// Steps is the number of model checker steps. A step that waits for a timer can consist of several actions.
	Steps int `json:"steps"`
	modelcheck.Explanation
	// Actions holds the simulator actions of the trace, including those that start a titled section.
	Actions   []Action `json:"actions"`
	GoalEvent int      `json:"goalEvent"` // sequence number of the event that reaches the goal
	Link      string   `json:"link"`      // packed share link of the whole run, with the cursor at GoalEvent
}

// Action is one action of a trace, with the length of the journal after the action is applied.
type Action struct {
	Action sim.Action `json:"action"`
	Length int        `json:"length"`
}

// NewResponse converts the result of a search with the given options. If the search found
// traces, NewResponse appends the first trace to opts.Start. It returns an error if a trace cannot be
// replayed. It frequently calls yield, which may be nil.
func (r Request) NewResponse(
	opts modelcheck.Options, result modelcheck.Result, p Progress, yield func(),
) (resp Response, err error) {
	resp = Response{
		Progress:   p,
		StopReason: result.StopReason,
		Truncated:  result.Truncated,
		Obstacle:   FindObstacle(opts, r.Auto),
		Liveness:   DescribeLiveness(result),
	}

	summary := summarizeResult(opts, result, resp)
	if len(result.Counterexamples) == 0 && resp.Obstacle == nil {
		resp.Caveat = DescribeCaveat(opts)
	}
	if resp.Caveat != "" {
		summary += " " + resp.Caveat
	}

	scope := DescribeScope(opts)
	if p.Scope != nil { // opts describes only the last budget of a widening search.
		scope.Exhausted = p.Scope.Exhausted
	}
	resp.Scope = &scope
	resp.Summary = summary + "\n" + scope.String()

	err = resp.addTraces(opts.Start, result.Counterexamples, yield)
	return resp, err
}

// addTraces sets Trace from the first counterexample, which it appends to run, and Alternatives from the others.
func (resp *Response) addTraces(run *sim.Run, counterexamples []modelcheck.Counterexample, yield func()) (err error) {
	if len(counterexamples) == 0 {
		return nil
	}

	// The alternatives must fork from run before the first trace extends it.
	for _, counterexample := range slices.Backward(counterexamples[1:]) {
		fork, err := run.Fork(run.Journal().Len())
		if err != nil {
			return err
		}
		alternative, err := newTrace(fork, counterexample, yield)
		if err != nil {
			return err
		}
		resp.Alternatives = append(resp.Alternatives, alternative)
	}
	slices.Reverse(resp.Alternatives)

	resp.Trace, err = newTrace(run, counterexamples[0], yield)
	return err
}

// newTrace explains a counterexample and appends its actions to run.
func newTrace(run *sim.Run, found modelcheck.Counterexample, yield func()) (*Trace, error) {
	result := Trace{
		Goal:      describeGoal(found.Goal),
		Steps:     found.Steps,
		Actions:   []Action{},
		GoalEvent: run.Journal().Len(),
	}
	var err error
	if result.Explanation, err = modelcheck.ExplainYielding(run, found, yield); err != nil {
		return nil, err
	}

	for _, action := range result.ActionsWithSections(found) {
		// The goal is normally reached at the first event of the last action.
		result.GoalEvent = run.Journal().Len() + 1
		if err := run.Apply(action); err != nil {
			return nil, fmt.Errorf("cannot replay the trace: %w", err)
		}
		result.Actions = append(result.Actions, Action{Action: run.LastAction(), Length: run.Journal().Len()})
	}
	// If the trace ends by waiting for a timer, the goal is reached at the very last event.
	if len(found.Actions) > 0 && run.LastAction().Do == sim.RunPolicy {
		result.GoalEvent = run.Journal().Len()
	}

	result.Link, err = link.FromRun(run, result.GoalEvent).Pack()
	return &result, err
}

// summarizeResult states the search's question and its answer in a few sentences.
func summarizeResult(opts modelcheck.Options, result modelcheck.Result, resp Response) string {
	if resp.Liveness != nil {
		return fmt.Sprintf("Is it possible that %s? %s", livenessGoal, resp.Liveness)
	}

	goal := anyViolationLabel
	if len(opts.Goals) == 1 {
		goal = describeGoal(opts.Goals[0])
	} else if len(result.Counterexamples) > 0 {
		goal += " (" + describeGoal(result.Counterexamples[0].Goal) + ")"
	}

	var answer string
	switch {
	case resp.Obstacle != nil:
		answer = DescribeObstacle(resp.Obstacle)
	case len(result.Counterexamples) > 0:
		answer = describeGoalReached(result)
	default:
		answer = describeGoalMissed(result, resp.Scope)
	}
	return fmt.Sprintf("Is it possible that %s? %s", goal, answer)
}

// describeGoalReached says how long the first counterexample of result is, and whether a shorter one may exist.
func describeGoalReached(result modelcheck.Result) string {
	found := result.Counterexamples[0]
	if found.Steps == 0 {
		return "Yes, in 0 steps, because it is already true."
	}

	steps := english.Plural(found.Steps, "step", "")
	if MayHaveShorterTrace(result, found) {
		return fmt.Sprintf("Yes, in %s. %s", steps, DescribeShorterTraces(result))
	}
	return fmt.Sprintf("Yes, in %s. No shorter trace exists within these bounds.", steps)
}

// describeGoalMissed says what a search that found no counterexample has ruled out. scope may be nil.
func describeGoalMissed(result modelcheck.Result, scope *Scope) string {
	states := formatStates(result.States)
	depth := english.Plural(result.Depth, "step", "")
	switch {
	case result.StopReason == "" && result.States == 1:
		return "Not within these bounds. The only state was checked."
	case result.StopReason == "":
		return fmt.Sprintf("Not within these bounds. All %s were checked, %s.", states, DescribeDepth(result))
	case scope != nil && scope.Exhausted != "":
		return "Not within the exhausted budgets. The search stopped before it could exhaust the last budget."
	case result.StopReason == "memory":
		return fmt.Sprintf("Not within %s. The search checked %s and ran out of memory before it was complete.",
			depth, states)
	}
	return fmt.Sprintf("Not within %s. The search checked %s and stopped before it was complete.", depth, states)
}

// MayHaveShorterTrace reports whether a shorter trace than found may exist, given the result of the exhaustive search.
func MayHaveShorterTrace(exhaustive modelcheck.Result, found modelcheck.Counterexample) bool {
	return exhaustive.StopReason != "" && found.Steps > exhaustive.Depth+1
}

// DescribeShorterTraces says what an exhaustive search that stopped early has shown about shorter traces.
func DescribeShorterTraces(exhaustive modelcheck.Result) string {
	if exhaustive.Depth == 0 {
		return "A shorter trace may exist."
	}
	return fmt.Sprintf("A shorter trace may exist, but it needs at least %d steps.", exhaustive.Depth+1)
}

// DescribeDepth says how long the traces of a complete search were, as in "up to 18 steps".
func DescribeDepth(result modelcheck.Result) string {
	if result.Pooled {
		return "covering traces of any length"
	}
	return "up to " + english.Plural(result.Depth, "step", "")
}

// DescribeObstacle says that a goal is out of reach, why, and how to fix that if it can be fixed.
func DescribeObstacle(o *modelcheck.Obstacle) string {
	if o.Fix == "" {
		return "The goal is impossible with any budget. " + o.Reason
	}
	return cmp.Or(o.Heading, "Not possible with these settings") + ". " + o.Reason + " " + o.Fix
}
