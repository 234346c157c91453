package main

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
	"raftplay/server/player"
)

// applyRulesFlag returns config with the changes in a --rules value, which has
// the form "name=true,name=false".
func applyRulesFlag(config sim.Config, value string) (sim.Config, error) {
	rules := map[string]bool{}
	for item := range strings.SplitSeq(value, ",") {
		name, setting, _ := strings.Cut(strings.TrimSpace(item), "=")
		enabled, err := strconv.ParseBool(setting)
		if err != nil {
			return config, fmt.Errorf("--rules: invalid item %q; "+
				"expected NAME=true or NAME=false, such as preVote=true", item)
		}
		rules[name] = enabled
	}

	config, err := config.WithRules(rules)
	if err != nil {
		return config, fmt.Errorf("--rules: %w", err)
	}
	return config, nil
}

// ruleCompletions returns the shell completions for --rules. Each one sets a
// rule to the opposite of its default.
func ruleCompletions() []string {
	var completions []string
	defaults := sim.DefaultConfig().Rules
	for _, rule := range raft.RuleList {
		completions = append(completions, fmt.Sprintf("%s=%t", rule.Name, !rule.IsEnabled(defaults)))
	}
	return completions
}

// replayWithConfig replays the actions of a run on a cluster with another configuration.
func replayWithConfig(original runResult, config sim.Config) (runResult, error) {
	replay, err := player.Rerun(original.run, original.scenario, config, budget.Limits{Events: lang.MaxEvents})
	if err != nil {
		return runResult{}, err
	}
	result := runResult{run: replay.Run, scenario: original.scenario, heading: original.heading}

	// The replay has only the original's actions, so it ends early if the original did.
	result.earlyEnd = cmp.Or(replay.StopReason, original.earlyEnd)
	if result.earlyEnd != "" {
		result.failures = []string{result.earlyEnd}
	}
	if replay.Skipped > 0 {
		failure := fmt.Sprintf("The replay skipped each action that is not possible under these rules (%d of %d).",
			replay.Skipped, original.run.ActionCount())
		result.failures = append(result.failures, failure)
	}

	for _, r := range replay.Redirects {
		warning := fmt.Sprintf("The fault at event %d hits %s instead of %s, because the replay has another leader.",
			r.Event, r.To, r.From)
		result.warnings = append(result.warnings, warning)
	}
	return result, nil
}
