package lang

import (
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// maxRuns is the maximum number of runs in a scenario. Each takes one branch of a session.
const maxRuns = 10

// StartOver is the fresh position from which a section begins a new run.
type StartOver struct {
	Config sim.Config
	Steps  []Step // the setup, which precedes the start of the section and is not played in view

	at yaml.Position
}

// clusterSettings collects the settings of a run while its keys are parsed.
type clusterSettings struct {
	config    sim.Config // config has no overrides, because they depend on all other settings.
	overrides map[string]*sim.NodeSettings
}

// parseStartOver parses a section's key "startOver". It must run before the section's other keys
// are parsed, because it determines which nodes and clients they can name.
func (s *scenarioReader) parseStartOver(v yaml.Value) *StartOver {
	settings := *s.topLevel
	if f := v.FindField("nodes"); f != nil { // Other keys depend on this one.
		errorsBefore := len(s.errs)
		settings.config.Nodes = int(s.parseUint(f.Value, 1, raft.MaxNodes))
		if len(s.errs) > errorsBefore {
			settings.config.Nodes = raft.MaxNodes // Avoid follow-up errors by letting steps name any node.
		}
	}
	s.nodes = settings.config.Nodes

	var steps yaml.Value
	stepsKey := keySpec{"steps", deferParse(&steps, func(v yaml.Value) { s.parseSteps(v) })}
	s.parseMapping(v, "startOver", append(s.settingKeys(&settings), stepsKey)...)
	s.clientCount = settings.config.Clients.Count

	out := &StartOver{Config: settings.config, at: v.At}
	err := out.Config.SetOverrides(settings.overrides)
	if err == nil {
		err = out.Config.Validate()
	}
	if err != nil && len(s.errs) == 0 {
		s.addError(v.At, "%s", err)
	}

	if v.FindField("steps") != nil {
		out.Steps = s.parseSetupSteps(steps)
	}
	return out
}

// parseSetupSteps parses the steps of "startOver", which cannot include questions or tasks.
func (s *scenarioReader) parseSetupSteps(v yaml.Value) []Step {
	steps := s.parseSteps(s.requireList("steps", v))
	for _, step := range steps {
		if step.isExercise() {
			s.addError(step.position(),
				`the reader does not see the steps of "startOver": move this step to the section's own steps`)
		}
	}
	return steps
}

// validateRuns reports an error for each section that cannot start over.
func (s *scenarioReader) validateRuns(scenario *Scenario) {
	var titles []string
	for _, run := range scenario.Runs() {
		start := run.startOver()
		switch title := run.firstTitle(); {
		case start == nil:
			// The first run needs no "startOver".
		case run.firstSection == 0:
			s.addError(start.at,
				`the first section has no earlier run to leave: move the contents of "startOver" to the top level`)
		case len(titles) == maxRuns:
			s.addError(start.at, "a scenario can start over at most %d times: move this section to another scenario",
				maxRuns-1)
		case title != "" && slices.Contains(titles, title):
			s.addError(start.at,
				"an earlier run also begins with a section titled %q: change one title, because links identify a run by it",
				title)
		}
		titles = append(titles, run.firstTitle())
	}
}

// Runs returns one scenario for each run, in order. A scenario has one run, and another one for each
// section that starts over. The first result is the scenario as it was parsed.
//
// All results have the same sections and texts, but each has its own Config, and its methods play, verify
// and export only its own run.
func (s *Scenario) Runs() []*Scenario {
	if s.firstRun != nil {
		return s.firstRun.Runs()
	}

	runs := []*Scenario{s}
	for next := s.endSection(); next < len(s.Sections); {
		start := s.Sections[next].StartOver
		run := *s
		run.firstRun = s
		run.firstSection = next
		run.Config = start.Config
		run.timingAt = start.at
		runs = append(runs, &run)
		next = run.endSection()
	}
	return runs
}

// RunNumber returns the position of s in [Scenario.Runs], counting from 1.
func (s *Scenario) RunNumber() int {
	return 1 + slices.IndexFunc(s.Runs(), func(run *Scenario) bool { return run.firstSection == s.firstSection })
}

// IsLastRun reports whether no later section starts over. A challenge continues the last run.
func (s *Scenario) IsLastRun() bool { return s.endSection() == len(s.Sections) }

// RunOfSection returns the run that contains the section with the given index.
// If the index is out of range, it returns the first or the last run.
func (s *Scenario) RunOfSection(index int) *Scenario {
	runs := s.Runs()
	for _, run := range runs {
		if index < run.endSection() {
			return run
		}
	}
	return runs[len(runs)-1]
}

// FindRun returns the run of the scenario from which played derives. It compares the title of the first
// section that played has begun, and then the configuration. If neither matches, it returns the first run.
func (s *Scenario) FindRun(played *sim.Run) *Scenario {
	runs := s.Runs()
	if len(runs) == 1 {
		return runs[0]
	}

	actions := played.Actions()
	begin := slices.IndexFunc(actions, func(a sim.Action) bool { return a.Do == sim.BeginSection })
	if begin >= 0 {
		title := strings.TrimPrefix(actions[begin].Title, trace.ReplayedTitlePrefix)
		for _, run := range runs {
			if run.firstTitle() == title {
				return run
			}
		}
	}

	for _, run := range runs {
		if run.Config == played.Config() {
			return run
		}
	}
	return runs[0]
}

// OwnSections returns the sections that belong to the run of s.
func (s *Scenario) OwnSections() []Section { return s.Sections[s.firstSection:s.endSection()] }

// WithSections returns a copy of s that has only one run, which consists of sections.
func (s *Scenario) WithSections(sections []Section) *Scenario {
	out := *s
	out.Sections, out.firstRun, out.firstSection = sections, nil, 0
	return &out
}

// endSection returns the index after that of the run's last section.
func (s *Scenario) endSection() int {
	end := min(s.firstSection+1, len(s.Sections))
	for end < len(s.Sections) && s.Sections[end].StartOver == nil {
		end++
	}
	return end
}

// startOver returns the key "startOver" of the run's first section, or nil.
func (s *Scenario) startOver() *StartOver {
	if own := s.OwnSections(); len(own) > 0 {
		return own[0].StartOver
	}
	return nil
}

// firstTitle returns the title of the run's first titled section, or "" if it has none.
func (s *Scenario) firstTitle() string {
	if titled := s.titledSections(); len(titled) > 0 {
		return titled[0].Title
	}
	return ""
}

// InSetup reports whether the next step belongs to the setup of a section that starts over. It panics
// if the player is done.
func (p *Player) InSetup() bool {
	start := p.scenario.startOver()
	return start != nil && p.next < len(start.Steps)
}
