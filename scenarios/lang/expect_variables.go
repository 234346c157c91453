package lang

import (
	"regexp"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// The keys "some" and "every" declare node variables, as in
//
//	{some: A, every: B, roles: {A: leader}, term: {B: less than A}}
//
// The expectations that use the variables are met if the "some" variables can be bound to nodes so
// that the expectations hold for every binding of the "every" variables. Different variables always
// stand for different nodes.

// everyNodeKeyword is the word that makes an expectation apply to every node.
const everyNodeKeyword = "every"

const (
	maxVariables = 3
	// maxQuantifiedCost limits the number of bindings times the number of expectations that use
	// variables, because a condition can be evaluated after every event.
	maxQuantifiedCost = 2000
	variablePattern   = `^[A-Z]$`
)

var variableName = regexp.MustCompile(variablePattern)

// variableScope holds the variables of the mapping that is being parsed.
type variableScope struct {
	id        int      // a positive number that no other scope of the file has
	names     []string // the "some" variables, followed by the "every" variables
	someCount int
	used      [maxVariables]bool
	needed    int // the number of leading variables that the expectation being parsed needs to have bound
}

// mention records that the expectation being parsed uses ref.
func (scope *variableScope) mention(ref nodeRef) {
	if ref.id == raft.None {
		scope.used[ref.variable] = true
		scope.needed = max(scope.needed, ref.variable+1)
	}
}

// nodeRef refers to a node by its ID or through a variable.
type nodeRef struct {
	name     string
	id       raft.NodeID // None for a variable
	variable int         // index in variableScope.names
}

func refToNode(id raft.NodeID) nodeRef { return nodeRef{name: id.String(), id: id} }

// resolve returns the ID of the node under the current binding of the variables.
func (r nodeRef) resolve(m *evalContext) raft.NodeID {
	if r.id != raft.None {
		return r.id
	}
	return m.bindings[r.variable]
}

func (r nodeRef) state(m *evalContext) *trace.NodeState { return nodeState(m.state, r.resolve(m)) }

// parseNodeRef parses a node or a variable. After an error, ok is false.
func (s *scenarioReader) parseNodeRef(v yaml.Value) (ref nodeRef, ok bool) {
	reportSchema(v, patternSchema(variablePattern))
	if v.Kind != yaml.Scalar || !variableName.MatchString(v.Text) {
		id := s.parseNode(v)
		return refToNode(id), id != raft.None
	}

	i := slices.Index(s.variables.names, v.Text)
	if i < 0 {
		s.addError(v.At,
			"unknown variable %s: declare it with \"some: %[1]s\" or \"every: %[1]s\" in the same condition",
			v.Text)
		return nodeRef{}, false
	}
	ref = nodeRef{name: v.Text, variable: i}
	s.variables.mention(ref)
	return ref, true
}

// parseByNodeRef is like [scenarioReader.parseByNode], but also accepts variables as keys.
func (s *scenarioReader) parseByNodeRef(v yaml.Value, what string, read func(nodeRef, yaml.Value), others ...keySpec) {
	if isProbe(v) && v.Kind == yaml.Mapping {
		out := s.mappingSchema(what, others)
		valueSchema := s.schemaOf(func(v yaml.Value) { read(refToNode(1), v) }) // It is the same for every node.
		out["patternProperties"] = schema{nodePattern + "|" + variablePattern: valueSchema}
		reportSchema(v, out)
		return
	}

	// parseByNode knows no variables, so pass it each one as a further key.
	for _, f := range v.Fields {
		if !variableName.MatchString(f.Key) {
			continue
		}
		readVariable := func(v yaml.Value) {
			if ref, ok := s.parseNodeRef(scalarAt(f.At, f.Key)); ok {
				read(ref, v)
			}
		}
		others = append(slices.Clip(others), keySpec{f.Key, readVariable})
	}
	s.parseByNode(v, what, func(id raft.NodeID, v yaml.Value) { read(refToNode(id), v) }, others...)
}

// parseConditions parses a mapping of state expectations, which may also contain the keys in
// others. All expectations that use variables reach add as a single one.
func (s *scenarioReader) parseConditions(v yaml.Value, what string, add addExpectationFunc, others ...keySpec) {
	errorsBefore := len(s.errs)
	outer := s.variables
	defer func() { s.variables = outer }()
	s.openScope(v)

	// Hold back each expectation that uses variables, grouped by the last variable that it needs. Parsing a
	// variable raises s.variables.needed, so that count is reset after each expectation.
	var body [maxVariables][]predicate
	var texts []string
	addOrHold := func(v yaml.Value, text string, c predicate) {
		if last := s.variables.needed - 1; last >= 0 {
			body[last] = append(body[last], c)
			texts = append(texts, text)
		} else {
			add(v, text, c)
		}
		s.variables.needed = 0
	}
	keys := append(s.stateKeys(addOrHold),
		keySpec{anyNodeKeyword, parseForSchemaOnly(s.declareVariables)},
		keySpec{everyNodeKeyword, parseForSchemaOnly(s.declareVariables)})
	s.parseMapping(v, what, append(keys, others...)...)
	if len(s.variables.names) == 0 || len(s.errs) > errorsBefore {
		return
	}

	s.reportUnusedVariables(v.At)
	combined := s.variables.quantify(body)
	combined.extraCost = s.chargeBindings(v.At, len(texts))
	add(v, s.variables.describe()+", "+strings.Join(texts, " and "), combined)
}

// openScope replaces the current variables with those that the mapping v declares. The "some" variables come first,
// whatever the order of the keys.
func (s *scenarioReader) openScope(v yaml.Value) {
	s.scopeCount++
	s.variables = variableScope{id: s.scopeCount}
	if f := v.FindField(anyNodeKeyword); f != nil {
		s.declareVariables(f.Value)
	}
	s.variables.someCount = len(s.variables.names)
	if f := v.FindField(everyNodeKeyword); f != nil {
		s.declareVariables(f.Value)
	}
}

// reportUnusedVariables adds an error for each variable of the current scope that no expectation uses.
func (s *scenarioReader) reportUnusedVariables(at yaml.Position) {
	for i, name := range s.variables.names {
		if !s.variables.used[i] {
			s.addError(at,
				"the variable %s is not used: remove it, or add an expectation such as roles: {%[1]s: leader}",
				name)
		}
	}
}

// chargeBindings returns the number of checks that it takes to evaluate the given number of expectations for every
// binding of the current variables. It counts them against the scenario's limits.
func (s *scenarioReader) chargeBindings(at yaml.Position, expectations int) int {
	checks := expectations
	for i := range s.variables.names {
		checks *= max(1, s.nodes-i) // Different variables stand for different nodes.
	}

	if checks > maxQuantifiedCost {
		s.addError(at,
			"the variables need %d checks in a cluster of %d nodes (maximum %d): use fewer variables or expectations",
			checks, s.nodes, maxQuantifiedCost)
	}
	s.expectations += checks / raft.MaxNodes // An ordinary expectation checks each node at most once.
	return checks
}

// declareVariables adds the variables in v to the current scope.
func (s *scenarioReader) declareVariables(v yaml.Value) {
	s.forEachItem(v, func(item yaml.Value) {
		if !s.requireScalar(item, "a variable, such as A") || reportSchema(item, patternSchema(variablePattern)) {
			return
		}
		switch {
		case !variableName.MatchString(item.Text):
			s.addError(item.At, "invalid variable %q (expected a capital letter, such as A)", item.Text)
		case slices.Contains(s.variables.names, item.Text):
			s.addError(item.At, "the variable %s is declared twice: use another letter", item.Text)
		case len(s.variables.names) == maxVariables:
			s.addError(item.At, "too many variables (maximum %d)", maxVariables)
		default:
			s.variables.names = append(s.variables.names, item.Text)
		}
	})
}

// describe returns the quantifiers in words, such as "for some node A and every other node B".
func (scope variableScope) describe() string {
	parts := make([]string, len(scope.names))
	for i, name := range scope.names {
		word := anyNodeKeyword
		if i >= scope.someCount {
			word = everyNodeKeyword
		}
		if i > 0 {
			word += " other"
		}
		parts[i] = word + " node " + name
	}
	return "for " + strings.Join(parts, " and ")
}

// quantify returns the predicate that binds the variables and requires every predicate in body. The
// predicates in body[i] are checked as soon as variable i is bound.
func (scope variableScope) quantify(body [maxVariables][]predicate) predicate {
	holds := func(m *evalContext) bool { return scope.bindFrom(0, raft.NodeSet(0), &body, m) }
	combined := predicate{
		holds:          holds,
		describeActual: func(m *evalContext) string { return scope.describeResult(holds(m), m) },
	}
	for _, part := range slices.Concat(body[:]...) {
		combined.reads |= part.reads
	}

	// The first variable always has a node, but a later "every" variable may have none left.
	alwaysBound := max(1, scope.someCount)
	combined.requires = requirementsOfAll(slices.Concat(body[:alwaysBound]...))
	return combined
}

// bindFrom tries each node that is not taken as the value of variable i, and recurses for the later variables. It
// reports whether the predicates in body hold for some or for every such node, as the variable's quantifier requires.
// If an example or a counterexample decides the result, it stays in m.bindings for the failure message.
func (scope *variableScope) bindFrom(i int, taken raft.NodeSet, body *[maxVariables][]predicate, m *evalContext) bool {
	if i == len(scope.names) {
		return true
	}
	m.yield()

	isSome := i < scope.someCount
	for id := raft.NodeID(1); int(id) < len(m.state.Nodes); id++ {
		m.bindings[i] = id
		clear(m.bindings[i+1:])
		if taken.Has(id) {
			continue
		}

		// One example decides "some", and one counterexample decides "every".
		holds := allHold(body[i], m) && scope.bindFrom(i+1, taken.With(id), body, m)
		if holds == isSome {
			return holds
		}
	}
	return !isSome
}

// describeResult explains the result isMet of [variableScope.bindFrom] with the bindings that it left in m.
func (scope *variableScope) describeResult(isMet bool, m *evalContext) string {
	someNames := scope.names[:scope.someCount]
	switch {
	case isMet && len(someNames) == 0:
		return "true for every node"
	case isMet:
		return "true if " + describeBindings(someNames, m)
	case len(someNames) > 0:
		return "no choice of " + strings.Join(someNames, " and ") + " fits"
	}
	return "false if " + describeBindings(scope.names, m)
}

// describeBindings names the node of each bound variable, as in "A is N-1 and B is N-3".
func describeBindings(names []string, m *evalContext) string {
	var parts []string
	for i, name := range names {
		if m.bindings[i] != raft.None {
			parts = append(parts, name+" is "+m.bindings[i].String())
		}
	}
	return strings.Join(parts, " and ")
}
