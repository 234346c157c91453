package lang

import (
	"bytes"
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// Encode writes a scenario file that plays actions from the configuration of s and so reproduces
// the same journal.
//
// The title, summary, description, takeaway and section texts come from s. Its titled sections are matched, in order,
// with the actions that begin a section. Default settings, expectations, questions, highlights and the
// challenge are omitted. If the run violates invariants, a final expect step lists them, so that
// the file verifies.
//
// Messages are identified by type, sender and receiver, and comments mark elections and commits.
// Consecutive waits are merged when that produces the same events, although the events then have
// different action and move numbers.
//
// Encode returns an error if an action fails or has no step form, or if the run exceeds the limits
// of a scenario.
func Encode(s *Scenario, actions []sim.Action) ([]byte, error) {
	run, err := sim.NewRun(s.Config)
	if err != nil {
		return nil, err
	}

	w := &scenarioEncoder{run: run, isLongRun: len(actions) > maxReadableActions}
	w.writeHeader(s)
	w.writeBody(s.titledSections(), actions)

	if w.err == nil && w.stepCount > MaxSteps {
		w.err = fmt.Errorf("the run needs %d steps (a scenario may have at most %d)", w.stepCount, MaxSteps)
	}
	if w.err == nil && w.b.Len() > MaxFileSize {
		w.err = fmt.Errorf("the run needs %d bytes (a scenario may have at most %d)", w.b.Len(), MaxFileSize)
	}
	return w.b.Bytes(), w.err
}

// sectionIndent is the indentation of a section's keys.
const sectionIndent = "    "

// writeBody writes the actions as top-level steps and sections, followed by the run's violations. The sections take
// their texts from sections, in order, for as long as those last.
func (w *scenarioEncoder) writeBody(sections []Section, actions []sim.Action) {
	steps, rest := cutAtSection(actions)
	if len(rest) == 0 {
		w.writeSteps("", steps)
		const hasStepsKey = true // writeSteps writes the key even for an empty list.
		w.writeViolations("", hasStepsKey)
		return
	}
	if len(steps) > 0 {
		w.writeSteps("", steps)
	}

	w.writeLine("sections:")
	for i := 0; len(rest) > 0; i++ {
		w.beginSection(rest[0])
		if i < len(sections) {
			w.writeSectionTexts(&sections[i])
		}
		steps, rest = cutAtSection(rest[1:])
		if len(steps) > 0 {
			w.writeSteps(sectionIndent, steps)
		}
	}
	w.writeViolations(sectionIndent, len(steps) > 0)
}

// cutAtSection splits actions before the first one that begins a section. If none does, rest is empty.
func cutAtSection(actions []sim.Action) (before, rest []sim.Action) {
	for i := range actions {
		if actions[i].Do == sim.BeginSection {
			return actions[:i], actions[i:]
		}
	}
	return actions, nil
}

// beginSection writes and applies a [sim.BeginSection] action.
func (w *scenarioEncoder) beginSection(a sim.Action) {
	w.writeLine("  - title: %s", yaml.QuoteIfNeeded(a.Title))
	if a.Unrecorded {
		w.writeLine("%stable: false", sectionIndent)
	}
	w.applyAction(a)
}

// writeSectionTexts writes the keys of a section that are only for the reader.
func (w *scenarioEncoder) writeSectionTexts(section *Section) {
	w.writeOptionalLine(sectionIndent, "stage", string(section.Stage))
	w.writeDisplay(sectionIndent, section.Display)
	w.writeText(sectionIndent, "text", section.Text)
	w.writeList(sectionIndent, "uses", section.Uses)
	w.writeList(sectionIndent, "tests", section.Tests)
}

// titledSections returns the run's sections from the first titled one on.
func (s *Scenario) titledSections() []Section {
	own := s.OwnSections()
	for i := range own {
		if own[i].Title != "" {
			return own[i:]
		}
	}
	return nil
}

// maxReadableActions is the number of actions above which Encode favors speed and size over
// readability.
const maxReadableActions = 2500

// scenarioEncoder writes a scenario file and replays its actions at the same time, so that it can describe
// messages and outcomes.
type scenarioEncoder struct {
	b         bytes.Buffer
	run       *sim.Run
	isLongRun bool  // true if the run has more than maxReadableActions actions
	stepCount int   // number of steps written
	err       error // the first error that occurred while encoding
}

func (w *scenarioEncoder) writeLine(format string, args ...any) {
	fmt.Fprintf(&w.b, format+"\n", args...)
}

// writeOptionalLine writes a key with a single-line value, unless the value is empty.
func (w *scenarioEncoder) writeOptionalLine(indent, key, value string) {
	if value != "" {
		w.writeLine("%s%s: %s", indent, key, yaml.QuoteIfNeeded(value))
	}
}

// writeHeader writes the top-level keys that precede the steps.
func (w *scenarioEncoder) writeHeader(s *Scenario) {
	title := cmp.Or(s.Title, DefaultTitle)
	w.writeLine("title: %s", yaml.QuoteIfNeeded(title))
	w.writeOptionalLine("", "summary", s.Summary)
	w.writeText("", "description", s.Description)
	if s.SkipIntro && s.Description != "" {
		w.writeLine("intro: false")
	}
	w.writeOptionalLine("", "takeaway", s.Takeaway)
	w.writeList("", "tags", s.Tags)
	w.writeDisplay("", s.Display)

	version, err := sim.VersionByName(s.BehaviorVersion)
	if err != nil {
		version = sim.LatestVersion()
	}
	if version.Version != sim.LatestVersion().Version {
		w.writeLine("behaviorVersion: %s", yaml.QuoteIfNeeded(version.Version))
	}

	w.writeLine("nodes: %d", s.Config.Nodes)
	if implementation := s.Config.Implementation; implementation != nil {
		w.writeLine("implementation: %s", yaml.QuoteIfNeeded(implementation.Name()))
	}
	w.writeRules(s.Config.Rules, s.Profile, version)
	w.writeSettings(s.Config, version.Defaults)
}

// writeRules writes the named profile, unless it is the version's default, and the rules and parameters that differ
// from it. An unknown name stands for the default.
func (w *scenarioEncoder) writeRules(rules raft.Rules, profileName string, version sim.BehaviorVersion) {
	defaultProfile := version.Profiles[0]
	profile, err := version.Profile(profileName)
	if err != nil {
		profile = defaultProfile
	}
	if profile.Name != defaultProfile.Name {
		w.writeLine("profile: %s", profile.Name)
	}

	var changes []string
	for _, rule := range raft.RuleList {
		if isOn := rule.IsEnabled(rules); isOn != rule.IsEnabled(profile.Rules) {
			changes = append(changes, fmt.Sprintf("%s: %t", rule.Name, isOn))
		}
	}
	for _, param := range raft.Params {
		if value := param.Get(rules); value != param.Get(profile.Rules) {
			changes = append(changes, fmt.Sprintf("%s: %d", param.Name, value))
		}
	}
	if len(changes) > 0 {
		w.writeLine("rules: {%s}", strings.Join(changes, ", "))
	}
}

func formatTimerMode(isRunning bool) string {
	if isRunning {
		return "running"
	}
	return "manual"
}

// writeSettings writes the simulator's settings in c that differ from defaults.
func (w *scenarioEncoder) writeSettings(c, defaults sim.Config) {
	if c.Timers != defaults.Timers {
		w.writeLine("timers: {mode: %s, electionTimeout: %d-%d, heartbeatInterval: %d}",
			formatTimerMode(c.Timers.Running), c.Timers.ElectionMin, c.Timers.ElectionMax, c.Timers.Heartbeat)
	}
	if c.Network != defaults.Network {
		w.writeLine("network: {%s}", strings.Join(formatNetwork(c.Network.Settings()), ", "))
	}
	w.writeOverrides(sim.SettingsOf(c).Overrides)
	if c.Clients != defaults.Clients {
		w.writeLine("clients: {count: %d, timeout: %d}", c.Clients.Count, c.Clients.Timeout)
	}
	if c.Disk != defaults.Disk {
		mode := "instant"
		if c.Disk.Buffered {
			mode = "buffered"
		}
		w.writeLine("disk: {mode: %s, latency: %d-%d}", mode, c.Disk.LatencyMin, c.Disk.LatencyMax)
	}
	if c.ManualSend {
		w.writeLine("sendMode: manual")
	}
	if c.Seed != defaults.Seed {
		w.writeLine("seed: %d", c.Seed)
	}
}

// writeOverrides writes the per-node overrides in node order.
func (w *scenarioEncoder) writeOverrides(each map[string]*sim.NodeSettings) {
	if len(each) > 0 {
		w.writeLine("overrides:")
	}
	for id := raft.NodeID(1); id <= raft.MaxNodes; id++ {
		if override := each[id.String()]; override != nil {
			w.writeLine("  %s: {%s}", id, strings.Join(formatOverride(override), ", "))
		}
	}
}

// formatNetwork returns the "key: value" pairs of the settings that n specifies.
func formatNetwork(n *sim.NetworkSettings) (keys []string) {
	if n.Latency != nil {
		keys = append(keys, fmt.Sprintf("latency: %d-%d", n.Latency[0], n.Latency[1]))
	}
	if n.LossPercent != nil {
		keys = append(keys, fmt.Sprintf("lossPercent: %g", *n.LossPercent))
	}
	if n.DuplicatePercent != nil {
		keys = append(keys, fmt.Sprintf("duplicatePercent: %g", *n.DuplicatePercent))
	}
	if n.Reorder != nil {
		keys = append(keys, fmt.Sprintf("reorder: %t", *n.Reorder))
	}
	return keys
}

// writeText writes a Markdown field, as a block scalar if possible. It writes nothing if text is
// blank.
func (w *scenarioEncoder) writeText(indent, name, text string) {
	if strings.TrimSpace(text) == "" {
		return
	}
	if !yaml.FitsBlockScalar(text) {
		w.writeLine("%s%s: %s", indent, name, strconv.Quote(text))
		return
	}
	w.writeLine("%s%s: |", indent, name)
	for _, l := range strings.Split(strings.TrimRight(text, "\n"), "\n") {
		if l == "" {
			w.writeLine("")
		} else {
			w.writeLine("%s  %s", indent, l)
		}
	}
}

func (w *scenarioEncoder) writeList(indent, name string, items []string) {
	if len(items) > 0 {
		w.writeLine("%s%s: %s", indent, name, formatFlowList(items))
	}
}

// writeDisplay also writes empty lists, because a section's empty list replaces the scenario's.
func (w *scenarioEncoder) writeDisplay(indent string, d Display) {
	if d.Hide != nil {
		w.writeLine("%shide: %s", indent, formatFlowList(d.Hide))
	}
	if d.Show != nil {
		w.writeLine("%sshow: %s", indent, formatFlowList(d.Show))
	}
}

func formatFlowList(items []string) string {
	parts := make([]string, len(items))
	for i, item := range items {
		parts[i] = yaml.QuoteIfNeeded(item)
	}
	return "[" + strings.Join(parts, ", ") + "]"
}

// writeSteps applies the actions to the encoder's run, and writes them as the value of a "steps" key.
func (w *scenarioEncoder) writeSteps(indent string, actions []sim.Action) {
	if len(actions) == 0 {
		w.writeLine("%ssteps: []", indent)
		return
	}
	w.writeLine("%ssteps:", indent)

	// Consecutive waits are buffered, so that they can be merged into one step.
	var waits []runSegment
	for _, a := range actions {
		if isMergeable(a) {
			waits = append(waits, w.applyAction(a))
			continue
		}
		w.writeWaits(indent, waits)
		waits = nil
		w.writeAction(indent, a)
	}
	w.writeWaits(indent, waits)
}

// writeWaits writes consecutive waits, which have already been applied, and merges them where it can.
func (w *scenarioEncoder) writeWaits(indent string, waits []runSegment) {
	for len(waits) > 0 {
		merged, count := mergePrefix(waits)
		text, err := formatStep(merged.stepAction(), nil)
		w.fail(err)
		w.writeStep(indent, text, merged.before, merged.after)
		waits = waits[count:]
	}
}

// writeAction applies a to the encoder's run and writes it as one step.
func (w *scenarioEncoder) writeAction(indent string, a sim.Action) {
	// Format the action first, while its messages are still pending.
	text, err := w.formatAction(a)
	w.fail(err)

	segment := w.applyAction(a)
	if a.Do == sim.RunPolicy { // The move count is known only after the policy has run.
		text, err = formatStep(segment.stepAction(), nil)
		w.fail(err)
	}
	w.writeStep(indent, text, segment.before, segment.after)
}

// writeViolations appends an expect step that lists the run's invariant violations, if there are
// any. The flag hasSteps says whether the last section already has a "steps" key.
func (w *scenarioEncoder) writeViolations(indent string, hasSteps bool) {
	var names []string
	for _, v := range invariant.CheckJournal(w.run.Journal()).Violations() {
		names = append(names, v.Invariant.String())
	}
	if len(names) == 0 {
		return
	}
	if !hasSteps {
		w.writeLine("%ssteps:", indent)
	}
	w.writeLine("%s  - expect: {violations: %s}", indent, formatFlowList(names))
	w.stepCount++
}

// formatAction formats action a as a YAML step, describing messages as they are in the run's
// current state. In long runs, messages are identified only by ID.
func (w *scenarioEncoder) formatAction(a sim.Action) (string, error) {
	if w.isLongRun {
		return formatStep(a, trace.NewState(0))
	}
	return formatStep(a, w.run.Journal().Last())
}

// fail records err unless an error has been recorded already.
func (w *scenarioEncoder) fail(err error) {
	if w.err == nil {
		w.err = err
	}
}

// applyAction applies action a to the encoder's run and returns a record of its effect.
func (w *scenarioEncoder) applyAction(a sim.Action) runSegment {
	j := w.run.Journal()
	from := j.Len()
	done := runSegment{action: a, before: summarizeProgress(j.Last())}
	if w.err == nil && from > MaxEvents {
		w.err = fmt.Errorf("the run continues after %d events (a scenario may have at most %d)", from, MaxEvents)
	}
	if w.err != nil {
		return done
	}

	if err := w.run.Apply(a); err != nil {
		w.err = fmt.Errorf("action %q failed: %w", a.Do, err)
		return done
	}
	done.after = summarizeProgress(j.Last())
	if a.Do == sim.RunPolicy {
		done.recordTimesAndMoves(j, from)
	}
	return done
}

// writeStep writes a step, with a trailing comment if the step elected a leader or advanced the
// commit index.
func (w *scenarioEncoder) writeStep(indent, text string, before, now progressSummary) {
	w.stepCount++
	var comments []string
	for id, term := range now.leaderTerms {
		if term > before.leaderTerms[id] {
			comments = append(comments, fmt.Sprintf("%s becomes leader of term %d", raft.NodeID(id), term))
		}
	}
	if now.committed > before.committed && !w.isLongRun {
		comments = append(comments, fmt.Sprintf("committed through index %d", now.committed))
	}
	if len(comments) > 0 {
		text += " # " + strings.Join(comments, ", ")
	}
	w.writeLine("%s  - %s", indent, text)
}

// progressSummary holds the current leaders and the highest commit index. The encoder compares
// summaries before and after a step to write comments such as "N-1 becomes leader of term 2".
type progressSummary struct {
	leaderTerms [raft.MaxNodes + 1]raft.Term // indexed by node ID; the node's term if it is a leader, and otherwise 0
	committed   raft.Index                   // highest commit index of any node
}

// summarizeProgress returns the leaders and the highest commit index in s.
func summarizeProgress(s *trace.State) (summary progressSummary) {
	for _, id := range currentLeaders(s).IDs() {
		summary.leaderTerms[id] = s.Nodes[id].CurrentTerm
	}
	for i := range s.Nodes {
		summary.committed = max(summary.committed, s.Nodes[i].CommitIndex)
	}
	return summary
}
