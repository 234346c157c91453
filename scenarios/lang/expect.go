package lang

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// Expectation is a single assertion of an expect step or a goal condition.
type Expectation struct {
	Line, Column int    // position in the file
	Text         string // readable form, such as "N-3 is leader"

	predicate
	when         quantifier
	wholeSection bool // if true, check the events since the start of the section, and not only those of the last step
}

func (e *Expectation) position() yaml.Position { return yaml.Position{Line: e.Line, Column: e.Column} }

// predicate is the executable part of an expectation. It tests either a cluster state, with the
// holds function, or an event, with the happens function.
type predicate struct {
	holds          func(*evalContext) bool
	happens        func(*evalContext, *trace.Event) bool // set for event predicates, in which case holds is nil
	describeActual func(*evalContext) string             // describes the actual state for a failure message
	negated        bool                                  // if true, the event must not happen

	extraCost int // the number of checks that one evaluation needs if the predicate has variables

	// The following fields describe the predicate to the model checker, which has no journal.
	effect    func(invariant.Effect) bool // equivalent to happens, if that needs only the event's effect
	responses *invariant.ResponsePattern  // set if the predicate tests past client responses instead of the state
	// reads holds the aspects on which the predicate depends, apart from the nodes that its text names.
	reads invariant.Aspects
	// modelCheckError explains why the model checker cannot evaluate this predicate. It is empty if
	// the model checker can.
	modelCheckError string

	invariants      []invariant.Invariant // invariants that are expected to be violated
	readsViolations bool                  // the predicate depends on the invariant checker

	requires invariant.Requirements // facts that are true whenever the predicate holds; see withRequirements
}

// Result is the outcome of evaluating an [Expectation].
type Result struct {
	Expectation
	Event int // event after which the expectation was evaluated or first failed
	Held  bool
	Got   string // describes the actual state if Held is false
}

// maxFailureBytes limits the expected and the actual value in the text of a failed expectation, because
// each of thousands of expectations can describe a long log.
const maxFailureBytes = 300

// describeFailure describes the actual state in at most maxFailureBytes.
func (r *Result) describeFailure(m *evalContext) string {
	return elideMiddle(r.describeActual(m), maxFailureBytes)
}

// evalContext is the state and history against which predicates are evaluated.
type evalContext struct {
	state      *trace.State
	journal    *trace.Journal
	since      int // expectations over time examine only the events after this event number
	violations []invariant.Violation
	cluster    *sim.Cluster              // the cluster at the end of the run
	responses  *responseLog              // client responses in the current section, computed on first use
	bindings   [maxVariables]raft.NodeID // the node that each variable currently stands for
	yieldFunc  func()                    // lets other work run; may be nil
}

// yield lets other work run. It is called for each expectation and for each binding of its outer variables,
// because a single condition can compare thousands of logs.
func (m *evalContext) yield() {
	if m.yieldFunc != nil {
		m.yieldFunc()
	}
}

// parseExpect parses the value of an expect step, or of a condition with the same keys. The what
// argument names the value in error messages.
func (s *scenarioReader) parseExpect(v yaml.Value, what string) []Expectation {
	var out []Expectation
	add := func(v yaml.Value, text string, c predicate) {
		e := Expectation{Line: v.At.Line, Column: v.At.Column, Text: text, predicate: c}
		if c.happens != nil {
			e.when = once // An event may occur anywhere in the time window.
		}
		out = append(out, e)
	}
	keys := append(s.eventKeys(add),
		keySpec{"responses", func(v yaml.Value) { s.parseResponses(v, add) }},
		keySpec{"violations", func(v yaml.Value) { s.parseViolations(v, add) }},
		keySpec{"stopped", func(v yaml.Value) { s.parseStopped(v, add) }},
		keySpec{"rejected", func(v yaml.Value) { s.parseRejected(v, add) }},
	)
	wholeSection := false
	keys = append(keys, s.temporalKeys(&out, &wholeSection)...)
	s.parseConditions(v, what, add, keys...)

	// The key "during" also applies to the expectations that precede it.
	for i := range out {
		out[i].wholeSection = wholeSection
	}

	looksBack := slices.ContainsFunc(out, func(e Expectation) bool { return e.when != now })
	if f := v.FindField("during"); f != nil && !looksBack && len(s.errs) == 0 {
		s.addError(f.At,
			"\"during\" has no effect here: it applies only to always, never, elected, notes, deviations and restarted timers")
	}
	if len(out) == 0 && len(s.errs) == 0 {
		s.addError(v.At, "%s is empty: add an expectation, such as {leaders: N-1}", what)
	}
	s.expectations += len(out)
	return out
}

// stateKeys returns the expectation keys that test a single state.
func (s *scenarioReader) stateKeys(add addExpectationFunc) []keySpec {
	perNode := func(k nodeKey) keySpec { return s.perNodeKey(k, add) }
	number := func(name, label string, get func(*trace.NodeState) uint64) keySpec {
		return perNode(s.numberKey(name, label, get))
	}

	return []keySpec{
		{"leaders", func(v yaml.Value) { s.parseLeaders(v, add) }},
		perNode(nodeKey{name: "roles", parse: s.parseRole}),
		number("term", "currentTerm", func(n *trace.NodeState) uint64 { return uint64(n.CurrentTerm) }),
		perNode(s.completeNodeIDKey(voteKey, "votedFor", "has votedFor none")),
		perNode(s.completeNodeIDKey(leaderIDKey, "leader", "knows of no leader")),
		number("commit", "commitIndex", func(n *trace.NodeState) uint64 { return uint64(n.CommitIndex) }),
		number("applied", "lastApplied", func(n *trace.NodeState) uint64 { return uint64(n.LastApplied) }),
		perNode(nodeKey{name: "log", parse: s.parseLog, format: formatLog, comparisons: logComparisons}),
		perNode(nodeKey{name: "members", parse: s.parseMembers, format: formatMembers, comparisons: memberComparisons}),
		perNode(nodeKey{name: "learners", parse: s.parseLearners}),
		number("pendingWrites", "pendingWrites", func(n *trace.NodeState) uint64 { return uint64(n.Disk.Writes) }),
		s.progressKey("nextIndex", add, func(p raft.Progress) raft.Index { return p.NextIndex }),
		s.progressKey("matchIndex", add, func(p raft.Progress) raft.Index { return p.MatchIndex }),
		{"stateMachine", func(v yaml.Value) { s.parseStateMachine(v, add) }},
		{"pending", func(v yaml.Value) { s.parsePendingMessageCount(v, add) }},
		{"electionTimer", func(v yaml.Value) { s.parseTimers(v, electionTimer, add) }},
		{"heartbeatTimer", func(v yaml.Value) { s.parseTimers(v, heartbeatTimer, add) }},
	}
}

// perNodeKey defines an expectation key that takes either one value for all nodes or a mapping from node to value.
func (s *scenarioReader) perNodeKey(k nodeKey, add addExpectationFunc) keySpec {
	return keySpec{k.name, func(v yaml.Value) {
		if v.Kind == yaml.Mapping {
			s.parseNodeTests(k, v, add)
			return
		}
		test := s.parseNodeTest(k, v)
		test.addForNodes(everyNodeKeyword, v, s.withRequirements(add, k.name, invariant.EveryNode))
	}}
}

// numberKey describes the key for the number that get returns. label names that number in an expectation's text.
func (s *scenarioReader) numberKey(name, label string, get func(*trace.NodeState) uint64) nodeKey {
	format := func(n *trace.NodeState) string { return strconv.FormatUint(get(n), 10) }
	parse := func(v yaml.Value) nodePredicate {
		want := s.parseQuantity(v, 0, maxCount)
		return nodePredicate{
			text:           fmt.Sprintf("has %s %s", label, want),
			holds:          func(n *trace.NodeState) bool { return want.contains(get(n)) },
			describeActual: format,
		}
	}
	return nodeKey{name: name, parse: parse, format: format, comparisons: numberComparisons(label, get)}
}

// These keys have a node as their value. See [scenarioReader.completeNodeIDKey].
var (
	voteKey = nodeKey{
		name:      "vote",
		valueText: "has votedFor %s",
		nodeValue: func(n *trace.NodeState) raft.NodeID { return n.VotedFor },
	}
	leaderIDKey = nodeKey{
		name:      "leaderId",
		reads:     invariant.KnownLeader,
		valueText: "recognizes %s as leader",
		nodeValue: func(n *trace.NodeState) raft.NodeID { return n.Leader },
	}
)

// completeNodeIDKey completes a key whose value is a node or "none". label names the value in the text of a comparison,
// and noneText is the text of the expectation "none".
func (s *scenarioReader) completeNodeIDKey(k nodeKey, label, noneText string) nodeKey {
	k.format = func(n *trace.NodeState) string { return k.nodeValue(n).String() }
	isEqual := func(n, other *trace.NodeState) bool { return k.nodeValue(n) == k.nodeValue(other) }
	k.comparisons = equalityComparisons(label, isEqual)

	k.parse = func(v yaml.Value) nodePredicate {
		want := s.parseNodeOrNone(v)
		text := noneText
		if want != raft.None {
			text = fmt.Sprintf(k.valueText, want)
		}
		holds := func(n *trace.NodeState) bool { return k.nodeValue(n) == want }
		return nodePredicate{text: text, holds: holds, describeActual: k.format}
	}
	return k
}

// addExpectationFunc receives a parsed expectation: its YAML value, its readable text and its
// predicate.
type addExpectationFunc func(v yaml.Value, text string, c predicate)

// nodePredicate is an expectation about the state of one node.
type nodePredicate struct {
	text           string // readable form without a subject, such as "has commitIndex 2"
	holds          func(*trace.NodeState) bool
	describeActual func(*trace.NodeState) string
}

// expectedParts maps each per-node expectation to the part of the state that another implementation
// may leave unreported.
var expectedParts = map[string]raft.StateParts{
	"roles":    raft.RolePart,
	"term":     raft.TermPart,
	"vote":     raft.VotePart,
	"leaderId": raft.LeaderPart,
	"commit":   raft.CommitPart,
	"log":      raft.LogPart,
	"members":  raft.ConfigurationPart,
	"learners": raft.ConfigurationPart,
}

const notReported = "not reported by the implementation"

// requiring returns a predicate that also requires the node to have reported the given parts of its
// state, so that no expectation is met by an unknown or inferred value.
func (a nodePredicate) requiring(parts raft.StateParts) nodePredicate {
	return nodePredicate{
		text:  a.text,
		holds: func(n *trace.NodeState) bool { return n.Knows(parts) && a.holds(n) },
		describeActual: func(n *trace.NodeState) string {
			if !n.Knows(parts) {
				return notReported
			}
			return a.describeActual(n)
		},
	}
}

// nodeTest is an expectation about one node that may also depend on other nodes.
type nodeTest struct {
	text           string // readable form without a subject
	holds          func(*evalContext, *trace.NodeState) bool
	describeActual func(*evalContext, *trace.NodeState) string
	reads          invariant.Aspects
	comparedWith   *nodeRef // the second node of a comparison, or nil
}

// parseNodeTests parses the value of key k as a mapping from nodes, variables, "all" or "some" to
// values.
func (s *scenarioReader) parseNodeTests(k nodeKey, v yaml.Value, add addExpectationFunc) {
	readOne := func(node nodeRef, expected yaml.Value) {
		test := s.parseNodeTest(k, expected)
		holds := func(m *evalContext) bool { return test.holds(m, node.state(m)) }
		describe := func(m *evalContext) string { return node.name + ": " + test.describeActual(m, node.state(m)) }
		addForNode := s.withRequirements(add, k.name, s.subjectNamed(node.name))
		check := predicate{holds: holds, describeActual: describe, reads: test.reads}
		addForNode(expected, node.name+" "+test.text, check)
	}
	readAll := func(expected yaml.Value) {
		test := s.parseNodeTest(k, expected)
		test.addForNodes(everyNodeKeyword, expected, s.withRequirements(add, k.name, invariant.EveryNode))
	}
	readSome := func(expected yaml.Value) {
		test := s.parseNodeTest(k, expected)
		test.addForNodes(anyNodeKeyword, expected, s.withRequirements(add, k.name, invariant.Subject{}))
	}

	s.parseByNodeRef(v, k.name, readOne, keySpec{"all", readAll}, keySpec{anyNodeKeyword, readSome})
}

// nodeState returns the state of node id. A node that has not joined yet is reported as down and
// empty.
func nodeState(s *trace.State, id raft.NodeID) *trace.NodeState {
	if int(id) < len(s.Nodes) {
		return &s.Nodes[id]
	}
	return &trace.NodeState{}
}

// addForNodes adds the expectation that every node passes the test, or that some node does. word is everyNodeKeyword
// or anyNodeKeyword. A comparison skips the node that it compares with.
func (a nodeTest) addForNodes(word string, v yaml.Value, add addExpectationFunc) {
	// One node that passes decides "some", and one node that fails decides "every".
	const passes, fails = true, false
	isSome := word == anyNodeKeyword
	holds := func(m *evalContext) bool {
		if isSome {
			return a.findNode(m, passes) != nil
		}
		return a.findNode(m, fails) == nil
	}
	describe := func(m *evalContext) string {
		if decisive := a.findNode(m, isSome); decisive != nil {
			return decisive.ID.String() + ": " + a.describeActual(m, decisive)
		}
		if isSome {
			return "true for no node"
		}
		return "true for every node"
	}

	subject := word + " node "
	if a.comparedWith != nil {
		subject = word + " other node "
	}
	add(v, subject+a.text, predicate{holds: holds, describeActual: describe, reads: a.reads})
}

// findNode returns the first node for which the test has the given result, or nil. A comparison skips the node that it
// compares with.
func (a *nodeTest) findNode(m *evalContext, result bool) *trace.NodeState {
	for id := 1; id < len(m.state.Nodes); id++ {
		if a.comparedWith != nil && int(a.comparedWith.resolve(m)) == id {
			continue
		}
		if n := &m.state.Nodes[id]; a.holds(m, n) == result {
			return n
		}
	}
	return nil
}

// parseLeaders parses the "leaders" expectation, which is either a set of nodes or a number of
// leaders.
func (s *scenarioReader) parseLeaders(v yaml.Value, add addExpectationFunc) {
	switch {
	case isKeyword(v, "one"):
		add(v, "exactly one node is leader", predicate{
			holds:          func(m *evalContext) bool { return currentLeaders(m.state).Len() == 1 },
			describeActual: describeLeaders,
			requires:       invariant.Requirements{Leader: true},
		})
		return
	case isKeyword(v, anyNodeKeyword):
		add(v, "at least one node is leader", predicate{
			holds:          func(m *evalContext) bool { return currentLeaders(m.state) != 0 },
			describeActual: describeLeaders,
			requires:       invariant.Requirements{Leader: true},
		})
		return
	}

	reportSchema(v, patternSchema(quantityPattern))
	// Require a space, as in "at most 1", because a bare number names a node.
	if count, ok := quantityFromText(v.Text, 0, raft.MaxNodes); ok && strings.Contains(v.Text, " ") {
		add(v, count.String()+" nodes are leaders", predicate{
			holds:          func(m *evalContext) bool { return count.contains(uint64(currentLeaders(m.state).Len())) },
			describeActual: describeLeaders,
			requires:       invariant.Requirements{Leader: count.min > 0, MinLeaders: int(count.min)},
		})
		return
	}

	s.parseLeaderSet(v, add)
}

// parseLeaderSet parses a "leaders" expectation that names all leaders, or "none".
func (s *scenarioReader) parseLeaderSet(v yaml.Value, add addExpectationFunc) {
	want := s.parseNodeSetOrNone(v)
	var text string
	switch want.Len() {
	case 0:
		text = "there is no leader"
	case 1:
		text = formatNodeSet(want) + " is the only leader"
	default:
		text = formatNodeSet(want) + " are the only leaders"
	}

	requires := invariant.Requirements{Leader: want != 0, Winners: want}
	for _, id := range want.IDs() {
		fact := invariant.NodeFact{Subject: s.subjectNamed(id.String()), Role: raft.Leader.String()}
		requires.Facts = append(requires.Facts, fact)
	}

	add(v, text, predicate{
		holds:          func(m *evalContext) bool { return currentLeaders(m.state) == want },
		describeActual: describeLeaders,
		requires:       requires,
	})
}

func describeLeaders(m *evalContext) string {
	return "leaders: " + formatNodeSet(currentLeaders(m.state))
}

// anyNodeKeyword is the keyword that matches any node in an expectation.
const anyNodeKeyword = "some"

func (s *scenarioReader) parseNodeOrNone(v yaml.Value) raft.NodeID {
	if isKeyword(v, raft.None.String()) {
		return raft.None
	}
	return s.parseNode(v)
}

// parseNodeSetOrNone parses a set of nodes, or "none" for the empty set.
func (s *scenarioReader) parseNodeSetOrNone(v yaml.Value) raft.NodeSet {
	if isKeyword(v, raft.None.String()) {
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

// parseRole parses a node's expected role. A pre-candidate also counts as a candidate, and a learner as a follower.
func (s *scenarioReader) parseRole(v yaml.Value) nodePredicate {
	want := s.parseKeyword(v,
		raft.Follower.String(), raft.PreCandidate.String(), raft.Candidate.String(), raft.Leader.String(),
		learnerKeyword, downKeyword)

	holds := func(n *trace.NodeState) bool {
		got := roleName(n)
		switch got {
		case raft.PreCandidate.String():
			return want == got || want == raft.Candidate.String()
		case learnerKeyword:
			return want == got || want == raft.Follower.String()
		}
		return want == got
	}
	return nodePredicate{text: "is " + want, holds: holds, describeActual: roleName}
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
func (s *scenarioReader) parseMembers(v yaml.Value) nodePredicate {
	var want raft.Configuration
	if v.Kind == yaml.Mapping {
		s.parseMapping(v, "members", keySpec{"old", func(v yaml.Value) { want.Old = s.parseNodeSet(v) }},
			keySpec{"new", func(v yaml.Value) { want.Voters = s.parseNodeSet(v) }})
	} else {
		want.Voters = s.parseNodeSetOrNone(v)
	}

	holds := func(n *trace.NodeState) bool {
		return n.Configuration.Voters == want.Voters && n.Configuration.Old == want.Old
	}
	return nodePredicate{text: "has members " + want.String(), holds: holds, describeActual: formatMembers}
}

func formatMembers(n *trace.NodeState) string { return n.Configuration.String() }

// parseLearners parses the learners that a node's configuration is expected to list.
func (s *scenarioReader) parseLearners(v yaml.Value) nodePredicate {
	want := s.parseNodeSetOrNone(v)
	return nodePredicate{
		text:           "has learners " + want.String(),
		holds:          func(n *trace.NodeState) bool { return n.Configuration.Learners == want },
		describeActual: func(n *trace.NodeState) string { return n.Configuration.Learners.String() },
	}
}

// progressKey defines a key for a leader's per-follower index, such as nextIndex: {N-1: {N-2: 4}}.
func (s *scenarioReader) progressKey(name string, add addExpectationFunc, get func(raft.Progress) raft.Index) keySpec {
	readLeader := func(leader nodeRef, followers yaml.Value) {
		s.parseByNodeRef(followers, name, func(peer nodeRef, index yaml.Value) {
			want := s.parseQuantity(index, 0, maxCount)
			s.variables.mention(leader) // One leader can have several followers in the mapping.
			text := fmt.Sprintf("%s has %s %s for %s", leader.name, name, want, peer.name)
			add(index, text, progressPredicate(leader, peer, get, want))
		})
	}
	return keySpec{name, func(v yaml.Value) { s.parseByNodeRef(v, name, readLeader) }}
}

// progressPredicate holds if the leader reports its progress for peer, and the index that get selects is within want.
func progressPredicate(leader, peer nodeRef, get func(raft.Progress) raft.Index, want quantity) predicate {
	isReported := func(m *evalContext) bool { return leader.state(m).Knows(raft.ProgressPart) }
	index := func(m *evalContext) uint64 { return uint64(get(leader.state(m).Progress[peer.resolve(m)])) }
	return predicate{
		holds: func(m *evalContext) bool { return isReported(m) && want.contains(index(m)) },
		describeActual: func(m *evalContext) string {
			if !isReported(m) {
				return notReported
			}
			return strconv.FormatUint(index(m), 10)
		},
	}
}

// parseByNode parses a YAML mapping whose keys are node names, and calls read for each node. The
// mapping may also contain the keys in others. The what argument names the mapping in error
// messages.
func (s *scenarioReader) parseByNode(v yaml.Value, what string, read func(raft.NodeID, yaml.Value), others ...keySpec) {
	if v.Kind != yaml.Mapping {
		besides := ""
		if len(others) > 0 {
			besides = joinKeyNames(others) + ", or "
		}
		s.addError(v.At, "%s must be a mapping, not %s (valid keys: %sN-1 to N-%d)", what, v.Kind, besides, s.nodes)
		return
	}
	if isProbe(v) {
		readAnyNode := func(v yaml.Value) { read(1, v) } // The schema is the same for every node.
		reportSchema(v, s.nodeMappingSchema(what, readAnyNode, others))
		return
	}

	for _, f := range v.Fields {
		if readOther := findKeyParser(others, f.Key); readOther != nil {
			readOther(f.Value)
			continue
		}
		if id := s.parseNode(scalarAt(f.At, f.Key)); id != raft.None {
			read(id, f.Value)
		}
	}
}
