package lang

import (
	"fmt"
	"slices"
	"strconv"

	"raftplay/raft"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// maxDetailedLog is the longest log for which a generated expectation includes commands. For longer
// logs it lists only terms.
const maxDetailedLog = 8

// PlayThrough plays the run up to and including the given step of the given section, both
// 0-based. It returns an error if that step does not exist or if [Player.Step] fails.
func (p *Player) PlayThrough(section, step int) error {
	parts := p.scenario.Sections
	hasSection := section >= p.scenario.firstSection && section < p.scenario.endSection()
	if !hasSection || step < 0 || step >= len(parts[section].Steps) {
		return fmt.Errorf("there is no step %d in section %d", step, section)
	}

	// p.sections holds the section of each of p.steps, in ascending order. Count back from the section's end, because
	// its own steps follow its setup and the step that begins it.
	sectionEnd, _ := slices.BinarySearch(p.sections, section+1)
	firstOwnStep := sectionEnd - len(parts[section].Steps)
	target := firstOwnStep + step
	for p.next <= target {
		if err := p.stepIfAllowed(); err != nil {
			return err
		}
	}
	return nil
}

// CurrentExpectations returns the value of an expect step that asserts the player's current leaders,
// terms, logs, commit indexes and violations.
func (p *Player) CurrentExpectations() yaml.Value {
	state := p.run.Journal().Last()
	hasLongLog := func(n trace.NodeState) bool { return n.Log.LastIndex() > maxDetailedLog }
	withContent := !slices.ContainsFunc(state.Nodes[1:], hasLongLog)

	termOf := func(n *trace.NodeState) yaml.Value { return numberValue(uint64(n.CurrentTerm)) }
	logOf := func(n *trace.NodeState) yaml.Value { return logValue(&n.Log, withContent) }
	commitOf := func(n *trace.NodeState) yaml.Value { return numberValue(uint64(n.CommitIndex)) }
	expectations := yaml.NewMapping(
		yaml.NewField("leaders", leadersValue(state)),
		yaml.NewField("term", perNodeValue(state, termOf)),
		yaml.NewField("log", perNodeValue(state, logOf)),
		yaml.NewField("commit", perNodeValue(state, commitOf)))

	// An expectation about a value that some node does not report would fail.
	expectations.Fields = slices.DeleteFunc(expectations.Fields, func(f yaml.Field) bool {
		return slices.ContainsFunc(state.Nodes, func(n trace.NodeState) bool { return !n.Knows(expectedParts[f.Key]) })
	})

	violations := yaml.NewList()
	for _, v := range p.Violations() {
		violations.Items = append(violations.Items, yaml.NewScalar(v.Invariant.String()))
	}
	if len(violations.Items) > 0 {
		expectations.Fields = append(expectations.Fields, yaml.NewField("violations", violations))
	}
	return expectations
}

// leadersValue returns the shortest value of a "leaders" expectation that names the leaders in state.
func leadersValue(state *trace.State) yaml.Value {
	var leaders []yaml.Value
	for _, id := range currentLeaders(state).IDs() {
		leaders = append(leaders, yaml.NewScalar(id.String()))
	}

	switch len(leaders) {
	case 0:
		return yaml.NewScalar("none")
	case 1:
		return leaders[0]
	}
	return yaml.NewList(leaders...)
}

// logValue returns the value of a "log" expectation for log. Unless withContent is true, an entry is only its term.
func logValue(log *trace.Log, withContent bool) yaml.Value {
	var items []yaml.Value
	if log.SnapshotIndex > 0 {
		items = append(items, yaml.NewScalar(formatSnapshot(log)))
	}
	for _, entry := range log.Entries {
		if withContent {
			items = append(items, yaml.NewScalar(formatEntry(entry)))
		} else {
			items = append(items, numberValue(uint64(entry.Term)))
		}
	}
	return yaml.NewList(items...)
}

func numberValue(n uint64) yaml.Value { return yaml.NewScalar(strconv.FormatUint(n, 10)) }

// perNodeValue returns a mapping from each node to its value, or a single value if all nodes agree.
func perNodeValue(state *trace.State, valueOf func(*trace.NodeState) yaml.Value) yaml.Value {
	var fields []yaml.Field
	for id := raft.NodeID(1); int(id) < len(state.Nodes); id++ {
		fields = append(fields, yaml.NewField(id.String(), valueOf(&state.Nodes[id])))
	}

	first := fields[0].Value
	for _, f := range fields {
		if !f.Value.Equal(first) {
			return yaml.NewMapping(fields...)
		}
	}
	return first
}
