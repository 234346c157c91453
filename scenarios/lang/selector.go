package lang

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// queueScope restricts the queues in which a selector looks for messages.
type queueScope uint8

const (
	noMessageScope queueScope = iota
	inAnyQueue
	inOutbox
	inInbox
	headOfInbox
	atClient
)

// messageSelector identifies pending messages, either by ID or by their properties. A field with
// the zero value matches any message.
type messageSelector struct {
	id       trace.MessageID
	scope    queueScope
	node     raft.NodeID // the inbox's node if scope is headOfInbox, or the response's sender if scope is atClient
	from, to raft.NodeID
	kind     raft.MessageType
	term     raft.Term
	nth      int // 1-based position among the matches, oldest first; 0 also means the first
	all      bool
}

// findMessages returns the IDs of the pending messages that the selector matches. Finding no match
// is an error, unless the selector's all field is true.
// A selector with an ID returns it without checking that the message is pending.
func (p *messageSelector) findMessages(s *trace.State) ([]trace.MessageID, error) {
	if p.id != 0 {
		return []trace.MessageID{p.id}, nil
	}
	if p.scope == headOfInbox {
		for _, m := range nodeState(s, p.node).Inbox.All() {
			if m.Hold == trace.NotHeld {
				return []trace.MessageID{m.ID}, nil
			}
		}
		return nil, sim.RejectNoMessage.Errorf("the inbox of %s has no deliverable message (%s)",
			p.node, describePending(s))
	}

	var found []trace.MessageID
	for _, m := range pendingMessages(s) {
		if p.matches(m) {
			found = append(found, m.ID)
		}
	}
	if p.all {
		return found, nil
	}
	at := max(p.nth, 1) - 1 // nth counts from 1, and 0 also means the first match.
	if at < len(found) {
		return found[at : at+1], nil
	}
	return nil, sim.RejectNoMessage.Errorf("no pending message matches (%s)", describePending(s))
}

// matches reports whether m is in the selector's queue and has its properties, of which a zero value matches anything.
// It ignores the ID, nth and the scope headOfInbox, which [messageSelector.findMessages] handles.
func (p *messageSelector) matches(m pendingMessage) bool {
	switch p.scope {
	case inOutbox:
		if !m.outbox {
			return false
		}
	case inInbox:
		if m.outbox {
			return false
		}
	case atClient:
		return m.To.IsClient() && (p.node == raft.None || m.From == p.node)
	}

	switch {
	case p.from != raft.None && m.From != p.from:
		return false
	case p.to != raft.None && m.To != p.to:
		return false
	case p.kind != 0 && m.Type != p.kind:
		return false
	}
	return p.term == 0 || m.Term == p.term
}

// pendingMessage is a message in an inbox or an outbox.
type pendingMessage struct {
	trace.Packet
	outbox bool
}

// pendingMessages returns all pending messages, oldest first. A message that a reorder action moved
// behind another message is listed right after that message.
func pendingMessages(s *trace.State) []pendingMessage {
	var out []pendingMessage
	for i := range s.Nodes {
		for _, p := range s.Nodes[i].Outbox.All() {
			out = append(out, pendingMessage{Packet: p, outbox: true})
		}
		for _, p := range s.Nodes[i].Inbox.All() {
			out = append(out, pendingMessage{Packet: p})
		}
	}
	for _, p := range s.Client.All() {
		out = append(out, pendingMessage{Packet: p})
	}

	slices.SortStableFunc(out, func(a, b pendingMessage) int { return int(a.OrderKey()) - int(b.OrderKey()) })
	return out
}

// describePending lists the first few pending messages, for use in an error.
func describePending(s *trace.State) string {
	all := pendingMessages(s)
	if len(all) == 0 {
		return "no messages are pending"
	}
	const maxListed = 8
	var parts []string
	for _, m := range all[:min(len(all), maxListed)] {
		parts = append(parts, fmt.Sprintf("m%d %s %s to %s", m.ID, m.Type, m.From, m.To))
	}
	if len(all) > maxListed {
		parts = append(parts, fmt.Sprintf("and %d more", len(all)-maxListed))
	}
	return "pending: " + strings.Join(parts, ", ")
}

// selectorKeyParser returns the parse function for one key of a step's message selector, such as
// "from" or "after". It returns nil if the step does not accept that key.
func (s *scenarioReader) selectorKeyParser(name string, step *Step) func(yaml.Value) {
	p := step.message
	if name == "after" {
		step.after = &messageSelector{scope: inAnyQueue}
		return func(v yaml.Value) { s.parseSelector(name, v, step.after) }
	}
	if p == nil || p.scope != inAnyQueue {
		return nil
	}
	return s.selectorFieldParser(name, p)
}

// parseMessageID parses an ID such as m17 into p.
func (s *scenarioReader) parseMessageID(v yaml.Value, p *messageSelector) {
	if !s.requireScalar(v, "a message ID such as m17") || reportSchema(v, patternSchema(`^m[0-9]+$`)) {
		return
	}

	digits, hasPrefix := strings.CutPrefix(v.Text, "m")
	n, err := strconv.ParseUint(digits, 10, 32)
	if err != nil || n == 0 || !hasPrefix {
		s.addError(v.At, "expected a message ID such as m17, got %q", v.Text)
	}
	p.id = trace.MessageID(n)
}

// maxNth is the highest value of the selector key "nth".
const maxNth = 10_000

// selectorFieldParser returns a function that parses the named selector key, such as "from", and
// stores its value in p. It returns nil if name is not a selector key.
func (s *scenarioReader) selectorFieldParser(name string, p *messageSelector) func(yaml.Value) {
	switch name {
	case "message":
		return func(v yaml.Value) { s.parseMessageID(v, p) }
	case "from":
		return func(v yaml.Value) { p.from = s.parseEndpoint(v) }
	case "to":
		return func(v yaml.Value) { p.to = s.parseEndpoint(v) }
	case "type":
		return func(v yaml.Value) { p.kind = s.parseMessageType(v) }
	case "term":
		return func(v yaml.Value) { p.term = raft.Term(s.parseUint(v, 1, maxCount)) }
	case "queue":
		return func(v yaml.Value) {
			p.scope = inInbox
			if s.parseKeyword(v, "inbox", "outbox") == "outbox" {
				p.scope = inOutbox
			}
		}
	case "nth":
		return func(v yaml.Value) { p.nth = int(s.parseUint(v, 1, maxNth)) }
	case "all":
		return func(v yaml.Value) { p.all = s.parseBool(v) }
	}
	return nil
}

// parseSelector parses a selector for a single message: either an ID or a mapping of properties.
func (s *scenarioReader) parseSelector(what string, v yaml.Value, p *messageSelector) {
	if v.Kind == yaml.Scalar {
		s.parseMessageID(v, p)
		return
	}

	var keys []keySpec
	given := map[string]bool{}
	for _, name := range selectorKeyNames {
		if name == "all" {
			continue
		}
		keys = append(keys, trackedKey(name, s.selectorFieldParser(name, p), given))
	}
	s.parseMapping(v, what, keys...)
	s.validateSelector(what, v.At, p, given)
}

// trackedKey returns a key that is parsed by read, and that records in given that it is present.
func trackedKey(name string, read func(yaml.Value), given map[string]bool) keySpec {
	return keySpec{name, func(v yaml.Value) {
		given[name] = true
		read(v)
	}}
}

// validateSelector reports a selector that is empty or has conflicting keys.
func (s *scenarioReader) validateSelector(what string, at yaml.Position, p *messageSelector, given map[string]bool) {
	keyCount := 0
	for _, name := range selectorKeyNames {
		if given[name] {
			keyCount++
		}
	}
	switch {
	case keyCount == 0:
		s.addError(at, "%s needs a message: give its ID, or any of the keys from, to, type, term, queue, nth and all",
			what)
	case given["message"] && keyCount > 1:
		s.addError(at, "%s selects a message by ID: remove the other selector keys", what)
	case p.all && p.nth != 0:
		s.addError(at, "%s: use either nth or all, not both", what)
	}
}

// parseEndpoint parses the name of a node or a client.
func (s *scenarioReader) parseEndpoint(v yaml.Value) raft.NodeID {
	if _, isClient := lookupClient(v.Text); isClient {
		return s.parseClient(v)
	}
	if isProbe(v) {
		s.parseClient(v) // The JSON Schema needs both alternatives.
	}
	return s.parseNode(v)
}
