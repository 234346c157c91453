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
	StopReason string               `json:"stopReason,omitempty"`
	Truncated  bool                 `json:"truncated"` // Truncated is true if the search skipped states that exceed the maximum term or log length.
	Summary    string               `json:"summary"`   // Summary states the search's question, answer and scope in sentences that the user can share.
	Trace      *Trace               `json:"trace,omitempty"`
	Obstacle   *modelcheck.Obstacle `json:"obstacle,omitempty"` // why the goal is out of reach, if that is clear without a search
	Liveness   *Liveness            `json:"liveness,omitempty"` // the verdict of a liveness check
	Caveat     string               `json:"caveat,omitempty"`   // a warning against misreading a result without a trace; see [DescribeCaveat]
	// Alternatives holds further traces that are as short as Trace. The list may be incomplete.
	Alternatives []*Trace `json:"alternatives,omitempty"`
}

// Trace is a sequence of steps that reaches the goal, with its explanation.
type Trace struct {
	Goal  string `json:"goal"`  // description of the goal that the trace reaches
	Steps int    `json:"steps"` // Steps is the number of model checker steps. A step that waits for a timer can consist of several actions.
	modelcheck.Explanation
	Actions   []Action `json:"actions"`   // Actions holds the simulator actions of the trace, including those that start a titled section.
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
func (r Request) NewResponse(opts modelcheck.Options, result modelcheck.Result, p Progress, yield func()) (resp Response, err error) {
	resp = Response{
		Progress:   p,
		StopReason: result.StopReason,
		Truncated:  result.Truncated,
		Obstacle:   FindObstacle(opts, r.Auto),
		Liveness:   DescribeLiveness(result),
	}
	scope, run := DescribeScope(opts), opts.Start
	if p.Scope != nil {
		scope.Exhausted = p.Scope.Exhausted
	}
	summary := summarizeResult(opts, result, resp)
	if len(result.Counterexamples) == 0 && resp.Obstacle == nil {
		if resp.Caveat = DescribeCaveat(opts); resp.Caveat != "" {
			summary += " " + resp.Caveat
		}
	}
	resp.Scope, resp.Summary = &scope, summary+"\n"+scope.String()
	for i := len(result.Counterexamples) - 1; i >= 0 && err == nil; i-- {
		from := run
		if i > 0 {
			if from, err = run.Fork(run.Journal().Len()); err != nil {
				return resp, err
			}
		}
		if resp.Trace, err = newTrace(from, result.Counterexamples[i], yield); i > 0 {
			resp.Alternatives = append(resp.Alternatives, resp.Trace)
		}
	}
	slices.Reverse(resp.Alternatives)
	return resp, err
}

// newTrace explains a counterexample and appends its actions to run.
func newTrace(run *sim.Run, f modelcheck.Counterexample, yield func()) (*Trace, error) {
	result := Trace{Goal: describeGoal(f.Goal), Steps: f.Steps, Actions: []Action{}, GoalEvent: run.Journal().Len()}
	var err error
	if result.Explanation, err = modelcheck.ExplainYielding(run, f, yield); err != nil {
		return nil, err
	}
	for _, action := range result.ActionsWithSections(f) {
		result.GoalEvent = run.Journal().Len() + 1 // The goal is normally reached at the first event of the last action.
		if err := run.Apply(action); err != nil {
			return nil, fmt.Errorf("cannot replay the trace: %w", err)
		}
		result.Actions = append(result.Actions, Action{run.LastAction(), run.Journal().Len()})
	}
	if len(f.Actions) > 0 && run.LastAction().Do == sim.RunPolicy { // If the trace ends by waiting for a timer, the goal is reached at the very last event.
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
	question, states, depth := fmt.Sprintf("Is it possible that %s?", goal), english.Plural(result.States, "state", ""), english.Plural(result.Depth, "step", "")
	switch {
	case resp.Obstacle != nil:
		return question + " " + DescribeObstacle(resp.Obstacle)
	case len(result.Counterexamples) > 0 && result.Counterexamples[0].Steps == 0:
		return question + " Yes, in 0 steps, because it is already true."
	case len(result.Counterexamples) > 0 && MayHaveShorterTrace(result, result.Counterexamples[0]):
		return fmt.Sprintf("%s Yes, in %s. %s", question, english.Plural(result.Counterexamples[0].Steps, "step", ""), DescribeShorterTraces(result))
	case len(result.Counterexamples) > 0:
		return fmt.Sprintf("%s Yes, in %s. No shorter trace exists within these bounds.", question, english.Plural(result.Counterexamples[0].Steps, "step", ""))
	case result.StopReason == "":
		return fmt.Sprintf("%s Not within these bounds. All %s were checked, %s.", question, states, DescribeDepth(result))
	case resp.Scope != nil && resp.Scope.Exhausted != "":
		return question + " Not within the exhausted budgets. The search stopped before it could exhaust the last budget."
	case result.StopReason == "memory":
		return fmt.Sprintf("%s Not within %s. The search checked %s and ran out of memory before it was complete.", question, depth, states)
	}
	return fmt.Sprintf("%s Not within %s. The search checked %s and stopped before it was complete.", question, depth, states)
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
