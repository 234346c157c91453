package search

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/scenarios/bugsettings"
)

// DescribeCaveat returns a warning to show if the search finds nothing, or "" if that result is hard to misread.
//
// A search for a violation gets a warning if the starting run already has that violation, or if a safety rule is off.
// Any other search gets one if an invariant forbids its goal.
func DescribeCaveat(opts modelcheck.Options) string {
	if !slices.ContainsFunc(opts.Goals, isViolation) {
		return describeForbiddenGoal(opts)
	}

	for _, v := range invariant.CheckJournal(opts.Start.Journal()).Violations() {
		seeksViolation := func(g modelcheck.Goal) bool {
			return isViolation(g) && !g.IsLemma() && g.Invariant == v.Invariant
		}
		if slices.ContainsFunc(opts.Goals, seeksViolation) {
			return fmt.Sprintf("The starting run already violates %s at event %d, "+
				"and the search looks only for new violations. "+
				"To find a trace to that violation, start from an earlier event.", v.Invariant, v.Event)
		}
	}
	return describeDisabledRule(opts.Start.Config())
}

// describeDisabledRule names the library scenario for the first safety rule that is off, and the settings
// that the scenario needs and config lacks. It returns "" if every safety rule is on.
func describeDisabledRule(config sim.Config) string {
	if config.Implementation != nil {
		return ""
	}

	for _, rule := range raft.RuleList {
		if rule.Kind != raft.Safety || rule.IsEnabled(config.Rules) {
			continue
		}

		text := fmt.Sprintf("This does not mean that the rule “%s” is unnecessary. "+
			"The library scenario %s shows what goes wrong without it",
			rule.Title, rule.Name)
		if missing := describeUnmetNeeds(rule, config); len(missing) > 0 {
			text += ", using " + english.WordSeries(missing, "and")
		}
		return text + "."
	}
	return ""
}

// describeUnmetNeeds lists the settings that the bug of rule needs and config lacks.
func describeUnmetNeeds(rule raft.Rule, config sim.Config) (settings []string) {
	for _, need := range bugsettings.Of(rule.ID) {
		if !need.IsMetBy(config) {
			settings = append(settings, need.String())
		}
	}
	return settings
}
