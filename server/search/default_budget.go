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
	config, shortest := opts.Start.Config(), 0
	for _, rule := range raft.RuleList {
		dependsOnRule := func(g modelcheck.Goal) bool {
			if rule.Kind == raft.Safety && isViolation(g) {
				return true
			}
			return g.Transition != nil && g.Transition.Rule == rule.ID
		}
		if config.Implementation != nil || rule.IsEnabled(config.Rules) || !slices.ContainsFunc(opts.Goals, dependsOnRule) {
			continue
		}
		bug, err := lang.Load(rule.Name)
		if err != nil || !hasFeaturesOf(config, bug.Config) {
			continue
		}
		actions := bug.Actions()
		b, _ := modelcheck.BudgetForActions(actions)
		// Membership commands name nodes, so they suit only the cluster that they were written for.
		suitsCluster := !slices.ContainsFunc(b.Commands, raft.IsMembershipCommand) || bug.Config.Nodes == config.Nodes && opts.Start.ActionCount() == 0
		if suitsCluster && (shortest == 0 || len(actions) < shortest) {
			budget, shortest = b, len(actions)
		}
	}
	return budget
}

// isViolation reports whether g is the violation of an invariant or a lemma.
func isViolation(g modelcheck.Goal) bool { return g.Holds == nil && g.Transition == nil || g.IsLemma() }

// hasFeaturesOf reports whether c has the disk latency and the optimizations that other uses. A
// safety rule that concerns such a feature makes no difference in a cluster without the feature, so
// a larger budget would only slow the search down.
func hasFeaturesOf(c, other sim.Config) bool {
	return (c.Disk.Buffered || !other.Disk.Buffered) && !slices.ContainsFunc(raft.RuleList, func(r raft.Rule) bool {
		return r.Kind == raft.Optimization && r.IsEnabled(other.Rules) && !r.IsEnabled(c.Rules)
	})
}
