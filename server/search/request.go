// Package search defines the JSON requests and responses of the model checker, and converts them to
// and from the types of package [explore]. The HTTP API and the command line both use it to parse
// goals.
//
// Decode a [Request], build the model checker's options with [Request.Options], run
// [Request.SearchWidening], and convert the result with [Request.NewResponse]. A [ProgressTracker] produces
// progress reports while the search runs.
package search

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/raft/spelling"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
)

// Request asks whether a goal is reachable from the end of a run.
type Request struct {
	Goal   string            `json:"goal"` // the goal text; see [ParseGoals]
	Budget modelcheck.Budget `json:"budget"`
	Bounds modelcheck.Bounds `json:"bounds"`
	// InOrder is true if messages between each pair of nodes are delivered in FIFO order.
	InOrder bool `json:"inOrder"`
	// Auto raises Budget and Bounds to what the goal and the rules need, and then widens them.
	Auto bool `json:"auto"`

	// Challenge is the run's challenge, or nil. It is needed only to search for a solution to that challenge.
	Challenge *lang.Challenge `json:"-"`
}

// maxGoalBytes limits the length of a goal, which a search evaluates in every state.
const maxGoalBytes = 4 << 10

// ParseGoals parses a goal for a cluster that can grow to the given number of nodes. The text is the name of an
// invariant to violate, the name of a transition goal such as "a command is removed", or a
// condition in the syntax of an expect step such as "{leaders: N-3}". Empty text selects a
// violation of any invariant.
func ParseGoals(text string, nodes int) ([]modelcheck.Goal, error) {
	if text == "" {
		return modelcheck.ViolationGoals(invariant.Invariants[:]...), nil
	}
	if len(text) > maxGoalBytes {
		return nil, fmt.Errorf("the goal has %d bytes (maximum %d): use fewer conditions", len(text), maxGoalBytes)
	}

	if inv, err := invariant.ByName(text); err == nil {
		return modelcheck.ViolationGoals(inv), nil
	}
	if goal, err := modelcheck.TransitionGoalByName(text); err == nil {
		return modelcheck.WrapTransitionGoals(goal), nil
	}

	if !looksLikeCondition(text) {
		return nil, unknownGoalError(text)
	}
	condition, err := lang.ParseCondition(text, nodes)
	if err != nil {
		return nil, err
	}
	return conditionGoals(condition), nil
}

// looksLikeCondition reports whether goal has the punctuation of a YAML mapping, unlike the name of a goal.
func looksLikeCondition(goal string) bool { return strings.ContainsAny(goal, ":{") }

// conditionGoals returns a list whose only goal is that c holds.
func conditionGoals(c lang.Condition) []modelcheck.Goal {
	return []modelcheck.Goal{{
		Name:           c.Text,
		Holds:          c.Holds,
		EventCondition: c.EventCondition,
		IndependentOf:  c.IndependentOf,
		Requires:       c.Requires,
	}}
}

// countNodes returns the size of the cluster once every node that the request's commands add has
// joined.
func (r Request) countNodes(run *sim.Run) int {
	if !looksLikeCondition(r.Goal) { // Only a condition names nodes, so there is no need to copy the cluster.
		return len(run.Journal().Last().Nodes) - 1
	}

	// Send the commands on a copy of the cluster, to see which nodes they create.
	cluster := run.Cluster().Clone()
	commands := r.Budget.Commands[:min(len(r.Budget.Commands), raft.MaxNodes)]
	for _, command := range commands {
		// The search reports an invalid command, so its error can be ignored here.
		_ = cluster.Apply(sim.Action{Do: sim.Request, Node: 1, Command: command, Hold: sim.HoldRequest})
	}
	return len(cluster.State().Nodes) - 1 // Node IDs start at 1, so element 0 is not a node.
}

// unknownGoalError returns an error that suggests a similar goal name and lists the valid names.
func unknownGoalError(text string) error {
	const maxRunes = 60 // Longer input is truncated in the message.
	if runes := []rune(text); len(runes) > maxRunes {
		text = string(runes[:maxRunes]) + "…"
	}

	names := []string{livenessGoal}
	for _, inv := range invariant.Invariants {
		names = append(names, inv.String())
	}
	for _, goal := range modelcheck.TransitionGoals {
		names = append(names, goal.Name)
	}
	return fmt.Errorf("unknown goal %q%s; use a condition such as {leaders: N-3}, or one of: %s",
		text, spelling.Suggest(text, names), strings.Join(names, "; "))
}

// livenessGoal is the value of Request.Goal that asks whether the cluster can get
// stuck. It selects [modelcheck.CheckLiveness] instead of a safety search.
const livenessGoal = modelcheck.LivenessGoalName

// isLivenessCheck reports whether the request's goal is livenessGoal.
func (r Request) isLivenessCheck() bool { return r.Goal == livenessGoal }

// maxTraces is the maximum number of equally short traces in a response.
const maxTraces = 10

// challengeGoal is the value of Request.Goal that asks the model checker to solve the current
// challenge.
const challengeGoal = "the challenge is solved"

// SolvesChallenge reports whether the request asks for a solution to the run's challenge.
func (r Request) SolvesChallenge() bool { return r.Goal == challengeGoal }

// parseGoals extends [ParseGoals] with the goals that depend on the run: the removal of a log entry
// and the solution of the challenge.
func (r Request) parseGoals(run *sim.Run) ([]modelcheck.Goal, error) {
	state := run.Journal().Last()
	if goal, err := parseEntryRemovedGoal(r.Goal, state); goal != nil || err != nil {
		return goal, err
	}
	if !r.SolvesChallenge() {
		return ParseGoals(r.Goal, r.countNodes(run))
	}

	if r.Challenge == nil {
		return nil, errors.New("this run has no challenge")
	}
	target := r.Challenge.SearchGoal()
	switch {
	case target == nil:
		return nil, errors.New("the model checker cannot search for this challenge's goal")
	case target.Violations != nil:
		return modelcheck.ViolationGoals(target.Violations...), nil
	}
	return conditionGoals(target.Condition), nil
}

// Options returns the model checker's options for a search from the end of run. The search stops as
// soon as it reaches any of the goals. For a liveness request, the list of goals is nil. Options
// returns an error if the goal text is invalid.
func (r Request) Options(run *sim.Run) (opts modelcheck.Options, err error) {
	opts = modelcheck.Options{
		Start:     run,
		AnyGoal:   true,
		MaxTraces: maxTraces,
		Budget:    r.Budget,
		Bounds:    r.Bounds,
		InOrder:   r.InOrder,
	}
	if !r.isLivenessCheck() {
		opts.Goals, err = r.parseGoals(run)
	}
	if r.Auto && err == nil {
		opts.Budget = DefaultBudget(opts)
		opts.Bounds = modelcheck.FitBounds(opts)
	}
	return opts, err
}

// Search runs the exhaustive search or the liveness check with the options from [Request.Options].
// It visits no states if [FindObstacle] finds a reason not to search.
func (r Request) Search(ctx context.Context, opts modelcheck.Options) (modelcheck.Result, error) {
	switch {
	case r.isLivenessCheck():
		return modelcheck.CheckLiveness(ctx, opts)
	case FindObstacle(opts, r.Auto) != nil:
		return modelcheck.Result{}, nil
	}
	return BreadthFirst(ctx, opts)
}

// SearchWidening is like [Request.Search], but uses [modelcheck.Widening] if r.Auto is set. It tells
// tracker about each budget, and sets opts to the options that the result belongs to.
func (r Request) SearchWidening(
	ctx context.Context, opts *modelcheck.Options, tracker *ProgressTracker,
) (result modelcheck.Result, err error) {
	if !r.Auto || FindObstacle(*opts, r.Auto) != nil {
		return r.Search(ctx, *opts)
	}

	var w modelcheck.Widening
	*opts, result, err = w.Search(*opts, func(wider modelcheck.Options) (modelcheck.Result, error) {
		tracker.StartBudget(wider, w)
		return r.Search(ctx, wider)
	})
	return result, err
}

// guidedStates is the state limit of both searches in [BreadthFirst] for a goal that requires particular logs.
const guidedStates = 200_000

// smallSearchStates is the number of states up to which [BreadthFirst] needs no random search.
const smallSearchStates = 10_000

// isSmallSearch reports whether a breadth-first search ends within smallSearchStates states.
func isSmallSearch(ctx context.Context, opts modelcheck.Options) bool {
	opts.Bounds.States = smallSearchStates
	opts.OnProgress = nil
	result, err := modelcheck.Search(ctx, opts)
	return err == nil && result.StopReason != "memory"
}

// BreadthFirst is like [modelcheck.Search], except for a goal that requires particular logs, which is
// often far too deep for a breadth-first search. For such a goal, it first runs a short
// [modelcheck.Swarm]. If that finds a trace, BreadthFirst stops after guidedStates states, so that the
// caller can continue with random search sooner. A small search skips Swarm, which cannot tell that it
// has seen every state, and would revisit them until time runs out.
func BreadthFirst(ctx context.Context, opts modelcheck.Options) (modelcheck.Result, error) {
	requiresLogs := len(opts.Goals) == 1 && opts.Goals[0].Requires.Logs != nil
	if requiresLogs && opts.Bounds.States > guidedStates && !isSmallSearch(ctx, opts) {
		trial := opts
		trial.Bounds.States = guidedStates
		trial.OnProgress = nil

		const seed = 1
		result, err := modelcheck.Swarm(ctx, trial, seed)
		if err == nil && len(result.Counterexamples) > 0 {
			opts.Bounds.States = guidedStates
		}
	}
	return modelcheck.Search(ctx, opts)
}

// entryRemovedPattern matches a goal about one log entry, such as "entry 2 of N-1 is removed". The
// page builds this text when the user selects an entry.
var entryRemovedPattern = regexp.MustCompile(`^entry ([0-9]{1,6}) of N-([1-9][0-9]?) is removed$`)

// parseEntryRemovedGoal parses a goal such as "entry 2 of N-1 is removed". The goal is reached when
// that log entry is deleted or overwritten, but not when it is compacted into a snapshot. The
// result is nil if text has another form. It is an error if the entry does not exist in the initial
// state.
func parseEntryRemovedGoal(text string, initial *trace.State) ([]modelcheck.Goal, error) {
	match := entryRemovedPattern.FindStringSubmatch(text)
	if match == nil {
		return nil, nil
	}

	indexText, nodeText := match[1], match[2]
	number, _ := strconv.Atoi(indexText) // The pattern allows only short digit strings, so Atoi cannot fail.
	id, _ := strconv.Atoi(nodeText)
	index := raft.Index(number)
	if id >= len(initial.Nodes) || findEntry(&initial.Nodes[id], index) == nil {
		return nil, fmt.Errorf("there is no entry %d in the log of N-%d in the initial state; "+
			"start the search from an event at which the entry exists", index, id)
	}

	original := findEntry(&initial.Nodes[id], index).Digest()
	isRemoved := func(state *trace.State) bool {
		node := &state.Nodes[id]
		if current := findEntry(node, index); current != nil {
			return current.Digest() != original
		}
		isCompacted := index <= node.Log.SnapshotIndex
		return !isCompacted
	}

	independentOf := invariant.AllAspects &^ invariant.NodeNames // The goal names a particular node.
	return []modelcheck.Goal{{Name: text, IndependentOf: independentOf, Holds: isRemoved}}, nil
}

// findEntry returns the entry at index in the node's log, or nil if the log does not hold that index.
func findEntry(node *trace.NodeState, index raft.Index) *raft.Entry {
	if index < node.Log.FirstIndex() || index > node.Log.LastIndex() {
		return nil
	}
	return &node.Log.EntriesFrom(index)[0]
}
