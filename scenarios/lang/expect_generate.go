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
	end, _ := slices.BinarySearch(p.sections, section+1)
	last := end - len(parts[section].Steps) + step
	for p.next <= last {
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
	leaderList := yaml.NewList()
	for _, id := range currentLeaders(state).IDs() {
		leaderList.Items = append(leaderList.Items, yaml.NewScalar(id.String()))
	}
	switch len(leaderList.Items) {
	case 0:
		leaderList = yaml.NewScalar("none")
	case 1:
		leaderList = leaderList.Items[0]
	}
	short := !slices.ContainsFunc(state.Nodes[1:], func(n trace.NodeState) bool { return n.Log.LastIndex() > maxDetailedLog })
	expectations := yaml.NewMapping(
		yaml.NewField("leaders", leaderList),
		yaml.NewField("term", perNodeValue(state, func(n *trace.NodeState) yaml.Value { return numberValue(uint64(n.CurrentTerm)) })),
		yaml.NewField("log", perNodeValue(state, func(n *trace.NodeState) yaml.Value {
			log := yaml.NewList()
			if n.Log.SnapshotIndex > 0 {
				log.Items = append(log.Items, yaml.NewScalar(formatSnapshot(&n.Log)))
			}
			for _, entry := range n.Log.Entries {
				if short {
					log.Items = append(log.Items, yaml.NewScalar(formatEntry(entry)))
				} else {
					log.Items = append(log.Items, numberValue(uint64(entry.Term)))
				}
			}
			return log
		})),
		yaml.NewField("commit", perNodeValue(state, func(n *trace.NodeState) yaml.Value { return numberValue(uint64(n.CommitIndex)) })))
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

func numberValue(n uint64) yaml.Value { return yaml.NewScalar(strconv.FormatUint(n, 10)) }

// perNodeValue returns a mapping from each node to its value, or a single value if all nodes agree.
func perNodeValue(state *trace.State, of func(*trace.NodeState) yaml.Value) yaml.Value {
	var each yaml.Value
	same := true
	for i := range state.Nodes[1:] {
		n := &state.Nodes[i+1]
		each.Fields = append(each.Fields, yaml.NewField(raft.NodeID(i+1).String(), of(n)))
		same = same && each.Fields[i].Value.Equal(each.Fields[0].Value)
	}
	if same {
		return each.Fields[0].Value
	}
	return yaml.NewMapping(each.Fields...)
}
