package lang

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

func formatListOrNone(list []string) string {
	if len(list) == 0 {
		return raft.None.String()
	}
	return strings.Join(list, "; ")
}

// parsePendingMessageCount parses the "pending" expectation, which gives the number of pending
// messages, in total or per node.
func (s *scenarioReader) parsePendingMessageCount(v yaml.Value, add addExpectationFunc) {
	addCount := func(v yaml.Value, where string, count func(*trace.State) int) {
		want := s.parseQuantity(v, 0, maxCount)
		describe := func(m *evalContext) string {
			return fmt.Sprintf("%d; %s", count(m.state), describePending(m.state))
		}
		add(v, fmt.Sprintf("pending messages%s: %s", where, want), predicate{
			holds:          func(m *evalContext) bool { return want.contains(uint64(count(m.state))) },
			describeActual: describe,
			reads:          invariant.PendingMessages,
		})
	}
	if v.Kind != yaml.Mapping {
		addCount(v, "", countAllPending)
		return
	}

	readNode := func(id raft.NodeID, v yaml.Value) {
		addCount(v, " at "+id.String(), func(state *trace.State) int { return countPendingAt(nodeState(state, id)) })
	}
	readClient := func(v yaml.Value) {
		addCount(v, " for the client", func(state *trace.State) int { return state.Client.Len() })
	}
	s.parseByNode(v, "pending", readNode, keySpec{raft.Client.String(), readClient})
}

func countPendingAt(n *trace.NodeState) int { return n.Inbox.Len() + n.Outbox.Len() }

func countAllPending(s *trace.State) int {
	count := s.Client.Len()
	for i := range s.Nodes {
		count += countPendingAt(&s.Nodes[i])
	}
	return count
}

// parseStopped parses the "stopped" expectation, which lists the nodes that have shut down because
// they left the cluster.
func (s *scenarioReader) parseStopped(v yaml.Value, add addExpectationFunc) {
	want := s.parseNodeSetOrNone(v)
	add(v, "stopped nodes: "+formatNodeSet(want), predicate{
		holds: func(m *evalContext) bool { return m.cluster.Stopped() == want },
		describeActual: func(m *evalContext) string {
			got := formatNodeSet(m.cluster.Stopped())
			for _, id := range (want &^ m.cluster.Stopped()).IDs() {
				if !nodeState(m.state, id).Up {
					return fmt.Sprintf("%s (%s has crashed, which is expected with roles: {%[2]s: down})", got, id)
				}
			}
			return got
		},
	})
}

// parseViolations parses the "violations" expectation.
func (s *scenarioReader) parseViolations(v yaml.Value, add addExpectationFunc) {
	want := s.parseInvariants(v)
	add(v, "invariants violated so far: "+formatInvariants(want), violationsInclude(want))
}

// parseInvariants parses a list of the names of invariants, or "none".
func (s *scenarioReader) parseInvariants(v yaml.Value) []invariant.Invariant {
	var out []invariant.Invariant
	if isKeyword(v, raft.None.String()) {
		return nil
	}
	s.forEachItem(v, func(item yaml.Value) {
		if !s.requireScalar(item, "the name of an invariant") || reportSchema(item, enumSchema(InvariantNames()...)) {
			return
		}
		i, err := invariant.ByName(item.Text)
		if err != nil {
			s.addError(item.At, "%s", err)
		}
		out = append(out, i)
	})
	return out
}

// violationsInclude returns the predicate that all invariants in want have been violated. Other
// violations are reported separately, at the end of the run. An empty want requires that there are
// no violations.
func violationsInclude(want []invariant.Invariant) predicate {
	violated := func(m *evalContext) (got []invariant.Invariant) {
		for _, v := range m.violations {
			got = append(got, v.Invariant)
		}
		return got
	}
	return predicate{
		readsViolations: true,
		invariants:      want,
		holds: func(m *evalContext) bool {
			got := violated(m)
			if len(want) == 0 {
				return len(got) == 0
			}
			for _, wanted := range want {
				if !slices.Contains(got, wanted) {
					return false
				}
			}
			return true
		},
		describeActual: func(m *evalContext) string { return formatInvariants(violated(m)) },
	}
}

func formatInvariants(list []invariant.Invariant) string {
	texts := make([]string, len(list))
	for i := range list {
		texts[i] = list[i].String()
	}
	return formatListOrNone(texts)
}

// InvariantNames returns the names that a "violations" expectation accepts.
func InvariantNames() []string {
	var names []string
	for _, i := range invariant.Invariants {
		names = append(names, i.String())
	}
	return names
}
