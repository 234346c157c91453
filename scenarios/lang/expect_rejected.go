package lang

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft/sim"
	"raftplay/scenarios/lang/yaml"
)

// parseRejected parses the "rejected" expectation: steps that the cluster must reject, each with an
// optional code, as in {heartbeat: N-2, reason: not-leader}.
func (s *scenarioReader) parseRejected(v yaml.Value, add addExpectationFunc) {
	s.forEachItem(v, func(item yaml.Value) { s.parseRejectedStep(item, add) })
}

// parseRejectedStep parses one item of "rejected". A step with a list of nodes adds an expectation for each node.
func (s *scenarioReader) parseRejectedStep(item yaml.Value, add addExpectationFunc) {
	if reportSchema(item, refTo("rejected-step")) {
		return
	}

	// Without its reason, the item is an ordinary step. Remove the key from a copy, because the
	// item may be parsed again.
	var reason sim.RejectionCode
	if f := item.FindField("reason"); f != nil {
		reason = s.parseRejectionCode(f.Value)
		item.Fields = slices.Clone(item.Fields)
		item.RemoveField("reason")
	}

	s.steps++
	step, ok := s.parseStep(item)
	if !ok {
		return
	}
	if step.Expect != nil || step.Question != nil || step.repeat != nil {
		s.addError(item.At, "\"rejected\" needs an action, not an expect, question, repeat or task step")
	}

	for _, part := range step.split() {
		text := "“" + part.Text + "”" + part.listItem + " is rejected"
		if reason != "" {
			text += " with reason " + string(reason)
		}
		add(item, text, rejectionPredicate(part, reason))
	}
}

// rejectionPredicate holds if the cluster rejects step for the given reason, or for any reason if that is "".
func rejectionPredicate(step Step, reason sim.RejectionCode) predicate {
	return predicate{
		holds: func(m *evalContext) bool {
			err, changed := step.dryRun(m)
			if err == nil || changed {
				return false
			}
			return reason == "" || sim.RejectionOf(err) == reason
		},
		describeActual: func(m *evalContext) string {
			err, changed := step.dryRun(m)
			switch {
			case err == nil:
				return "the step succeeds"
			case changed:
				return fmt.Sprintf("the step is rejected but changes the cluster: %v", err)
			}
			return fmt.Sprintf("%s (%v)", sim.RejectionOf(err), err)
		},
	}
}

// parseRejectionCode parses the reason of a rejected step. It returns "" if v is not a code.
func (s *scenarioReader) parseRejectionCode(v yaml.Value) sim.RejectionCode {
	text := s.parseLine(v)
	if slices.Contains(stepRejectionCodes(), text) {
		return sim.RejectionCode(text)
	}
	if v.Kind == yaml.Scalar {
		s.failUnknownCode(v.At, "reason", text, stepRejectionCodes())
	}
	return ""
}

func stepRejectionCodes() (codes []string) {
	for _, r := range sim.Rejections {
		codes = append(codes, string(r.Code))
	}
	return codes
}

// dryRun applies the step to a copy of the cluster. It returns the step's error, if any, and
// whether the failed step changed the copy.
func (s Step) dryRun(m *evalContext) (err error, changed bool) {
	actions, err := s.actions(m.state)
	if err != nil {
		return err, false
	}

	c := m.cluster.Clone()
	before := c.Fingerprint()
	for _, a := range actions {
		if a.Do == sim.RunPolicy {
			a.Count = 1 // one move is enough, because a scheduling policy can be rejected only before it starts
		}
		if err := c.Apply(a); err != nil && !errors.Is(err, sim.ErrNothingToDo) {
			hasNewEvents := c.Seq() != m.cluster.Seq()
			return err, hasNewEvents || c.Fingerprint() != before
		}
	}
	return nil, false
}
