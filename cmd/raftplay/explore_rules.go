package main

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"time"

	"github.com/urfave/cli/v3"

	"raftplay/raft"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
)

// allRulesBudget is the step budget of --all-rules unless --budget or --request
// is given.
var allRulesBudget = modelcheck.Budget{Timeouts: 3, Heartbeats: 1, Crashes: 1, Commands: []string{"set x 1", "set x 2"}}

// checkAllRules implements --all-rules. For each safety rule, it prints a table
// row with the invariant that is violated when the rule is disabled.
func (o *exploreOptions) checkAllRules(cmd *cli.Command, query modelcheck.Options) error {
	if query.Start.ActionCount() > 0 {
		return errors.New("--all-rules starts from a new cluster; omit the scenario")
	}
	if !cmd.IsSet("budget") && !cmd.IsSet("request") {
		query.Budget = allRulesBudget
	}

	fmt.Fprintf(cmd.Writer, "%-26s %-24s %6s %10s %8s\n",
		"disabled rule", "violated invariant", "steps", "states", "seconds")
	for _, rule := range raft.RuleList {
		if rule.Kind != raft.Safety {
			continue
		}
		start := time.Now()
		result, err := o.checkWithoutRule(rule, query)
		if err != nil {
			return fmt.Errorf("with %s disabled: %w", rule.Name, err)
		}
		printRuleRow(cmd.Writer, rule.Name, result, time.Since(start))
	}
	return nil
}

// printRuleRow prints the row of the --all-rules table for one disabled rule, followed by the scope of its search.
func printRuleRow(w io.Writer, rule string, result searchResult, elapsed time.Duration) {
	states := result.exhaustive.States
	if result.random != nil {
		states += result.random.States
	}

	invariant := "none"
	steps := "-"
	found := result.counterexample()
	if found != nil {
		invariant = found.Goal.Name
		steps = strconv.Itoa(found.Steps)
		if result.random != nil {
			steps = "≤ " + steps // Random search can miss a shorter trace.
		}
	}

	fmt.Fprintf(w, "%-26s %-24s %6s %10d %8.1f\n", rule, invariant, steps, states, elapsed.Seconds())
	if found == nil {
		fmt.Fprintf(w, "    %s\n", result)
	}
	fmt.Fprintf(w, "    Bounds: %s\n    Assumptions: %s\n", result.scope.Bounds, result.scope.Assumptions)
}

// checkWithoutRule searches for an invariant violation with the given rule disabled. It first uses
// the cluster and step budget in query. If that finds nothing, it retries with the configuration
// and budget of the library scenario that demonstrates the rule. Only the final attempt falls back
// to random search.
func (o *exploreOptions) checkWithoutRule(rule raft.Rule, query modelcheck.Options) (searchResult, error) {
	config := query.Start.Config()
	rule.Set(&config.Rules, false)
	exhaustiveOnly := *o
	exhaustiveOnly.randomTime = 0
	result, err := exhaustiveOnly.searchNewCluster(config, query)
	if err != nil || result.counterexample() != nil {
		return result, err
	}

	bug, err := lang.Load(rule.Name)
	if err != nil {
		return result, err
	}
	maxStates := query.Bounds.States
	query.Budget, query.Bounds = modelcheck.BudgetForActions(bug.Actions())
	query.Bounds.States = maxStates

	// A smaller cluster has far fewer states and is enough for most rules. Its
	// search may fail because the scenario names a missing node, so errors are ignored.
	small := bug.Config
	small.Nodes = min(small.Nodes, config.Nodes)
	if small != bug.Config {
		result, err = exhaustiveOnly.searchNewCluster(small, query)
		if err == nil && result.counterexample() != nil {
			return result, nil
		}
	}
	return o.searchNewCluster(bug.Config, query)
}

// searchNewCluster runs query on a new cluster with the given configuration.
func (o *exploreOptions) searchNewCluster(
	config sim.Config, query modelcheck.Options,
) (result searchResult, err error) {
	if query.Start, err = sim.NewRun(config); err != nil {
		return result, err
	}
	return o.search(query, nil, io.Discard)
}
