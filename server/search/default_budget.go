package search

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
)

// DefaultBudget returns opts.Budget, raised to cover what the goals require. If a goal depends on a
// disabled rule, the budget also covers the library scenario that demonstrates that rule.
func DefaultBudget(opts modelcheck.Options) modelcheck.Budget {
	return modelcheck.FitBudget(opts, budgetForDisabledRule(opts))
}

// budgetForDisabledRule returns the budget of the shortest library scenario that demonstrates a
// disabled rule on which the goals depend. It returns the zero budget if there is none.
func budgetForDisabledRule(opts modelcheck.Options) (budget modelcheck.Budget) {
	config := opts.Start.Config()
	if config.Implementation != nil {
		return modelcheck.Budget{}
	}

	shortest := 0 // number of actions in the best scenario so far, or 0 if there is none
	for _, rule := range raft.RuleList {
		if rule.IsEnabled(config.Rules) || !dependsOnRule(opts.Goals, rule) {
			continue
		}
		scenario, err := lang.Load(rule.Name)
		if err != nil || !hasFeaturesOf(config, scenario.Config) {
			continue
		}
		actions := scenario.Actions()
		candidate, _ := modelcheck.BudgetForActions(actions)

		// Membership commands name nodes, so they suit only the cluster that they were written for.
		isSameCluster := scenario.Config.Nodes == config.Nodes && opts.Start.ActionCount() == 0
		if slices.ContainsFunc(candidate.Commands, raft.IsMembershipCommand) && !isSameCluster {
			continue
		}

		if shortest == 0 || len(actions) < shortest {
			budget = candidate
			shortest = len(actions)
		}
	}
	return budget
}

// dependsOnRule reports whether any of goals depends on rule. Every violation depends on every safety rule.
func dependsOnRule(goals []modelcheck.Goal, rule raft.Rule) bool {
	return slices.ContainsFunc(goals, func(g modelcheck.Goal) bool {
		if rule.Kind == raft.Safety && isViolation(g) {
			return true
		}
		return g.Transition != nil && g.Transition.Rule == rule.ID
	})
}

// isViolation reports whether g is the violation of an invariant or a lemma.
func isViolation(g modelcheck.Goal) bool { return g.Holds == nil && g.Transition == nil || g.IsLemma() }

// hasFeaturesOf reports whether c has the disk latency and the optimizations that other uses. A
// safety rule that concerns such a feature makes no difference in a cluster without the feature, so
// a larger budget would only slow the search down.
func hasFeaturesOf(c, other sim.Config) bool {
	if other.Disk.Buffered && !c.Disk.Buffered {
		return false
	}
	isMissingOptimization := func(r raft.Rule) bool {
		return r.Kind == raft.Optimization && r.IsEnabled(other.Rules) && !r.IsEnabled(c.Rules)
	}
	return !slices.ContainsFunc(raft.RuleList, isMissingOptimization)
}
