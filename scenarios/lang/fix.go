package lang

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang/yaml"
)

// Fix is a change of rules that prevents the failure that a scenario shows. The player replays the
// steps of its run up to the end of the fix's section with it. Later sections continue the original run.
type Fix struct {
	Rules map[string]bool // the new value of each rule that the fix changes
	Text  string          // explanation of the fix and its replay, in Markdown
	// Show and Highlights select what the player draws in both runs. A nil list stands for the section's list.
	Show       []string
	Highlights []Highlight

	at yaml.Position
	// expect holds at the end of the replay, but not at the end of the section in the original run.
	expect lateParser[[]Expectation]
}

// fixRules identifies a fix's "rules" mapping in error messages and in the schema. Unlike the top-level
// mapping of that name, it accepts no numeric parameters.
const fixRules = "rules of a fix"

// parseFix parses a section's key "fix". It must run after the section's steps have been parsed,
// so that the expectations can name nodes that those steps add to the cluster.
func (s *scenarioReader) parseFix(v yaml.Value) *Fix {
	f := &Fix{Rules: map[string]bool{}, at: v.At}
	var rules []keySpec
	for _, rule := range raft.RuleList {
		rules = append(rules, keySpec{rule.Name, func(v yaml.Value) { f.Rules[rule.Name] = s.parseBool(v) }})
	}
	var display Display
	_, show := s.displayKeys(&display)

	errorsBefore := len(s.errs)
	s.parseMapping(v, "fix",
		keySpec{"rules", func(v yaml.Value) { s.parseMapping(v, fixRules, rules...) }},
		keySpec{"text", func(v yaml.Value) { f.Text = s.parseMarkdown(v) }},
		keySpec{"expect", func(v yaml.Value) { f.expect = s.parseRunCondition(v, "expect") }},
		show,
		// An empty list must not be nil, which stands for the section's list.
		keySpec{"highlight", func(v yaml.Value) { f.Highlights = append([]Highlight{}, s.parseHighlights(v)...) }})
	f.Show = display.Show

	markRequired(v, "rules", "text", "expect")
	isComplete := len(f.Rules) > 0 && f.Text != "" && f.expect != nil
	if len(s.errs) == errorsBefore && !isComplete {
		s.addError(v.At, `a fix needs "rules", "text" and "expect"`)
	}
	return f
}

// validateFixes reports an error for a second fix in the scenario.
func (s *scenarioReader) validateFixes(scenario *Scenario) {
	first := scenario.fixSection()
	for _, section := range scenario.Sections[first+1:] {
		if section.Fix != nil {
			s.addError(section.Fix.at,
				"a scenario can have only one fix: remove this one, or move its section to another scenario")
		}
	}
}

// fixSection returns the index of the section that has a fix, or -1 if there is none.
func (s *Scenario) fixSection() int {
	return slices.IndexFunc(s.Sections, func(section Section) bool { return section.Fix != nil })
}

// VerifyFix checks that the fix's expectations do not hold at the end of its section, and that they
// do hold, without any invariant violation, after the same steps with the fix's rules. It returns an
// error message with a file position for the first problem, or nil if there is none or the run
// has no fix. The bound argument is as for [Scenario.VerifyAttempts].
func (s *Scenario) VerifyFix(bound func(*sim.Run) (goOn func() bool)) []string {
	section := s.fixSection()
	if section < s.firstSection || section >= s.endSection() {
		return nil
	}
	fix := s.Sections[section].Fix
	fail := func(format string, args ...any) []string {
		return []string{s.formatError(fix.at, format, args...)}
	}

	_, holds, text, err := s.playWithRules(section, nil, bound)
	if err != nil {
		return fail("the fix cannot be checked: %s", err)
	}
	if holds {
		return fail("the expectations of the fix also hold without it (%s): expect something that the failure prevents",
			text)
	}

	p, holds, text, err := s.playWithRules(section, fix.Rules, bound)
	switch {
	case err != nil:
		return fail("the steps cannot be replayed with the fix: %s", err)
	case len(p.Violations()) > 0:
		return fail("the replay with the fix violates an invariant: %s", p.Violations()[0])
	case !holds:
		return fail("the replay with the fix ends differently: %s", text)
	}
	return nil
}

// playWithRules plays the steps up to the end of a section with the given rules changed, and evaluates the expectations
// of the section's fix over the whole run. It ignores the steps' own expectations, which describe the failure. The
// results holds and text are those of [Player.evaluateCondition].
func (s *Scenario) playWithRules(
	section int, rules map[string]bool, bound func(*sim.Run) (goOn func() bool),
) (p *Player, holds bool, text string, err error) {
	changed := *s
	changed.Sections = s.Sections[:section+1]
	changed.Config, err = s.Config.WithRules(rules)
	if err != nil {
		return nil, false, "", err
	}

	p, err = changed.playSetup(nil, bound)
	if err != nil {
		return p, false, "", err
	}
	const startOfRun = 0
	holds, text, err = p.evaluateCondition(s.Sections[section].Fix.expect, p.run, selectNodes(p.run), startOfRun)
	return p, holds, text, err
}
