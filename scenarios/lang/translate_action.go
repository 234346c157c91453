package lang

import (
	"cmp"
	"fmt"
	"slices"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// TranslateAction converts an action from one run into the equivalent action for another run. The
// from and to arguments are the current states of the two runs.
//
// Message IDs differ between runs with different rules, so a message is matched by type, sender and
// receiver, and by term if a message of that term is pending. If the action refers to the nth
// oldest match in one run, the result refers to the nth oldest in the other. TranslateAction
// returns an error if no such message is pending.
func TranslateAction(a sim.Action, from, to *trace.State) (sim.Action, error) {
	return TranslateAfterFork(a, from, to, 0)
}

// TranslateAfterFork is like [TranslateAction] for two runs that share their messages through the ID lastShared.
// Such a message matches only itself.
func TranslateAfterFork(a sim.Action, from, to *trace.State, lastShared trace.MessageID) (sim.Action, error) {
	for _, id := range []*trace.MessageID{&a.Message, &a.After} {
		if *id == 0 {
			continue
		}
		cannotMatch := func(m pendingMessage) bool { return m.ID != *id && min(m.ID, *id) <= lastShared }
		translated := translateMessageID(*id, slices.DeleteFunc(pendingMessages(from), cannotMatch), slices.DeleteFunc(pendingMessages(to), cannotMatch))
		if translated == 0 {
			return a, fmt.Errorf("no equivalent message is pending (%s)", describePending(to))
		}
		*id = translated
	}
	return a, nil
}

// translateMessageID finds message id among the pending messages of one run (from), and returns the
// ID of the equivalent pending message in another run (to). It returns 0 if there is none.
func translateMessageID(id trace.MessageID, from, to []pendingMessage) trace.MessageID {
	i := slices.IndexFunc(from, func(m pendingMessage) bool { return m.ID == id })
	if i < 0 {
		return 0
	}
	m := from[i]
	p := messageSelector{scope: inAnyQueue, kind: m.Type, from: m.From, to: m.To}
	ofTerm := p
	ofTerm.term = m.Term
	return cmp.Or(ofTerm.nthMatch(to, ofTerm.countMatches(from[:i+1])), p.nthMatch(to, p.countMatches(from[:i+1])))
}

// countMatches returns the number of messages that match the selector.
func (p *messageSelector) countMatches(messages []pendingMessage) (n int) {
	for _, m := range messages {
		if p.matches(m) {
			n++
		}
	}
	return n
}

// nthMatch returns the ID of the nth matching message, counting from 1, or 0 if there are fewer
// matches.
func (p *messageSelector) nthMatch(messages []pendingMessage, n int) trace.MessageID {
	for _, m := range messages {
		if p.matches(m) {
			if n--; n == 0 {
				return m.ID
			}
		}
	}
	return 0
}

// StepText formats action a as a scenario step. The state s is used to describe the messages that a
// refers to.
func StepText(a sim.Action, s *trace.State) string {
	text, err := formatStep(a, s)
	if err != nil {
		return stepName(a)
	}
	return text
}
