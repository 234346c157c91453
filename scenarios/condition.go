package scenarios

import (
	"errors"
	"strings"

	"raftplay/raft/check"
	"raftplay/raft/trace"
)

// Condition is a predicate on a single cluster state, used as a goal for the model checker.
type Condition struct {
	Text  string // readable form, such as "N-3 is leader"
	Holds func(*trace.State) bool

	Requires check.Requirements // facts that are true whenever Holds is
}

// ParseCondition parses text in the syntax of the expect step, such as "{roles: {N-3: leader},
// term: 2}", for a cluster with the given number of nodes. It returns an error for keys that depend
// on history (such as responses, notes, always and never) and for state that the model checker does
// not model (such as timers).
func ParseCondition(text string, nodes int) (Condition, error) {
	s := scenarioReader{yamlReader: &yamlReader{file: "goal", maxSize: MaxSize}, nodes: nodes}
	var predicates []predicate
	var descriptions []string
	v := s.resolveAliases(s.parseYAML([]byte(text)), "expect")
	s.parseMapping(v, "a goal", s.stateKeys(func(v yamlValue, text string, c predicate) {
		if c.modelCheckError != "" {
			s.addError(v.at, "%s: the model checker cannot search for this, because %s", text, c.modelCheckError)
		}
		predicates, descriptions = append(predicates, c), append(descriptions, text)
	})...)
	if len(s.errs) > 0 {
		return Condition{}, s.errs
	}
	if len(predicates) == 0 {
		return Condition{}, errors.New("the goal is empty: give a condition, such as {roles: {N-3: leader}}")
	}
	return Condition{strings.Join(descriptions, "; "), func(state *trace.State) bool { return allHold(predicates, state) }, requirementsOfAll(predicates)}, nil
}
