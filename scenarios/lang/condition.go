package lang

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// Condition is a goal for the model checker. It is met if Holds is true of the current state and
// EventCondition is met by the events since the start of the search.
type Condition struct {
	Text           string // readable form, such as "N-3 is leader"
	Holds          func(*trace.State) bool
	EventCondition invariant.EventCondition
	IndependentOf  invariant.Aspects      // the aspects of a run that cannot change whether the condition is met
	Requires       invariant.Requirements // facts that are true whenever Holds is
}

// ParseCondition parses text in the syntax of the expect step, such as "{roles: {N-3: leader},
// term: 2}", for a cluster that can grow to the given number of nodes. Responses, notes, deviations
// and elections refer to the time since the start of the search. ParseCondition returns an error
// for the other keys that depend on history (such as always and never) and for state that the model
// checker does not model (such as timers).
func ParseCondition(text string, nodes int) (Condition, error) {
	reader := &yamlReader{file: "goal", maxSize: MaxSize}
	s := scenarioReader{yamlReader: reader, nodes: nodes, clientCount: raft.MaxClients}
	root := s.parseYAML([]byte(text)).Root
	if len(s.errs) > 0 {
		return Condition{}, s.errs
	}

	expectations := s.parseSearchExpectations(root)
	if len(s.errs) > 0 {
		suggestJoin(s.errs, nodes)
		return Condition{}, s.errs
	}
	if len(expectations) == 0 {
		return Condition{}, errors.New("the goal is empty: give a condition, such as {roles: {N-3: leader}}")
	}

	var descriptions []string
	for _, e := range expectations {
		descriptions = append(descriptions, e.Text)
	}
	condition := newCondition(strings.Join(descriptions, "; "), expectations)

	patterns := condition.EventCondition
	if len(patterns.Events) > invariant.MaxEventPatterns || len(patterns.Responses) > invariant.MaxResponsePatterns {
		return Condition{}, fmt.Errorf("the goal can name at most %d events and %d lists of responses: remove some",
			invariant.MaxEventPatterns, invariant.MaxResponsePatterns)
	}
	return condition, nil
}

// parseSearchExpectations parses the expectations of a goal, and reports those that the model
// checker cannot search for.
func (s *scenarioReader) parseSearchExpectations(v yaml.Value) []Expectation {
	var expectations []Expectation
	add := func(v yaml.Value, text string, c predicate) {
		if c.modelCheckError != "" {
			s.addError(v.At, "%s: the model checker cannot search for this, because %s", text, c.modelCheckError)
		}
		if c.responses != nil && len(c.responses.Matches) > invariant.MaxResponses {
			s.addError(v.At, "the list has too many responses (maximum %d)", invariant.MaxResponses)
		}
		text = strings.Replace(text, inThisSection, "", 1) // A search has no sections.
		expectations = append(expectations, Expectation{Text: text, predicate: c})
	}

	keys := append(s.eventKeys(add), keySpec{"responses", func(v yaml.Value) { s.parseResponses(v, add) }})
	s.parseConditions(v, "a goal", add, keys...)
	return expectations
}

// suggestJoin extends each error about an unknown node with the way to grow a cluster of the given size.
func suggestJoin(errs ErrorList, nodes int) {
	hint := fmt.Sprintf(`; to add a node during the search, allow a client request such as "join N-%d"`, nodes+1)
	for i := range errs {
		if strings.HasPrefix(errs[i].Text, `unknown node "N-`) {
			errs[i].Text += hint
		}
	}
}

// nodeName matches the name of a node. The text of an expectation names every node that the
// expectation singles out, including those in log entries, stored values and responses.
var nodeName = regexp.MustCompile(`N-\d`)

// newCondition returns the model checker's condition that all expectations are met. The condition is independent of
// every aspect of a run that no expectation reads.
func newCondition(text string, expectations []Expectation) Condition {
	c := Condition{Text: text, IndependentOf: invariant.AllAspects}
	var onState []predicate
	for _, e := range expectations {
		c.IndependentOf &^= e.reads
		if nodeName.MatchString(e.Text) { // The text names every node that the expectation singles out.
			c.IndependentOf &^= invariant.NodeNames
		}
		c.Requires = c.Requires.And(e.requires)

		switch {
		case e.effect != nil:
			pattern := invariant.EventPattern{Matches: e.effect, Forbidden: e.negated}
			c.EventCondition.Events = append(c.EventCondition.Events, pattern)
		case e.responses != nil:
			c.EventCondition.Responses = append(c.EventCondition.Responses, *e.responses)
		default:
			onState = append(onState, e.predicate)
		}
	}
	c.Holds = func(state *trace.State) bool { return allHold(onState, &evalContext{state: state}) }
	return c
}

// allHold reports whether every predicate holds.
func allHold(predicates []predicate, m *evalContext) bool {
	for i := range predicates {
		if !predicates[i].holds(m) {
			return false
		}
	}
	return true
}
