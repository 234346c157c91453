package scenarios

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// Expectation is a single assertion of an expect step or a goal condition.
type Expectation struct {
	Line, Column int    // position in the file
	Text         string // readable form, such as "N-3 is leader"

	predicate
	when         quantifier
	wholeSection bool // if true, check the events since the start of the section, and not only those of the last step
}

// predicate is the executable part of an expectation. It tests either a cluster state, with the
// holds function, or an event, with the happens function.
type predicate struct {
	holds          func(*evalContext) bool
	happens        func(*evalContext, *trace.Event) bool // set for event predicates, in which case holds is nil
	describeActual func(*evalContext) string             // describes the actual state for a failure message
	negated        bool                                  // if true, the expectation is met only if the event does not happen

	usesResponses bool // true if the predicate depends on past client responses, and not only on the current state
	// modelCheckError explains why the model checker cannot evaluate this predicate. It is empty if
	// the model checker can.
	modelCheckError string

	invariants []check.Invariant // invariants that are expected to be violated

	requires check.Requirements // facts that are true whenever the predicate holds; see withRequirements
}

// Result is the outcome of evaluating an [Expectation].
type Result struct {
	Expectation
	Event int // event after which the expectation was evaluated or first failed
	Held  bool
	Got   string // describes the actual state if Held is false
}

// evalContext is the state and history against which predicates are evaluated.
type evalContext struct {
	state      *trace.State
	journal    *trace.Journal
	since      int // expectations over time examine only the events after this event number
	violations []check.Violation
	cluster    *sim.Cluster // the cluster at the end of the run
	responses  *responseLog // client responses in the current section, computed on first use
}

// parseExpect parses the value of an expect step, or of a condition with the same keys. The what
// argument names the value in error messages.
func (s *scenarioReader) parseExpect(v yamlValue, what string) []Expectation {
	var out []Expectation
	add := func(v yamlValue, text string, c predicate) {
		e := Expectation{Line: v.at.line, Column: v.at.column, Text: text, predicate: c}
		if c.happens != nil {
			e.when = once
		}
		out = append(out, e)
	}
	keys := append(s.stateKeys(add), s.eventKeys(add)...)
	keys = append(keys,
		keySpec{"responses", func(v yamlValue) { s.parseResponses(v, add) }},
		keySpec{"violations", func(v yamlValue) { s.parseViolations(v, add) }},
		keySpec{"stopped", func(v yamlValue) { s.parseStopped(v, add) }},
		keySpec{"rejected", func(v yamlValue) { s.parseRejected(v, add) }},
	)
	section := false
	s.parseMapping(v, what, append(keys, s.temporalKeys(&out, &section)...)...)
	looksBack := false
	for i := range out {
		out[i].wholeSection = section
		looksBack = looksBack || out[i].when != now
	}
	if f := v.findField("during"); f != nil && !looksBack && len(s.errs) == 0 {
		s.addError(f.at, "\"during\" has no effect here: it applies only to always, never, elected, notes, deviations and restarted timers")
	}
	if len(out) == 0 && len(s.errs) == 0 {
		s.addError(v.at, "%s is empty: add an expectation, such as {leaders: N-1}", what)
	}
	s.expectations += len(out)
	return out
}

// stateKeys returns the expectation keys that test a single state.
func (s *scenarioReader) stateKeys(add addExpectationFunc) []keySpec {
	// perNode defines an expectation key that takes either one value for all nodes or a mapping
	// from node to value.
	perNode := func(name string, parse func(yamlValue) nodePredicate) keySpec {
		read := func(v yamlValue) nodePredicate { return parse(v).requiring(expectedParts[name]) }
		return keySpec{name, func(v yamlValue) {
			ofAll := func(v yamlValue) {
				a := read(v)
				withRequirements(add, name, raft.None)(v, "every node "+a.text, a.forAllNodes())
			}
			if v.kind != mappingKind {
				ofAll(v)
				return
			}
			s.parseByNode(v, name, func(id raft.NodeID, v yamlValue) {
				a := read(v)
				withRequirements(add, name, id)(v, id.String()+" "+a.text, a.forNode(id))
			}, keySpec{"all", ofAll})
		}}
	}
	index := func(name, label string, get func(*trace.NodeState) uint64) keySpec {
		return perNode(name, func(v yamlValue) nodePredicate {
			want := s.parseQuantity(v, 0, 1_000_000)
			return nodePredicate{fmt.Sprintf("has %s %s", label, want),
				func(n *trace.NodeState) bool { return want.contains(get(n)) },
				func(n *trace.NodeState) string { return strconv.FormatUint(get(n), 10) }}
		})
	}
	return []keySpec{
		{"leaders", func(v yamlValue) { s.parseLeaders(v, add) }},
		perNode("roles", s.parseRole),
		index("term", "currentTerm", func(n *trace.NodeState) uint64 { return uint64(n.CurrentTerm) }),
		perNode("vote", func(v yamlValue) nodePredicate {
			want := s.parseNodeOrNone(v)
			return nodePredicate{"has votedFor " + want.String(), func(n *trace.NodeState) bool { return n.VotedFor == want },
				func(n *trace.NodeState) string { return n.VotedFor.String() }}
		}),
		perNode("leaderId", func(v yamlValue) nodePredicate {
			want := s.parseNodeOrNone(v)
			text := "recognizes " + want.String() + " as leader"
			if want == raft.None {
				text = "knows of no leader"
			}
			return nodePredicate{text, func(n *trace.NodeState) bool { return n.Leader == want },
				func(n *trace.NodeState) string { return n.Leader.String() }}
		}),
		index("commit", "commitIndex", func(n *trace.NodeState) uint64 { return uint64(n.CommitIndex) }),
		index("applied", "lastApplied", func(n *trace.NodeState) uint64 { return uint64(n.LastApplied) }),
		perNode("log", s.parseLog),
		perNode("members", s.parseMembers),
		perNode("learners", s.parseLearners),
		index("pendingWrites", "unsynced writes:", func(n *trace.NodeState) uint64 { return uint64(n.Disk.Writes) }),
		s.progressKey("nextIndex", add, func(p raft.Progress) raft.Index { return p.NextIndex }),
		s.progressKey("matchIndex", add, func(p raft.Progress) raft.Index { return p.MatchIndex }),
		{"stateMachine", func(v yamlValue) { s.parseStateMachine(v, add) }},
		{"pending", func(v yamlValue) { s.parsePendingMessageCount(v, add) }},
		{"electionTimer", func(v yamlValue) { s.parseTimers(v, electionTimer, add) }},
		{"heartbeatTimer", func(v yamlValue) { s.parseTimers(v, heartbeatTimer, add) }},
	}
}

// addExpectationFunc receives a parsed expectation: its YAML value, its readable text and its
// predicate.
type addExpectationFunc func(v yamlValue, text string, c predicate)

// nodePredicate is an expectation about the state of one node.
type nodePredicate struct {
	text           string // readable form without a subject, such as "has commitIndex 2"
	holds          func(*trace.NodeState) bool
	describeActual func(*trace.NodeState) string
}

// expectedParts maps each per-node expectation to the part of the state that another implementation
// may leave unreported.
var expectedParts = map[string]raft.StateParts{
	"roles": raft.RolePart, "term": raft.TermPart, "vote": raft.VotePart, "leaderId": raft.LeaderPart, "commit": raft.CommitPart,
	"log": raft.LogPart, "members": raft.ConfigurationPart, "learners": raft.ConfigurationPart,
}

// requiring returns a predicate that also requires the node to have reported the given parts of its
// state, so that no expectation is met by an unknown or inferred value.
func (a nodePredicate) requiring(parts raft.StateParts) nodePredicate {
	return nodePredicate{a.text,
		func(n *trace.NodeState) bool { return n.Knows(parts) && a.holds(n) },
		func(n *trace.NodeState) string {
			if !n.Knows(parts) {
				return "not reported by the implementation"
			}
			return a.describeActual(n)
		}}
}

// forNode returns a cluster predicate that holds if the node with the given ID meets this
// expectation.
func (a nodePredicate) forNode(id raft.NodeID) predicate {
	return predicate{
		holds:          func(m *evalContext) bool { return a.holds(nodeState(m.state, id)) },
		describeActual: func(m *evalContext) string { return id.String() + ": " + a.describeActual(nodeState(m.state, id)) },
	}
}

// nodeState returns the state of node id. A node that has not joined yet is reported as down and
// empty.
func nodeState(s *trace.State, id raft.NodeID) *trace.NodeState {
	if int(id) < len(s.Nodes) {
		return &s.Nodes[id]
	}
	return &trace.NodeState{}
}

// forAllNodes returns a cluster predicate that holds if every node meets this expectation.
func (a nodePredicate) forAllNodes() predicate {
	// counterexample returns the first node that does not meet the expectation, or nil.
	counterexample := func(m *evalContext) *trace.NodeState {
		for i := range m.state.Nodes[1:] {
			if n := &m.state.Nodes[i+1]; !a.holds(n) {
				return n
			}
		}
		return nil
	}
	return predicate{
		holds: func(m *evalContext) bool { return counterexample(m) == nil },
		describeActual: func(m *evalContext) string {
			if n := counterexample(m); n != nil {
				return n.ID.String() + ": " + a.describeActual(n)
			}
			return "true for every node"
		},
	}
}

// parseLeaders parses the "leaders" expectation, which is either a set of nodes or a number of
// leaders.
func (s *scenarioReader) parseLeaders(v yamlValue, add addExpectationFunc) {
	got := func(m *evalContext) string { return "leaders: " + formatNodeSet(currentLeaders(m.state)) }
	switch {
	case v.isKeyword("one"):
		add(v, "exactly one node is leader", predicate{holds: func(m *evalContext) bool { return currentLeaders(m.state).Len() == 1 }, describeActual: got, requires: check.Requirements{Leader: true}})
		return
	case v.isKeyword(anyNodeKeyword):
		add(v, "at least one node is leader", predicate{holds: func(m *evalContext) bool { return currentLeaders(m.state) != 0 }, describeActual: got, requires: check.Requirements{Leader: true}})
		return
	}
	v.reportSchema(patternSchema(quantityPattern))
	if many, ok := quantityFromText(v.text, 0, raft.MaxNodes); ok && strings.Contains(v.text, " ") { // require a space, as in "at most 1", because a bare number names a node
		add(v, many.String()+" nodes are leaders", predicate{holds: func(m *evalContext) bool { return many.contains(uint64(currentLeaders(m.state).Len())) }, describeActual: got})
		return
	}
	want := s.parseNodeSetOrNone(v)
	text := "there is no leader"
	if want != 0 {
		text = formatNodeSet(want) + map[bool]string{true: " is the only leader", false: " are the only leaders"}[want.Len() == 1]
	}
	add(v, text, predicate{holds: func(m *evalContext) bool { return currentLeaders(m.state) == want }, describeActual: got, requires: check.Requirements{Leader: want != 0}})
}

// anyNodeKeyword is the keyword that matches any node in an expectation.
const anyNodeKeyword = "some"

func (s *scenarioReader) parseNodeOrNone(v yamlValue) raft.NodeID {
	if v.isKeyword(raft.None.String()) {
		return raft.None
	}
	return s.parseNode(v)
}

// parseNodeSetOrNone parses a set of nodes, or "none" for the empty set.
func (s *scenarioReader) parseNodeSetOrNone(v yamlValue) raft.NodeSet {
	if v.isKeyword(raft.None.String()) {
		return 0
	}
	return s.parseNodeSet(v)
}

func formatNodeSet(set raft.NodeSet) string {
	if set == 0 {
		return raft.None.String()
	}
	var parts []string
	for _, id := range set.IDs() {
		parts = append(parts, id.String())
	}
	return strings.Join(parts, ", ")
}

// currentLeaders returns the running nodes that consider themselves leader.
func currentLeaders(s *trace.State) raft.NodeSet {
	var set raft.NodeSet
	for i := range s.Nodes {
		if n := &s.Nodes[i]; n.Up && n.Role == raft.Leader {
			set = set.With(n.ID)
		}
	}
	return set
}

const (
	downKeyword    = "down"
	learnerKeyword = "learner"
)

func (s *scenarioReader) parseRole(v yamlValue) nodePredicate {
	want := s.parseKeyword(v, raft.Follower.String(), raft.PreCandidate.String(), raft.Candidate.String(), raft.Leader.String(), learnerKeyword, downKeyword)
	return nodePredicate{"is " + want, func(n *trace.NodeState) bool {
		got := roleName(n)
		return got == want || want == raft.Candidate.String() && got == raft.PreCandidate.String() || want == raft.Follower.String() && got == learnerKeyword
	}, roleName}
}

// roleName returns the node's role as a "roles" expectation spells it.
func roleName(n *trace.NodeState) string {
	if !n.Up {
		return downKeyword
	}
	if n.Role == raft.Follower && n.Configuration.IsLearner(n.ID) {
		return learnerKeyword
	}
	return n.Role.String()
}

// parseMembers parses a node's expected configuration: a set of voters, or a joint configuration
// such as {old: [N-1, N-2], new: [N-2, N-3]}.
func (s *scenarioReader) parseMembers(v yamlValue) nodePredicate {
	var want raft.Configuration
	if v.kind == mappingKind {
		s.parseMapping(v, "members", keySpec{"old", func(v yamlValue) { want.Old = s.parseNodeSet(v) }}, keySpec{"new", func(v yamlValue) { want.Voters = s.parseNodeSet(v) }})
	} else {
		want.Voters = s.parseNodeSetOrNone(v)
	}
	return nodePredicate{"has members " + want.String(), func(n *trace.NodeState) bool {
		return n.Configuration.Voters == want.Voters && n.Configuration.Old == want.Old
	}, func(n *trace.NodeState) string { return n.Configuration.String() }}
}

// parseLearners parses the learners that a node's configuration is expected to list.
func (s *scenarioReader) parseLearners(v yamlValue) nodePredicate {
	want := s.parseNodeSetOrNone(v)
	return nodePredicate{"has learners " + want.String(), func(n *trace.NodeState) bool { return n.Configuration.Learners == want },
		func(n *trace.NodeState) string { return n.Configuration.Learners.String() }}
}

// progressKey defines a key for a leader's per-follower index, such as nextIndex: {N-1: {N-2: 4}}.
func (s *scenarioReader) progressKey(name string, add addExpectationFunc, get func(raft.Progress) raft.Index) keySpec {
	return keySpec{name, func(v yamlValue) {
		s.parseByNode(v, name, func(leader raft.NodeID, v yamlValue) {
			s.parseByNode(v, name, func(peer raft.NodeID, v yamlValue) {
				want := s.parseQuantity(v, 0, 1_000_000)
				index := func(n *trace.NodeState) uint64 { return uint64(get(n.Progress[peer])) }
				a := nodePredicate{
					holds:          func(n *trace.NodeState) bool { return want.contains(index(n)) },
					describeActual: func(n *trace.NodeState) string { return strconv.FormatUint(index(n), 10) },
				}.requiring(raft.ProgressPart)
				add(v, fmt.Sprintf("%s has %s %s for %s", leader, name, want, peer), predicate{
					holds:          func(m *evalContext) bool { return a.holds(nodeState(m.state, leader)) },
					describeActual: func(m *evalContext) string { return a.describeActual(nodeState(m.state, leader)) },
				})
			})
		})
	}}
}

// parseByNode parses a YAML mapping whose keys are node names, and calls read for each node. The
// mapping may also contain the keys in others. The what argument names the mapping in error
// messages.
func (s *scenarioReader) parseByNode(v yamlValue, what string, read func(raft.NodeID, yamlValue), others ...keySpec) {
	if v.kind != mappingKind {
		besides := ""
		if len(others) > 0 {
			besides = joinKeyNames(others) + ", or "
		}
		s.addError(v.at, "%s must be a mapping, not %s (valid keys: %sN-1 to N-%d)", what, v.kind, besides, s.nodes)
		return
	}
	if v.isProbe() {
		v.reportSchema(s.nodeMappingSchema(what, func(v yamlValue) { read(1, v) }, others))
		return
	}
	for _, f := range v.fields {
		if i := slices.IndexFunc(others, func(k keySpec) bool { return k.name == f.key }); i >= 0 {
			others[i].read(f.value)
		} else if id := s.parseNode(yamlValue{at: f.at, kind: scalarKind, text: f.key}); id != raft.None {
			read(id, f.value)
		}
	}
}
