package lang

import (
	"cmp"
	"math"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang/yaml"
)

// Limits on a scenario. See also [MaxSize] and [MaxFileSize].
const (
	// MaxSteps is the maximum number of steps in a scenario. It also limits the actions of a run,
	// so that every run can be saved as a scenario.
	MaxSteps = 50_000
	// MaxMoves is the maximum number of moves, such as deliveries and timeouts, that a scheduling
	// policy may make in one scenario step.
	MaxMoves = 20_000
	// MaxEvents is the number of events after which a run accepts no more steps.
	MaxEvents = 200_000

	maxCount         = 1_000_000    // upper bound for terms, log indexes and counts
	maxTitleBytes    = sim.MaxTitle // maximum bytes in a title or other single-line value
	maxMarkdownBytes = 32 << 10
)

// Scenario is a parsed scenario file: a cluster configuration, the steps to play, the expected
// outcome, and text for the reader. If a section starts over, the scenario has several [Scenario.Runs].
type Scenario struct {
	File            string   // file name used in error messages
	Text            string   // the complete YAML source, without a byte order mark
	Name            string   // the file name without its directory and extension
	Title           string   // the scenario's title, on a single line
	Summary         string   // one line of plain text for the catalog
	Description     string   // introductory text in Markdown
	SkipIntro       bool     // the player starts with the first section instead of the description
	Takeaway        string   // one sentence in inline Markdown, shown after the last section
	Tags            []string // keywords for the catalog
	BehaviorVersion string   // version of the simulator's behavior, which determines the profiles and the defaults
	Profile         string   // name of the profile that the rules are based on
	Config          sim.Config
	Display         Display   // what the player draws, unless a section chooses otherwise
	Sections        []Section // the steps, grouped into sections; only the first section can be untitled

	Challenge *Challenge // an optional puzzle that starts after the scenario's last step, or nil
	Finding   *Finding   // the numbered steps of a finding of "raftplay check", or nil

	// Private is true if a server must not send Text or the challenge's solution to its clients. The
	// parser never sets it, because it depends on where the file comes from.
	Private bool

	texts      []readerText
	unusedKeys []ParseError
	timingAt   yaml.Position // the position for a warning about the initial timing

	firstRun     *Scenario // nil in the first run; see [Scenario.Runs]
	firstSection int       // index of the run's first section
}

// Section is a titled group of steps. The top-level steps of a file form a first section without a
// title.
type Section struct {
	Title string
	Text  string   // explanatory text in Markdown
	Stage Stage    // view that accompanies the text, or "" if the author did not choose one
	Uses  []string // Raft features that the section relies on
	Tests []string // Raft features that the section demonstrates
	Steps []Step
	Fix   *Fix // an optional change of rules that prevents the failure of the steps so far, or nil

	// StartOver is the position from which the section begins a new run, or nil if it continues the previous section.
	StartOver *StartOver

	Display    Display
	Highlights []Highlight

	OmitTable bool // the section has no trace table, and documents omit it
}

// Stage is the view of the run that the lesson player shows beside a section's text.
type Stage string

// These constants are the values of a section's "stage" key.
const (
	StageCluster Stage = "cluster" // the ring of nodes and their logs
	StageDiagram Stage = "diagram" // the sequence diagram
)

// scenarioReader converts the YAML tree of a scenario file into a [Scenario].
type scenarioReader struct {
	*yamlReader
	defaultVersion string // behavior version to use if the file names none
	nodes          int    // number of nodes in the cluster at the step being parsed
	steps          int    // number of steps parsed so far
	puzzles        int    // number of questions about log puzzles parsed so far
	puzzleWork     int    // work that the solver has done for those questions; see maxPuzzleWork

	clientCount int
	topLevel    *clusterSettings // the defaults of a section that starts over; a pointer, because steps copy the reader

	expectations  int           // number of expectations parsed so far that steps does not include
	resolveNode   nodeResolver  // resolves node selectors; nil where they are not allowed
	variables     variableScope // the node variables of the condition being parsed
	scopeCount    int           // the number of variable scopes so far
	inNodeOutcome bool          // true while parsing the outcome of a question whose answer is a node
}

// Parse parses a scenario of at most [MaxSize] bytes. The name is used in error messages and for
// [Scenario.Name]. A scenario without "behaviorVersion" uses the latest version. If the scenario is
// invalid, the error is an [ErrorList].
func Parse(name string, src []byte) (*Scenario, error) {
	return parseSource(name, src, parseOptions{maxSize: MaxSize})
}

// ParseFile is like [Parse] for a trusted local file, which may have up to [MaxFileSize] bytes.
func ParseFile(name string, src []byte) (*Scenario, error) {
	return parseSource(name, src, parseOptions{maxSize: MaxFileSize})
}

// ParseStored is like [ParseFile] for the source in a link or a stored session. A scenario without
// "behaviorVersion" uses the given version, which is the one that the run was recorded with.
func ParseStored(version, name string, src []byte) (*Scenario, error) {
	return parseSource(name, src, parseOptions{maxSize: MaxFileSize, version: version})
}

type parseOptions struct {
	maxSize int    // size limit in bytes
	version string // default behavior version, or "" for the latest
}

// parseSource parses the scenario in the file with the given name. If it is invalid, the error is a sorted [ErrorList].
func parseSource(name string, src []byte, o parseOptions) (*Scenario, error) {
	if len(src) <= o.maxSize { // The caller may have truncated a larger file, so it must not shrink to a valid size.
		src = yaml.DecodeText(src)
	}

	s := scenarioReader{yamlReader: &yamlReader{file: name, maxSize: o.maxSize}, defaultVersion: o.version}
	parsed := s.parseScenario(s.parseYAML(src).Root)
	if len(s.errs) > 0 {
		slices.SortStableFunc(s.errs, func(a, b ParseError) int {
			return cmp.Or(a.Line-b.Line, a.Column-b.Column)
		})
		return nil, s.errs
	}

	parsed.File = name
	parsed.Name = baseName(name)
	parsed.Text = string(src)
	parsed.texts = s.texts
	parsed.unusedKeys = s.unusedKeys
	return parsed, nil
}

// parseScenario parses the top-level mapping of a file. The result is incomplete if the reader has errors.
func (s *scenarioReader) parseScenario(v yaml.Value) *Scenario {
	version := s.parseBehaviorVersion(v)
	s.topLevel = &clusterSettings{config: version.Defaults}
	out := &Scenario{BehaviorVersion: version.Version, Profile: version.Profiles[0].Name}
	if len(s.errs) > 0 {
		return out
	}

	// The keys may come in any order, but the settings depend on the nodes and the profile, and
	// the steps on the settings.
	s.parseNodesAndProfile(v, version, out)
	var steps, sections, challenge yaml.Value
	deferredKeys := []keySpec{
		{"steps", deferParse(&steps, func(v yaml.Value) { s.parseSteps(v) })},
		{"sections", deferParse(&sections, func(v yaml.Value) { s.parseSections(v, out) })},
		{"challenge", deferParse(&challenge, func(v yaml.Value) { s.parseChallenge(v) })},
	}
	keys := slices.Concat(s.headerKeys(version, out), s.settingKeys(s.topLevel), deferredKeys)
	s.parseMapping(v, "a scenario", keys...)
	s.finishHeader(v, out)

	if steps.Kind != yaml.Empty {
		out.Sections = append(out.Sections, Section{Steps: s.parseSteps(steps)})
	}
	if sections.Kind != yaml.Empty {
		s.parseSections(sections, out)
	}
	if steps.Kind == yaml.Empty && sections.Kind == yaml.Empty && len(s.errs) == 0 {
		s.reportMissingSteps(v)
	}
	if v.FindField("challenge") != nil {
		out.Challenge = s.parseChallenge(challenge)
		out.Challenge.FollowsLesson = out.teachesBeforeChallenge()
	}

	s.validateScenario(v, out)
	return out
}

// parseNodesAndProfile parses the keys "nodes" and "profile" of the scenario v into the top-level settings and out.
func (s *scenarioReader) parseNodesAndProfile(v yaml.Value, version sim.BehaviorVersion, out *Scenario) {
	config := &s.topLevel.config
	for _, f := range v.Fields {
		switch f.Key {
		case "nodes":
			config.Nodes = int(s.parseUint(f.Value, 1, raft.MaxNodes))
			if len(s.errs) > 0 {
				config.Nodes = raft.MaxNodes // Avoid follow-up errors by letting steps name any node.
			}
		case "profile":
			out.Profile = s.parseKeyword(f.Value, profileNames(version)...)
		}
	}

	s.nodes = config.Nodes
	if profile, err := version.Profile(out.Profile); err == nil {
		config.Rules = profile.Rules
	}
}

// headerKeys returns the top-level keys that hold no steps and that "startOver" does not accept.
func (s *scenarioReader) headerKeys(version sim.BehaviorVersion, out *Scenario) []keySpec {
	hide, show := s.displayKeys(&out.Display)
	return []keySpec{
		{"title", func(v yaml.Value) { out.Title = s.parseLine(s.recordText(v, plainText)) }},
		{"summary", func(v yaml.Value) { out.Summary = s.parseLine(s.recordText(v, plainText)) }},
		{"description", func(v yaml.Value) { out.Description = s.parseMarkdown(v) }},
		{"intro", func(v yaml.Value) { out.SkipIntro = !s.parseBool(v) }},
		{"takeaway", func(v yaml.Value) { out.Takeaway = s.parseLine(s.recordText(v, inlineMarkdown)) }},
		{"tags", func(v yaml.Value) { out.Tags = s.parseLines(v) }},
		{"finding", func(v yaml.Value) { out.Finding = s.parseFinding(v) }},
		hide, show,
		{"behaviorVersion", parseForSchemaOnly(func(v yaml.Value) { reportSchema(v, enumSchema(versionNames()...)) })},
		{"profile", parseForSchemaOnly(func(v yaml.Value) { s.parseKeyword(v, profileNames(version)...) })},
		{"implementation", func(v yaml.Value) { s.parseImplementation(v, &s.topLevel.config) }},
	}
}

// finishHeader stores the parsed settings of the scenario v in out, and checks that the scenario has a title.
func (s *scenarioReader) finishHeader(v yaml.Value, out *Scenario) {
	out.Config = s.topLevel.config
	s.clientCount = out.Config.Clients.Count
	if err := out.Config.SetOverrides(s.topLevel.overrides); err != nil && len(s.errs) == 0 {
		s.addError(v.At, "%s", err)
	}

	// A warning about the initial timing points at a setting that affects timing, if the file has one.
	out.timingAt = v.At
	setting := cmp.Or(v.FindField("timers"), v.FindField("network"), v.FindField("overrides"), v.FindField("disk"))
	if setting != nil {
		out.timingAt = setting.Value.At
	}

	markRequired(v, "title")
	if v.Kind == yaml.Mapping && out.Title == "" {
		s.addError(v.At, `the scenario has no title: add "title"`)
	}
}

// validateScenario makes the checks that need the whole scenario, which was parsed from v.
func (s *scenarioReader) validateScenario(v yaml.Value, scenario *Scenario) {
	s.validateTasks(scenario)
	s.validateFixes(scenario)
	s.validateRuns(scenario)
	s.warnAboutUnusedKeys(v, scenario)

	if s.steps > MaxSteps {
		s.addError(v.At, "the scenario has %d steps (maximum %d)", s.steps, MaxSteps)
	}
	if err := scenario.Config.Validate(); err != nil && len(s.errs) == 0 {
		s.addError(v.At, "%s", err)
	}
}

// settingKeys returns the keys that both the top level and "startOver" accept, which store their values in settings.
// The caller must parse "nodes" first, because other keys depend on it.
func (s *scenarioReader) settingKeys(settings *clusterSettings) []keySpec {
	c := &settings.config
	return []keySpec{
		{"nodes", parseForSchemaOnly(func(v yaml.Value) { s.parseUint(v, 1, raft.MaxNodes) })},
		{"rules", func(v yaml.Value) { s.parseRules(v, &c.Rules) }},
		{"timers", func(v yaml.Value) { s.parseTimerSettings(v, &c.Timers) }},
		{"network", func(v yaml.Value) { s.parseNetwork(v, &c.Network) }},
		{"overrides", func(v yaml.Value) { s.parseOverrides(v, &settings.overrides) }},
		{"clients", func(v yaml.Value) { s.parseClients(v, &c.Clients) }},
		{"disk", func(v yaml.Value) { s.parseDisk(v, &c.Disk) }},
		{"sendMode", func(v yaml.Value) { c.ManualSend = s.parseKeyword(v, "immediate", "manual") == "manual" }},
		{"seed", func(v yaml.Value) { c.Seed = s.parseUint(v, 0, math.MaxUint64) }},
	}
}

// reportMissingSteps adds an error for the scenario v, whose "steps" and "sections" are empty or absent.
func (s *scenarioReader) reportMissingSteps(v yaml.Value) {
	for _, f := range v.Fields {
		if f.Key == "steps" || f.Key == "sections" {
			s.requireList(f.Key, f.Value)
		}
	}
	if len(s.errs) == 0 {
		s.addError(v.At, "the scenario has no steps: add \"steps\" or \"sections\"")
	}
}

// parseSections appends the sections in the list v to out.
func (s *scenarioReader) parseSections(v yaml.Value, out *Scenario) {
	s.forEachItem(v, func(item yaml.Value) { out.Sections = append(out.Sections, s.parseSection(item)) })
}

func (s *scenarioReader) parseStage(v yaml.Value) Stage {
	return Stage(s.parseKeyword(v, string(StageCluster), string(StageDiagram)))
}

// parseSection parses one item of "sections".
func (s *scenarioReader) parseSection(v yaml.Value) Section {
	// Parse "startOver" first, because it determines which nodes and clients the other keys can name.
	var out Section
	if f := v.FindField("startOver"); f != nil {
		out.StartOver = s.parseStartOver(f.Value)
	}

	var highlights, fix yaml.Value
	hide, show := s.displayKeys(&out.Display)
	s.parseMapping(v, "a section",
		keySpec{"title", func(v yaml.Value) { out.Title = s.parseLine(s.recordText(v, plainText)) }},
		keySpec{"text", func(v yaml.Value) { out.Text = s.parseMarkdown(v) }},
		keySpec{"stage", func(v yaml.Value) { out.Stage = s.parseStage(v) }},
		hide, show,
		keySpec{"highlight", deferParse(&highlights, func(v yaml.Value) { s.parseHighlights(v) })},
		keySpec{"uses", func(v yaml.Value) { out.Uses = s.parseLines(v) }},
		keySpec{"tests", func(v yaml.Value) { out.Tests = s.parseLines(v) }},
		keySpec{"table", func(v yaml.Value) { out.OmitTable = !s.parseBool(v) }},
		keySpec{"startOver", parseForSchemaOnly(func(v yaml.Value) { s.parseStartOver(v) })},
		keySpec{"steps", func(v yaml.Value) { out.Steps = s.parseSteps(s.requireList("steps", v)) }},
		keySpec{"fix", deferParse(&fix, func(v yaml.Value) { s.parseFix(v) })},
	)

	// Parse these keys last, because they can name nodes that the steps add.
	if v.FindField("fix") != nil {
		out.Fix = s.parseFix(fix)
	}
	if v.FindField("highlight") != nil {
		out.Highlights = s.parseHighlights(highlights)
	}

	s.warnIfUnused(v, "show", len(out.Display.Show) > 0 && out.Stage == StageDiagram,
		`adds to the logs, which the diagram does not show: remove the key or "stage: diagram"`)
	markRequired(v, "title")
	if v.Kind == yaml.Mapping && out.Title == "" {
		s.addError(v.At, "the section has no title: add \"title\"")
	}
	return out
}

// parseImplementation parses the name of a Raft implementation. The name can select only an
// implementation that this process has registered, so a scenario cannot start a program.
func (s *scenarioReader) parseImplementation(v yaml.Value, c *sim.Config) {
	builtIn := enumSchema("raftplay", "etcd", "etcd-prevote")
	if !s.requireScalar(v, "the name of an implementation") || reportSchema(v, builtIn) {
		return
	}
	if err := c.SetImplementation(v.Text); err != nil {
		s.addError(v.At, "%s", err)
	}
}

// parseRules parses the rules and parameters that override the profile.
func (s *scenarioReader) parseRules(v yaml.Value, rules *raft.Rules) {
	var keys []keySpec
	for _, rule := range raft.RuleList {
		read := func(v yaml.Value) { rule.Set(rules, s.parseBool(v)) }
		keys = append(keys, keySpec{rule.Name, s.rejectPerNodeValues(read)})
	}
	for _, param := range raft.Params {
		read := func(v yaml.Value) { param.Set(rules, int(s.parseUint(v, uint64(param.Min), uint64(param.Max)))) }
		keys = append(keys, keySpec{param.Name, read})
	}
	s.parseMapping(v, "rules", keys...)
}

const maxDurationMs = 60_000

// parseTimerSettings parses the cluster-wide "timers" setting into t.
func (s *scenarioReader) parseTimerSettings(v yaml.Value, t *sim.Timers) {
	readElection := func(v yaml.Value) { t.ElectionMin, t.ElectionMax = s.parseRange(v, 1) }
	readHeartbeat := func(v yaml.Value) { t.Heartbeat = s.parseInterval(v) }
	s.parseMapping(v, "timers",
		keySpec{"mode", func(v yaml.Value) { t.Running = s.parseKeyword(v, "manual", "running") == "running" }},
		keySpec{"electionTimeout", s.rejectPerNodeValues(readElection)},
		keySpec{"heartbeatInterval", s.rejectPerNodeValues(readHeartbeat)},
	)
}

// parseDisk parses the "disk" setting, which is either a mode or a mapping with mode and latency.
func (s *scenarioReader) parseDisk(v yaml.Value, d *sim.Disk) {
	mode := func(v yaml.Value) { d.Buffered = s.parseKeyword(v, "instant", "buffered") == "buffered" }
	if v.Kind == yaml.Scalar {
		mode(v)
		return
	}
	s.parseMapping(v, "disk", keySpec{"mode", mode},
		keySpec{"latency", func(v yaml.Value) { d.LatencyMin, d.LatencyMax = s.parseRange(v, 0) }})
}

// networkKeys returns the keys of the "network" setting and step, which store their values in n.
func (s *scenarioReader) networkKeys(n *sim.NetworkSettings) []keySpec {
	percent := func(v yaml.Value) *sim.Percent { return new(sim.PercentOf(int(s.parseDecimal(v, percentScale)))) }
	return []keySpec{
		{"latency", func(v yaml.Value) { n.Latency = s.parseRangePair(v, 0) }},
		{"lossPercent", func(v yaml.Value) { n.LossPercent = percent(v) }},
		{"duplicatePercent", func(v yaml.Value) { n.DuplicatePercent = percent(v) }},
		{"reorder", func(v yaml.Value) { n.Reorder = new(s.parseBool(v)) }},
	}
}

func (s *scenarioReader) parseNetwork(v yaml.Value, n *sim.Network) {
	var settings sim.NetworkSettings
	s.parseMapping(v, "network", s.networkKeys(&settings)...)
	*n = n.With(&settings)
}

// parseBehaviorVersion returns the behavior version that the scenario v names, or the reader's
// default.
func (s *scenarioReader) parseBehaviorVersion(v yaml.Value) sim.BehaviorVersion {
	version, err := sim.VersionByName(s.defaultVersion)
	if err != nil { // an unknown default falls back to the latest version
		version = sim.LatestVersion()
	}
	for _, f := range v.Fields {
		if f.Key != "behaviorVersion" || !s.requireScalar(f.Value, "a behavior version") {
			continue
		}
		if pinned, err := sim.VersionByName(f.Value.Text); err != nil {
			s.addError(f.Value.At, "%s", err)
		} else {
			version = pinned
		}
	}
	return version
}

func versionNames() []string {
	out := make([]string, len(sim.BehaviorVersions))
	for i, e := range sim.BehaviorVersions {
		out[i] = e.Version
	}
	return out
}

func profileNames(version sim.BehaviorVersion) []string {
	out := make([]string, len(version.Profiles))
	for i, p := range version.Profiles {
		out[i] = p.Name
	}
	return out
}

// Steps returns the run's steps in playing order, with the section index of each. The start of a titled
// section is included as a step, and follows the setup of a section that starts over.
func (s *Scenario) Steps() (steps []Step, section []int) {
	add := func(sectionIndex int, more ...Step) {
		steps = append(steps, more...)
		for range more {
			section = append(section, sectionIndex)
		}
	}

	for offset, part := range s.OwnSections() {
		index := s.firstSection + offset
		if part.StartOver != nil { // Only a run's first section can start over.
			steps = append(steps, part.StartOver.Steps...)
			section = slices.Repeat([]int{index}, len(steps))
		}
		if part.Title != "" {
			begin := sim.Action{Do: sim.BeginSection, Title: part.Title, Unrecorded: part.OmitTable}
			add(index, Step{Text: "section: " + yaml.QuoteIfNeeded(part.Title), action: begin})
		}
		add(index, part.Steps...)
	}
	return steps, section
}

// stepsOfAllRuns returns the [Scenario.Steps] of every run.
func (s *Scenario) stepsOfAllRuns() []Step {
	runs := s.Runs()
	all, _ := runs[0].Steps()
	for _, run := range runs[1:] {
		steps, _ := run.Steps()
		all = append(all, steps...)
	}
	return all
}

// Actions returns every action in all runs of the scenario, so that a server can check them against its limits.
// It extends [Scenario.ActionsWithoutMistakes] with the steps of the tasks' mistakes.
func (s *Scenario) Actions() []sim.Action {
	actions := s.ActionsWithoutMistakes()
	for _, step := range s.stepsOfAllRuns() {
		if step.Task == nil {
			continue
		}
		for _, mistake := range step.Task.Mistakes {
			actions = append(actions, listStepActions(mistake.Steps)...)
		}
	}
	return actions
}

// ActionsWithoutMistakes returns the action of each step, followed by those of the challenge's solution and wrong
// solution. Selectors are not resolved and a repeated step occurs only once, so the actions cannot be played.
func (s *Scenario) ActionsWithoutMistakes() []sim.Action {
	steps := s.stepsOfAllRuns()
	if s.Challenge != nil {
		steps = slices.Concat(steps, s.Challenge.Solution, s.Challenge.WrongSolution)
	}
	return listStepActions(steps)
}

// listStepActions returns the actions of the given steps and of the steps within them.
func listStepActions(steps []Step) []sim.Action {
	actions := make([]sim.Action, 0, len(steps))
	for step := range AllSteps(steps) {
		for _, part := range step.split() {
			actions = append(actions, part.action)
		}
	}
	return actions
}
