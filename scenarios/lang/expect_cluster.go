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
	addCount := func(v yaml.Value, at string, count func(*trace.State) int) {
		want := s.parseQuantity(v, 0, 1_000_000)
		add(v, fmt.Sprintf("pending messages%s: %s", at, want), predicate{
			holds:          func(m *evalContext) bool { return want.contains(uint64(count(m.state))) },
			describeActual: func(m *evalContext) string { return fmt.Sprintf("%d; %s", count(m.state), describePending(m.state)) },
			reads:          invariant.PendingMessages,
		})
	}
	if v.Kind != yaml.Mapping {
		addCount(v, "", func(s *trace.State) int {
			all := s.Client.Len()
			for i := range s.Nodes {
				all += s.Nodes[i].Inbox.Len() + s.Nodes[i].Outbox.Len()
			}
			return all
		})
		return
	}
	s.parseByNode(v, "pending", func(id raft.NodeID, v yaml.Value) {
		addCount(v, " at "+id.String(), func(s *trace.State) int { n := nodeState(s, id); return n.Inbox.Len() + n.Outbox.Len() })
	}, keySpec{raft.Client.String(), func(v yaml.Value) {
		addCount(v, " for the client", func(s *trace.State) int { return s.Client.Len() })
	}})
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
			for _, i := range want {
				if !slices.Contains(got, i) {
					return false
				}
			}
			return len(want) > 0 || len(got) == 0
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
