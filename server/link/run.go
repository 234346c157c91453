package link

import (
	"cmp"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/external"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
)

// Run is the content of a link. It has no events, because replaying the actions from the
// configuration reproduces them.
type Run struct {
	// BehaviorVersion is the version that created the run. It defines the profiles and defaults.
	BehaviorVersion string `json:"behaviorVersion"`
	// Config holds only the settings that differ from the profile and the defaults.
	Config sim.Settings `json:"config"`
	// Scenario is the name of the built-in scenario that describes the run, if any. See also [Run.LocalScenario].
	Scenario string `json:"scenario,omitempty"`
	// Source is the YAML of a custom scenario. A link has at most one of Scenario and Source.
	Source  string       `json:"source,omitempty"`
	Actions []sim.Action `json:"actions"`
	// Cursor is the event to show, or 0 for the state before the first event.
	Cursor int `json:"cursor"`
	// Digest summarizes the original events, so that a replay can detect a divergence.
	Digest *trace.Digest `json:"digest,omitempty"`
	// Recording holds the replies of nodes that ran another program, so that the run plays without
	// that program. It is empty for built-in implementations. See [external.Record].
	Recording string `json:"recording,omitempty"`

	Heading
	// View describes what the sender's page showed at the cursor, such as the open panel, in at most
	// [MaxView] bytes. Only the page interprets it. It is empty if no page created the link.
	View       string      `json:"view,omitempty"`
	Comparison *Comparison `json:"comparison,omitempty"` // Comparison is the branch to show beside the run, if any.

	// Private is true if Scenario names a private local scenario and Source is its text. The
	// server must then remove Source before it packs the run. See [lang.Scenario.Private].
	Private bool `json:"-"`
}

// FromRun returns the shareable form of run, which opens at the event numbered cursor. The caller
// sets Scenario or Source if the run has a scenario. If the nodes ran another program, the result
// holds their replies, without payloads, debug output, variables or the details of faults.
func FromRun(run *sim.Run, cursor int) Run { return FromRunYielding(run, cursor, func() {}) }

// FromRunYielding is like [FromRun], but calls yield after digesting each event so that other work
// can run.
func FromRunYielding(run *sim.Run, cursor int, yield func()) Run {
	d := run.Journal().Digest(0, run.Journal().Len(), yield)
	return Run{
		BehaviorVersion: sim.LatestVersion().Version,
		Config:          sim.MinimalSettings(run.Config()),
		Actions:         slices.Clone(run.Actions()),
		Cursor:          cursor,
		Digest:          &d,

		Recording: recordReplies(run),
	}
}

// recordReplies returns the value of [Run.Recording] for run.
func recordReplies(run *sim.Run) string {
	if run.Config().Implementation == nil {
		return ""
	}

	nodeCount := len(run.Journal().Last().Nodes) - 1 // Node IDs start at 1, so element 0 is not a node.
	nodes := make([]engine.Node, nodeCount)
	for i := range nodes {
		nodes[i] = run.Cluster().CloneNode(raft.NodeID(i + 1))
	}
	return external.Record(nodes)
}

// LoadScenario returns the scenario that describes the run. It returns nil if the run has none or
// names a built-in scenario that no longer exists, and an error if Source cannot be parsed.
func (r Run) LoadScenario() (*lang.Scenario, error) {
	if r.Source != "" {
		fileName := cmp.Or(r.Scenario, "scenario") + ".yaml"
		s, err := lang.ParseStored(r.BehaviorVersion, fileName, []byte(r.Source))
		if err == nil {
			s.Private = r.Private
		}
		return s, err
	}

	if !isLibraryName(r.Scenario) {
		return nil, nil
	}
	return lang.LoadWithVersion(r.BehaviorVersion, r.Scenario)
}

// HasCustomScenario reports whether the run carries the source of a scenario that is not in the
// catalog. Anyone can write such a source, so its text is untrusted.
func (r Run) HasCustomScenario() bool { return r.Source != "" && r.Scenario == "" }

// SetSource makes the run refer to s by name and include its source.
func (r *Run) SetSource(s *lang.Scenario) {
	r.Scenario, r.Source, r.Private = s.Name, s.Text, s.Private
}

// shadowPrefix precedes the name of a local scenario in [Run.Scenario] if the library has a
// scenario of the same name. No file name contains a slash.
const shadowPrefix = "./"

// SetLocalScenario makes the run refer to the local scenario with the given name, without including
// its source.
func (r *Run) SetLocalScenario(name string) {
	r.Scenario = name
	r.Source = ""
	if isLibraryName(name) {
		r.Scenario = shadowPrefix + name
	}
}

// LocalScenario returns the name of the local scenario that the run refers to without including its
// source, or "" if there is none. A link to a library scenario never refers to a local scenario of
// the same name.
func (r Run) LocalScenario() string {
	if r.Source != "" || isLibraryName(r.Scenario) {
		return ""
	}
	return strings.TrimPrefix(r.Scenario, shadowPrefix)
}

// isLibraryName reports whether name is the name of a library scenario.
func isLibraryName(name string) bool {
	_, err := scenarios.Source(name)
	return err == nil
}
