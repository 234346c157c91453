package lang

import (
	"cmp"
	"errors"
	"slices"

	"raftplay/raft"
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
//
// The runs share their messages through the ID lastShared, and such a message matches only itself. For any other
// message, mapNode returns the node of the second run that takes the place of its sender or receiver.
func TranslateAction(
	a sim.Action, from, to *trace.State, lastShared trace.MessageID, mapNode func(raft.NodeID) raft.NodeID,
) (sim.Action, error) {
	unshared := func(state *trace.State) []pendingMessage {
		return slices.DeleteFunc(pendingMessages(state), func(m pendingMessage) bool { return m.ID <= lastShared })
	}

	for _, id := range []*trace.MessageID{&a.Message, &a.After} {
		if *id == 0 {
			continue
		}
		if *id <= lastShared && to.FindPending(*id) != nil {
			continue
		}
		translated := translateMessageID(*id, unshared(from), unshared(to), mapNode)
		if translated == 0 {
			return a, errors.New("no equivalent message is pending")
		}
		*id = translated
	}
	return a, nil
}

// translateMessageID finds message id among the pending messages of one run (from), and returns the
// ID of the equivalent pending message in another run (to). It returns 0 if there is none.
func translateMessageID(
	id trace.MessageID, from, to []pendingMessage, mapNode func(raft.NodeID) raft.NodeID,
) trace.MessageID {
	i := slices.IndexFunc(from, func(m pendingMessage) bool { return m.ID == id })
	if i < 0 {
		return 0
	}
	m := from[i]

	// The equivalent message has the same position among the messages that match a selector.
	findMatch := func(selector messageSelector) trace.MessageID {
		position := selector.countMatches(from[:i+1])
		selector.from, selector.to = mapNode(m.From), mapNode(m.To)
		return selector.nthMatch(to, position)
	}
	anyTerm := messageSelector{scope: inAnyQueue, kind: m.Type, from: m.From, to: m.To}
	sameTerm := anyTerm
	sameTerm.term = m.Term
	return cmp.Or(findMatch(sameTerm), findMatch(anyTerm))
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
			n--
			if n == 0 {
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
