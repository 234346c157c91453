package lang

import (
	"math"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/scenarios/lang/yaml"
)

// withRequirements wraps add so that each predicate first gets the [invariant.Requirements] that follow
// from its key and value. The predicate must imply that at least one node has that value. subject is
// that node.
func (s *scenarioReader) withRequirements(
	add addExpectationFunc, key string, subject invariant.Subject,
) addExpectationFunc {
	return func(v yaml.Value, text string, c predicate) {
		node, isNode := raft.ParseNodeID(subject.Name)
		if !isNode {
			node = raft.None
		}
		c.requires = requirementsOf(key, node, v)

		fact := s.factOf(key, v.Text, c.requires)
		fact.Subject = subject
		c.requires.Facts = []invariant.NodeFact{fact}
		add(v, text, c)
	}
}

// factOf returns what is true of a node that has the given value for an expectation key. requires holds the
// requirements of that key and value. The fact has no subject yet.
func (s *scenarioReader) factOf(key, value string, requires invariant.Requirements) (fact invariant.NodeFact) {
	switch key {
	case "roles":
		fact.Role = value
	case "term":
		fact.MinTerm = requires.Term
		fact.MaxTerm = raft.Term(maximumOf(value))
		if other, ok := strings.CutPrefix(value, "same as "); ok {
			fact.SameTermAs = s.subjectNamed(other)
		}
	case "commit", "applied":
		fact.MinCommit = requires.Index
	case "log":
		if len(requires.Logs) > 0 {
			fact.Log = requires.Logs[0].Terms
		}
	}
	return fact
}

// subjectNamed returns the subject for the name of a node or of a variable in the current scope. For any other text,
// it returns an unnamed node.
func (s *scenarioReader) subjectNamed(name string) invariant.Subject {
	if variableName.MatchString(name) {
		return invariant.Subject{Name: name, Scope: s.variables.id}
	}
	if id, isNode := raft.ParseNodeID(name); isNode {
		return invariant.Subject{Name: id.String()}
	}
	return invariant.Subject{}
}

// requirementsOf returns what is true of every state in which some node has the value v for an
// expectation key. A key or value that it does not recognize requires nothing.
// node is [raft.None] unless the expectation names the node.
func requirementsOf(key string, node raft.NodeID, v yaml.Value) (r invariant.Requirements) {
	switch key {
	case "term":
		r.Term = raft.Term(minimumOf(v.Text))
	case "commit", "applied":
		r.Index = raft.Index(minimumOf(v.Text))
	case "roles":
		r.Leader = v.Text == raft.Leader.String()
		r.Down = v.Text == downKeyword
		if r.Leader && node != raft.None {
			r.Winners = r.Winners.With(node)
		}
		if v.Text == learnerKeyword && node != raft.None {
			r.Learners = r.Learners.With(node)
		}
	case "members":
		r.Members = nodesListedIn(v)
	case "learners":
		r.Learners = nodesListedIn(v)
	case "log":
		return logRequirements(node, v)
	case "stateMachine":
		return stateMachineRequirements(v)
	}
	return r
}

// stateMachineRequirements suggests a write for each key of a "stateMachine" expectation. For a range, it writes the
// lowest value.
func stateMachineRequirements(v yaml.Value) (r invariant.Requirements) {
	for _, f := range v.Fields {
		value := f.Value.Text
		if q, ok := quantityFromText(value, 0, math.MaxInt64); ok {
			value = strconv.FormatUint(q.min, 10)
		}

		command := "set " + f.Key + " " + value
		if raft.CheckCommand(command) == nil {
			r.Index = 1 // A stored value needs at least one log entry.
			r.Commands = append(r.Commands, command)
		}
	}
	return r
}

// nodesListedIn returns the nodes that v names, either alone or in a list.
func nodesListedIn(v yaml.Value) (nodes raft.NodeSet) {
	for _, item := range append([]yaml.Value{v}, v.Items...) {
		if id, ok := raft.ParseNodeID(item.Text); ok {
			nodes = nodes.With(id)
		}
	}
	return nodes
}

// responseRequirements suggests a write for each response that reports the value of a key.
func responseRequirements(responses []string) (r invariant.Requirements) {
	for _, response := range responses {
		assignment, isResult := strings.CutPrefix(response, raft.Result.String()+" ")
		command := "set " + strings.Replace(assignment, " = ", " ", 1)
		if isResult && raft.CheckCommand(command) == nil {
			r.Commands = append(r.Commands, command)
		}
	}
	return r
}

// minimumOf returns the lowest number that a quantity allows, or 0 if text is not a quantity.
func minimumOf(text string) uint64 {
	if q, ok := quantityFromText(text, 0, math.MaxUint32); ok {
		return q.min
	}
	return 0
}

// maximumOf returns the highest number that a quantity allows, or 0 if it has no upper limit or text is not a quantity.
func maximumOf(text string) uint64 {
	if q, ok := quantityFromText(text, 0, math.MaxUint32); ok && q.max != math.MaxUint64 {
		return q.max
	}
	return 0
}

// logRequirements returns the requirements of a "log" expectation.
func logRequirements(node raft.NodeID, v yaml.Value) (r invariant.Requirements) {
	items := v.Items
	if v.Kind == yaml.Scalar {
		items = []yaml.Value{v}
	}

	var terms []raft.Term
	hasTermRange := false
	for _, item := range items {
		if covered, ok := strings.CutPrefix(item.Text, snapshotPrefix); ok {
			index, term, _ := strings.Cut(covered, "/t")
			r.Snapshot = true
			r.Index = raft.Index(minimumOf(index))
			r.Term = raft.Term(minimumOf(term))
			continue
		}

		entry, ok := parseExpectedEntry(item.Text)
		if !ok { // The value is a comparison with another log, or is invalid.
			return invariant.Requirements{}
		}
		minTerm := raft.Term(entry.term.min)
		r.Index++
		r.Term = max(r.Term, minTerm)
		terms = append(terms, minTerm)
		if entry.term.min != entry.term.max {
			hasTermRange = true
		}
		if _, isInternal := parseInternalEntry(entry.content); !isInternal && raft.CheckCommand(entry.content) == nil {
			r.Commands = append(r.Commands, entry.content)
		}
	}

	isEveryTermKnown := !hasTermRange && !r.Snapshot
	if isEveryTermKnown && len(terms) > 0 {
		r.Logs = []invariant.RequiredLog{{Node: node, Terms: terms}}
	}
	return r
}

// requirementsOfAll returns the requirements of a state in which every predicate holds.
func requirementsOfAll(predicates []predicate) (r invariant.Requirements) {
	for _, p := range predicates {
		r = r.And(p.requires)
	}
	return r
}
