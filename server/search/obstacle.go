package search

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft/modelcheck"
	"raftplay/scenarios/bugsettings"
)

// FindObstacle returns the reason for not running a search, or nil. It extends [modelcheck.FindObstacle] for an
// automatic budget, which would otherwise be widened in vain until time runs out. With a fixed budget, the
// search runs anyway, and [DescribeCaveat] gives the reason.
func FindObstacle(opts modelcheck.Options, isAuto bool) *modelcheck.Obstacle {
	if !isAuto {
		return modelcheck.FindObstacle(opts)
	}
	if reason := describeForbiddenGoal(opts); reason != "" {
		return &modelcheck.Obstacle{Reason: reason}
	}
	if obstacle := findIneffectiveRules(opts); obstacle != nil {
		return obstacle
	}
	return modelcheck.FindObstacle(opts)
}

// describeForbiddenGoal names an invariant that forbids the goal. It returns "" if it finds none, and if the
// cluster differs from Raft in a way that may violate an invariant.
func describeForbiddenGoal(opts modelcheck.Options) string {
	if len(opts.Goals) != 1 {
		return ""
	}

	nodeCount := len(opts.Start.Journal().Last().Nodes) - 1 // Node IDs start at 1.
	invariant, reason := opts.Goals[0].Requires.FindViolation(nodeCount)
	if reason == "" {
		return ""
	}

	disabledRules, isOtherwiseStandard := modelcheck.ListUnsafeRules(opts.Start)
	if len(disabledRules) > 0 || !isOtherwiseStandard {
		return ""
	}
	return fmt.Sprintf("The goal needs %s, which %s forbids while every safety rule is on.", reason, invariant)
}

// findIneffectiveRules returns an obstacle if the search is for a violation, and safety rules are off,
// but none of them makes a difference with the cluster's settings.
func findIneffectiveRules(opts modelcheck.Options) *modelcheck.Obstacle {
	if !slices.ContainsFunc(opts.Goals, isViolation) {
		return nil
	}
	off, isOtherwiseStandard := modelcheck.ListUnsafeRules(opts.Start)
	if len(off) == 0 || !isOtherwiseStandard { // A cluster that differs in other ways may have other bugs.
		return nil
	}

	config := opts.Start.Config()
	preventsBug := func(n bugsettings.Need) bool { return n.IsEssential && !n.IsMetBy(config) }
	var titles, reasons []string
	for _, rule := range off {
		if !slices.ContainsFunc(bugsettings.Of(rule.ID), preventsBug) {
			return nil // This rule's bug is possible, so the search is worthwhile.
		}
		titles = append(titles, "“"+rule.Title+"”")
		needs := english.WordSeries(describeUnmetNeeds(rule, config), "and")
		reasons = append(reasons, fmt.Sprintf("The bug of “%s” needs %s.", rule.Title, needs))
	}

	allTitles := english.WordSeries(titles, "and")
	return &modelcheck.Obstacle{
		Heading: fmt.Sprintf("Turning off %s makes no difference with these settings", allTitles),
		Reason:  strings.Join(reasons, " "),
		Fix: fmt.Sprintf("Change the settings, or search from the start of the library scenario %s. "+
			"To search this cluster anyway, choose a fixed budget.", off[0].Name),
	}
}

// DescribeNotice returns a warning to show as soon as a search for a violation starts. It names the settings that the
// library scenarios of the disabled safety rules use and the cluster lacks. It is empty if there are none.
func DescribeNotice(opts modelcheck.Options) string {
	config := opts.Start.Config()
	if config.Implementation != nil || !slices.ContainsFunc(opts.Goals, isViolation) {
		return ""
	}

	var sentences []string
	off, _ := modelcheck.ListUnsafeRules(opts.Start)
	for _, rule := range off {
		if missing := describeUnmetNeeds(rule, config); len(missing) > 0 {
			sentence := fmt.Sprintf("The library scenario %s uses %s, so this search may not find that rule's bug.",
				rule.Name, english.WordSeries(missing, "and"))
			sentences = append(sentences, sentence)
		}
	}
	return strings.Join(sentences, " ")
}
