package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/urfave/cli/v3"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/search"
)

// exploreOptions holds the flags of the explore command.
type exploreOptions struct {
	goal, budget, bounds, from  string
	nodes, maxStates, maxDepth  int
	maxTime, randomTime         time.Duration
	seed                        uint64
	requests                    []string
	inOrder, allRules, liveness bool
	output                      exportOptions
	scenario                    scenarioOptions
}

func newExploreCommand() *cli.Command {
	var o exploreOptions
	completions := withScenarioCompletions(map[string][]string{"format": exportFormats, "from": {"start", "end"}})
	return &cli.Command{
		Name:      "explore",
		Usage:     "Search for invariant violations with the model checker",
		ArgsUsage: "[SCENARIO]",
		Description: "Runs a bounded model checker from the end of SCENARIO, or from a new cluster. " +
			"It searches breadth-first for an invariant violation or another goal, " +
			"and prints a shortest trace and, for a violation, its root cause. " +
			"If it reaches a time or state limit, " +
			"it switches to random search and shrinks any trace that it finds.\n\n" +
			"Messages can be delivered in any order, or never. --budget limits all other kinds of step. " +
			"Without it, the search widens the budget until it finds a trace or reaches a limit. " +
			"--profile and --rules also apply to a new cluster.\n\n" +
			"The output starts with the verdict and its bounds. " +
			"In a scenario, document, web page or JSON file, they are the description, " +
			"and if there is no trace, the file holds only the starting run. " +
			"The other formats have no place for a description, " +
			"so it goes to standard error.\n\n" + scenarioArgumentHelp,
		Metadata: exampleMetadata(
			"# Check every invariant on a new three-node cluster.",
			"raftplay explore --budget timeouts=2,crashes=1",
			"# Disable a safety rule to get a six-step counterexample.",
			"raftplay explore --rules votesOncePerTerm=false",
			"raftplay explore --goal '{roles: {N-3: leader}, term: {N-3: 2}}'",
			"# Ask about any two nodes, under the production rules.",
			`raftplay explore --profile production \`,
			"    --goal '{some: [A, B], term: {A: less than B}}'",
			"# Start from event 30 of a scenario.",
			`raftplay explore failover --from 30 --budget timeouts=1 \`,
			"    --request 'set x 2'",
			"# Find a state from which no command can be committed.",
			`raftplay explore --liveness --nodes 2 --budget timeouts=3,crashes=1 \`,
			"    --rules preVote=true,termInPreVoteReply=false",
			"# Show which invariant each safety rule protects.",
			"raftplay explore --all-rules",
		),
		Flags:         slices.Concat(o.flags(), o.output.flags(exportFormats), o.scenario.flags()),
		ShellComplete: newCompleter(scenarios.List(), completions),
		Action:        o.runModelChecker,
	}
}

// flags returns the flags that select the goal, the starting state and the limits of the search.
func (o *exploreOptions) flags() []cli.Flag {
	return []cli.Flag{
		&cli.StringFlag{Name: "goal", Destination: &o.goal, DefaultText: "any invariant violation",
			Usage: "search for this `GOAL`: the name of an invariant to violate, " +
				"an occurrence such as \"a command is removed\", " +
				"or a condition in the syntax of an expect step"},
		&cli.BoolFlag{Name: "liveness", Destination: &o.liveness,
			Usage: "instead of a goal, check that the cluster can still commit a command from every reachable state"},
		&cli.BoolFlag{Name: "all-rules", Destination: &o.allRules,
			Usage: "disable each safety rule in turn, and print the invariant that is violated"},

		&cli.StringFlag{Name: "budget", Value: "timeouts=2", Destination: &o.budget,
			DefaultText: "timeouts=2 or what the goal needs, widened until time runs out",
			Usage: "allow each kind of step this many times, as a `LIST` of KIND=N; " +
				"the kinds are timeouts, heartbeats, crashes, " +
				"drops, duplicates, snapshots, transfers, " +
				"retries (a client resends a request) and waits (one election timeout elapses)"},
		&cli.GenericFlag{Name: "request", Value: repeatedValue{&o.requests, raft.CheckCommand},
			Usage: "let a client send this `COMMAND` to any node (repeatable)"},
		&cli.StringFlag{Name: "bounds", Value: "terms=3,log=6", Destination: &o.bounds,
			DefaultText: "terms=3,log=6, or what the goal and the budget need",
			Usage: "limit growth from the initial state, " +
				"as a `LIST` of terms=N (new terms) and log=N (new entries per log); 0 removes a limit"},

		&cli.StringFlag{Name: "from", Value: "end", Destination: &o.from,
			Usage: "start after this `EVENT` of the scenario: " + eventSyntax},
		&cli.IntFlag{Name: "nodes", Value: 3, Destination: &o.nodes,
			Usage: "without a scenario, start from a cluster of `N` nodes"},
		&cli.BoolFlag{Name: "in-order", Destination: &o.inOrder,
			Usage: "deliver the messages between each pair of nodes in FIFO order"},

		&cli.IntFlag{Name: "max-depth", Destination: &o.maxDepth, DefaultText: "unlimited",
			Usage: "consider only traces of at most `N` steps"},
		&cli.IntFlag{Name: "max-states", Value: 10_000_000, Destination: &o.maxStates,
			Usage: "stop the breadth-first search after `N` states, which take about 100 bytes each"},
		&cli.DurationFlag{Name: "max-time", Value: 10 * time.Second, Destination: &o.maxTime,
			Usage: "stop the breadth-first search, including any widening of the budget, after `DURATION`"},
		&cli.DurationFlag{Name: "random-time", Value: 30 * time.Second, Destination: &o.randomTime,
			Usage: "if the breadth-first search stops early, search randomly for `DURATION`; 0 disables random search"},
		&cli.Uint64Flag{Name: "seed", Value: 1, Destination: &o.seed,
			Usage: "seed the random search with `N`"},
	}
}

// runModelChecker runs the search that the flags describe and writes its answer, which determines the exit status.
func (o *exploreOptions) runModelChecker(ctx context.Context, cmd *cli.Command) error {
	if err := o.output.validate(cmd); err != nil {
		return err
	}
	o.output.startAt = "end" // An HTML page opens at the event that reaches the goal.
	if err := o.validate(cmd); err != nil {
		return err
	}

	implementation, closeImplementation, err := o.scenario.implementation.open(ctx, cmd.ErrWriter)
	if err != nil {
		return err
	}
	defer closeImplementation()
	run, scenario, err := o.initialRun(cmd, implementation)
	if err != nil {
		return err
	}
	o.scenario.implementation.announce(cmd.ErrWriter, run.Config().Implementation)

	query, err := o.buildQuery(run, scenario)
	if err != nil {
		return err
	}
	if o.allRules {
		return o.checkAllRules(cmd, query)
	}

	answer, err := o.answerQuery(cmd, withDefaults(cmd, query))
	if err != nil {
		return err
	}
	if answer.found != nil && cmd.NArg() == 0 {
		// Without a scenario, the run has no title of its own.
		scenario.Title = describeGoal(answer.found.Goal)
	}
	if err := o.writeAnswer(cmd, answer, run, scenario); err != nil {
		return err
	}
	return exitWith(answer.status)
}

// exploreAnswer is the result of the explore command.
type exploreAnswer struct {
	summary string                     // The verdict and its scope, as lines of plain text.
	found   *modelcheck.Counterexample // The trace, or nil if none was found.
	status  int                        // The exit status.
}

// answerQuery runs the search, unless the goal is known to be out of its reach.
func (o *exploreOptions) answerQuery(cmd *cli.Command, query modelcheck.Options) (exploreAnswer, error) {
	isBudgetAutomatic := !cmd.IsSet("budget")
	if obstacle := search.FindObstacle(query, isBudgetAutomatic); obstacle != nil {
		summary := fmt.Sprintf("%s\n%s\n", search.DescribeObstacle(obstacle), search.DescribeScope(query))
		if obstacle.Fix == "" { // Raft can never reach the goal, so the answer is final.
			return exploreAnswer{summary: summary, status: exitOK}, nil
		}
		return exploreAnswer{summary: summary, status: exitIncomplete}, nil
	}

	var widening *modelcheck.Widening
	if isBudgetAutomatic && !o.liveness {
		widening = &modelcheck.Widening{KeepsCommands: len(o.requests) > 0, KeepsBounds: cmd.IsSet("bounds")}
	}
	result, err := o.search(query, widening, cmd.ErrWriter)
	if err != nil {
		return exploreAnswer{}, err
	}

	// The status is exitOK only if the search has exhausted a budget that the user chose.
	answer := exploreAnswer{summary: fmt.Sprintln(result), found: result.counterexample(), status: exitOK}
	stoppedEarly := result.exhaustive.StopReason != ""
	isLivenessUnknown := o.liveness && result.exhaustive.LivenessVerdict() == modelcheck.Unknown
	switch {
	case answer.found != nil:
		answer.status = exitFailure
	case widening != nil, stoppedEarly, isLivenessUnknown:
		answer.status = exitIncomplete
	case isBudgetAutomatic:
		answer.summary += "Only the default budget was checked, and a larger one might violate liveness. " +
			"Choose a budget with --budget.\n"
		answer.status = exitIncomplete
	}
	answer.summary += qualifyVerdict(query, result)
	return answer, nil
}

// qualifyVerdict returns the lines that follow the verdict of a search: any notice and caveat about finding no
// trace, and the scope.
func qualifyVerdict(query modelcheck.Options, result searchResult) string {
	var lines strings.Builder
	foundNothing := result.counterexample() == nil
	if notice := search.DescribeNotice(query); notice != "" && foundNothing {
		fmt.Fprintln(&lines, notice)
	}
	if caveat := search.DescribeCaveat(query); caveat != "" && foundNothing {
		fmt.Fprintln(&lines, caveat)
	}
	fmt.Fprintln(&lines, result.scope)
	return lines.String()
}

// validate returns an error for invalid or conflicting flags.
func (o *exploreOptions) validate(cmd *cli.Command) error {
	// These flags include both integers and durations, so the sign is read from their text.
	for _, name := range []string{"max-depth", "max-states", "max-time", "random-time"} {
		if value := fmt.Sprint(cmd.Value(name)); strings.HasPrefix(value, "-") {
			return fmt.Errorf("--%s must not be negative, got %s", name, value)
		}
	}

	hasScenario := cmd.NArg() > 0
	switch {
	case cmd.NArg() > 1:
		return usageErrorf(cmd, "expected at most one scenario, got %d arguments", cmd.NArg())
	case hasScenario && cmd.IsSet("nodes"):
		return errors.New("--nodes cannot be combined with a scenario, which sets its own cluster size")
	case !hasScenario && cmd.IsSet("from"):
		return errors.New("--from requires a scenario")
	case !hasScenario && cmd.IsSet("run"):
		return errors.New("--run requires a scenario")
	case o.liveness && o.goal != "":
		return errors.New("--liveness cannot be combined with --goal")
	case o.liveness && o.allRules:
		return errors.New("--liveness cannot be combined with --all-rules, which looks for invariant violations")
	case o.allRules && (o.output.format != textFormat || !isStdout(o.output.file)):
		return errors.New("--all-rules prints a summary instead of a trace, " +
			"so it cannot be combined with --format or --output")
	}
	return nil
}

// initialRun returns the run that the search starts from, and its scenario. If
// cmd has no argument, the run is a new cluster. The implementation may be nil.
func (o *exploreOptions) initialRun(
	cmd *cli.Command, implementation engine.Implementation,
) (*sim.Run, *lang.Scenario, error) {
	config, err := withImplementation(sim.DefaultConfig(), implementation)
	if err != nil {
		return nil, nil, err
	}
	config.Nodes = o.nodes

	var run *sim.Run
	var scenario *lang.Scenario
	if cmd.Args().First() == "" {
		run, err = sim.NewRun(config)
		scenario = lang.Untitled(config)
	} else {
		run, scenario, err = o.playUpToStart(cmd, implementation)
	}
	if err != nil || o.scenario.describeChanges() == "" {
		return run, scenario, err
	}

	// With --profile or --rules, the search starts from a replay under the changed rules.
	replay, err := o.scenario.replay(runResult{run: run, scenario: scenario})
	if err != nil {
		return nil, nil, err
	}
	if len(replay.failures) > 0 {
		return nil, nil, fmt.Errorf("%s Use --from to start the search before that action", replay.failures[0])
	}
	replay.scenario.Config = replay.run.Config()
	return replay.run, replay.scenario, nil
}

// playUpToStart returns the scenario that is the argument of cmd, and the run that --run selects, up to the
// event that --from selects.
func (o *exploreOptions) playUpToStart(
	cmd *cli.Command, implementation engine.Implementation,
) (*sim.Run, *lang.Scenario, error) {
	played, err := loadAndPlay(cmd.Args().First(), cmd.Reader, implementation)
	if err != nil {
		return nil, nil, err
	}
	if played, err = o.scenario.selectRun(played); err != nil {
		return nil, nil, err
	}
	played.warnAboutLaterRuns(cmd.ErrWriter)

	// If the run ended early, an event that is out of range may be one that it never reached. The scenario's
	// failure then takes precedence over the error about --from.
	events := played.run.Journal().Len()
	from, err := parseEvent("from", o.from, events)
	needsLaterEvents := o.from == "end" || err != nil
	switch {
	case played.earlyEnd != "" && needsLaterEvents:
		return nil, nil, fmt.Errorf("%s\nFix the scenario, or use --from %d to search from where it stops",
			strings.Join(played.failures, "\n"), events)
	case err != nil:
		return nil, nil, err
	}

	run, err := played.run.Fork(from)
	return run, played.scenario, err
}

// buildQuery converts the flags into the model checker's input for a search
// that starts at the end of run.
func (o *exploreOptions) buildQuery(run *sim.Run, scenario *lang.Scenario) (modelcheck.Options, error) {
	request := search.Request{
		Goal:      o.goal,
		Budget:    modelcheck.Budget{Commands: o.requests},
		InOrder:   o.inOrder,
		Challenge: scenario.Challenge,
	}
	query, err := request.Options(run)
	if err != nil {
		return query, fmt.Errorf("--goal: %w", err)
	}

	// A query without goals is a liveness check. Either --liveness or the request can ask for one, so make the
	// flag and the query agree.
	if o.liveness || query.Goals == nil {
		o.liveness = true
		query.Goals = nil
	}

	query.MaxTraces = 1
	query.Bounds = modelcheck.Bounds{States: o.maxStates, Depth: o.maxDepth}
	bounds := map[string]*int{"terms": &query.Bounds.Terms, "log": &query.Bounds.Log}
	if err := parseCounts("--bounds", o.bounds, bounds); err != nil {
		return query, err
	}
	err = parseCounts("--budget", o.budget, query.Budget.CountsByName())
	return query, err
}

// withDefaults returns query with the budget and bounds that the user did not give raised to what the
// goal and the rules need.
func withDefaults(cmd *cli.Command, query modelcheck.Options) modelcheck.Options {
	if !cmd.IsSet("budget") {
		requests := query.Budget.Commands
		query.Budget = search.DefaultBudget(query)
		if len(requests) > 0 {
			query.Budget.Commands = requests
		}
	}
	if !cmd.IsSet("bounds") {
		query.Bounds = modelcheck.FitBounds(query)
	}
	return query
}

// parseCounts parses a flag value of the form "key=N,key=N" and stores each
// number in targets[key]. The flag name is used in error messages.
func parseCounts(flag, value string, targets map[string]*int) error {
	for item := range strings.SplitSeq(value, ",") {
		key, number, _ := strings.Cut(strings.TrimSpace(item), "=")
		target, known := targets[key]
		n, err := strconv.Atoi(number)
		if !known || err != nil || n < 0 {
			keys := strings.Join(slices.Sorted(maps.Keys(targets)), ", ")
			return fmt.Errorf("%s: invalid item %q; expected KEY=N, where N is 0 or more and KEY is one of %s",
				flag, item, keys)
		}
		*target = n
	}
	return nil
}
