package search

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"

	"raftplay/raft/explore"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/server/link"
)

// Response is the final result of a search, as sent to the client.
type Response struct {
	Progress
	StopReason string `json:"ended,omitempty"` // why the search stopped early: "depth", "time", "memory", "busy" if others were waiting, or "pause" if it was paused for too long
	Truncated  bool   `json:"cut"`             // Truncated is true if the search skipped states that exceed the maximum term or log length.
	Summary    string `json:"says"`            // Summary states the search's question and its answer in sentences that the user can share.
	Trace      *Trace `json:"found,omitempty"`
	// Alternatives holds further traces that are as short as Trace. The list may be incomplete.
	Alternatives []*Trace `json:"others,omitempty"`
}

// Trace is a sequence of steps that reaches the goal, with its explanation.
type Trace struct {
	Goal  string `json:"goal"`  // description of the goal that the trace reaches
	Steps int    `json:"moves"` // Steps is the number of model checker steps. A step that waits for a timer can consist of several actions.
	explore.Explanation
	Actions   []Action `json:"actions"` // Actions holds the simulator actions of the trace, including those that start a titled section.
	GoalEvent int      `json:"at"`      // sequence number of the event that reaches the goal
	Link      string   `json:"link"`    // packed share link of the whole run, with the cursor at GoalEvent
}

// Action is one action of a trace, with the length of the journal after the action is applied.
type Action struct {
	Action sim.Action `json:"action"`
	Length int        `json:"length"`
}

// NewResponse converts the result of a search that started at the end of run. If the search found
// traces, NewResponse appends the first trace to run. It returns an error if a trace cannot be
// replayed. It frequently calls yield, which may be nil.
func (r Request) NewResponse(run *sim.Run, result explore.Result, p Progress, yield func()) (resp Response, err error) {
	resp = Response{Progress: p, StopReason: result.StopReason, Truncated: result.Truncated, Summary: r.summarizeResult(run, result)}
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
func newTrace(run *sim.Run, f explore.Counterexample, yield func()) (*Trace, error) {
	result := Trace{Goal: describeGoal(f.Goal), Steps: f.Steps, Actions: []Action{}}
	var err error
	if result.Explanation, err = explore.ExplainYielding(run, f, yield); err != nil {
		return nil, err
	}
	for _, action := range result.ActionsWithSections(f) {
		result.GoalEvent = run.Journal().Len() + 1 // The goal is normally reached at the first event of the last action.
		if err := run.Apply(action); err != nil {
			return nil, fmt.Errorf("cannot replay the trace: %w", err)
		}
		result.Actions = append(result.Actions, Action{run.LastAction(), run.Journal().Len()})
	}
	if run.LastAction().Do == sim.RunPolicy { // If the trace ends by waiting for a timer, the goal is reached at the very last event.
		result.GoalEvent = run.Journal().Len()
	}
	result.Link, err = link.FromRun(run, result.GoalEvent).Pack()
	return &result, err
}

// summarizeResult states the search's question, its answer and its bounds in a few sentences.
func (r Request) summarizeResult(run *sim.Run, result explore.Result) string {
	goal := anyViolationLabel
	if r.isLivenessCheck() {
		goal = livenessGoal
	} else if goals, err := r.parseGoals(run); err == nil && len(goals) == 1 {
		goal = describeGoal(goals[0])
	}
	from := ""
	if acted := run.ActionCount(); acted > 0 {
		from = fmt.Sprintf(", after %s,", pluralize(acted, "action"))
	}
	bounds := r.describeBounds(run.Journal().Last())
	switch states := pluralize(result.States, "state"); {
	case len(result.Counterexamples) > 0:
		steps := result.Counterexamples[0].Steps
		if len(r.Goal) == 0 {
			goal += " (" + describeGoal(result.Counterexamples[0].Goal) + ")"
		}
		if result.StopReason != "" { // The exhaustive search stopped early, so random search found the trace.
			return fmt.Sprintf("Is it possible%s that %s? Yes, in %s. No trace of up to %s exists with %s.", from, goal, pluralize(steps, "step"), pluralize(result.Depth, "step"), bounds)
		}
		return fmt.Sprintf("Is it possible%s that %s? Yes, in %s. No shorter trace exists with %s.", from, goal, pluralize(steps, "step"), bounds)
	case result.StopReason == "":
		return fmt.Sprintf("Is it possible%s that %s? Not with %s. All %s were checked, up to %s.", from, goal, bounds, states, pluralize(result.Depth, "step"))
	case result.StopReason == "memory":
		return fmt.Sprintf("Is it possible%s that %s? Not within %s with %s. The search checked %s and ran out of memory before it was complete.", from, goal, pluralize(result.Depth, "step"), bounds, states)
	default:
		return fmt.Sprintf("Is it possible%s that %s? Not within %s with %s. The search checked %s and stopped before it was complete.", from, goal, pluralize(result.Depth, "step"), bounds, states)
	}
}

// describeBounds lists the request's budget and bounds as text. The term and log bounds are
// converted to absolute values using the initial state.
func (r Request) describeBounds(initial *trace.State) string {
	parts := []string{pluralize(len(initial.Nodes)-1, "node")}
	budget := r.Budget.CountsByName()
	for _, b := range BudgetKinds {
		if n := *budget[b.Name]; n > 0 {
			parts = append(parts, pluralize(n, b.Singular))
		}
	}
	if n := len(r.Budget.Commands); n > 0 {
		parts = append(parts, pluralize(n, "client request"))
	}
	term, log := explore.MaxTermAndIndex(initial)
	if r.Bounds.Terms > 0 {
		parts = append(parts, fmt.Sprintf("terms up to %d", term+r.Bounds.Terms))
	}
	if r.Bounds.Log > 0 {
		parts = append(parts, "logs of up to "+pluralize(log+r.Bounds.Log, "entry"))
	}
	order := "messages in any order"
	if r.InOrder {
		order = "messages in order"
	}
	return strings.Join(parts, ", ") + " and " + order
}

// pluralize formats a count with its noun, such as "31,175 states".
func pluralize(n int, noun string) string {
	return humanize.Comma(int64(n)) + " " + english.PluralWord(n, noun, "")
}
