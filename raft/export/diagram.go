package export

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// diagram is the sequence diagram of one section of a run, independent of the output format. Its
// text is not escaped, so each format's writer must escape it.
type diagram struct {
	title    string
	nodes    int
	elements []diagramElement
}

// diagramElement is a message arrow or a note in a sequence diagram.
type diagramElement struct {
	arrow       bool
	text        string
	message     trace.MessageID // message is the ID of an arrow's message.
	from, to    raft.NodeID     // An arrow points from the sender (from) to the receiver (to).
	reply       bool            // A reply is drawn with a dashed line.
	status      deliveryStatus
	first, last raft.NodeID // A note spans the lifelines from first to last.
	category    noteCategory

	besidePrevious bool // besidePrevious is true if a note may be drawn at the same height as the note before it.
}

// deliveryStatus says how a message arrow ends.
type deliveryStatus uint8

const (
	delivered deliveryStatus = iota
	lost
	inFlight // The message is still in flight at the end of the diagram.
)

// noteCategory is the subject of a note, which determines its color.
type noteCategory uint8

const (
	stateNote noteCategory = iota
	messageNote
	faultNote
	networkNote
	editNote
	violationNote
)

// buildDiagrams returns one sequence diagram for each section in parts. A message's arrow is at the event
// that delivers or loses it. If the message is still in flight at the end of the section that sends it,
// that section also has an arrow, at the send event.
//
// If joined is true, the caller combines the diagrams into one, so no message gets two arrows.
func buildDiagrams(d Document, parts []runSection, joined bool) []diagram {
	w := diagramBuilder{journal: d.Journal, joined: joined, lifetimes: messageLifetimes(d.Journal)}
	out := make([]diagram, len(parts))
	for i := range parts {
		p := &parts[i]
		w.startSection(p)
		if slices.ContainsFunc(w.state.Nodes, func(n trace.NodeState) bool { return n.CurrentTerm > 0 }) {
			w.addNodeStates()
		}
		for seq := w.first; seq <= w.last; seq++ {
			e := w.journal.Event(seq)
			w.addEvent(e)
			w.addCitation(e, p.cited)
			w.addViolations(e, p.violations)
		}
		if len(w.elements) == 0 {
			w.addNodeStates()
		}
		title := p.heading()
		if name := collapseWhitespace(d.Title); title == "" || name != "" {
			title = strings.Trim(name+" - "+title, " -")
		}
		out[i] = diagram{title: title, nodes: d.Journal.TotalNodes(), elements: w.elements}
	}
	return out
}

// messageLifetime holds the events at which a message was sent and at which it was delivered or
// lost.
type messageLifetime struct {
	sent, ended int // sent and ended are event numbers. Each is 0 if that event has not happened.
}

// messageLifetimes returns the lifetime of every message in j, indexed by message ID.
func messageLifetimes(j *trace.Journal) map[trace.MessageID]messageLifetime {
	lifetimes := map[trace.MessageID]messageLifetime{}
	for e := range j.Events(0) {
		switch e.Kind {
		case trace.ClientRequest, trace.Duplicate:
			for _, m := range e.NewMessages {
				if e.Kind == trace.ClientRequest || lifetimes[e.Message].sent != 0 {
					lifetimes[m.ID] = messageLifetime{sent: e.Seq}
				}
			}
		case trace.Send:
			lifetimes[e.Message] = messageLifetime{sent: e.Seq}
		case trace.Handle, trace.Lose, trace.Drop:
			lifetimes[e.Message] = messageLifetime{lifetimes[e.Message].sent, e.Seq}
		}
	}
	return lifetimes
}

// diagramBuilder converts the events of one section of a run to diagram elements.
type diagramBuilder struct {
	journal        *trace.Journal
	joined         bool
	lifetimes      map[trace.MessageID]messageLifetime
	state          *trace.State
	first, last    int                    // first and last are the numbers of the current section's first and last events.
	lastTransition [raft.MaxNodes + 1]int // lastTransition holds the last event in the section that changed each node's role or term.
	elements       []diagramElement
	// newestDelivered holds the newest message that the section has delivered for each sender and receiver, ignoring duplicates.
	newestDelivered map[[2]raft.NodeID]trace.MessageID
}

func (w *diagramBuilder) startSection(p *runSection) {
	w.first, w.last = p.table.First, p.last
	w.state = w.journal.StateAt(w.first - 1)
	w.lastTransition = [raft.MaxNodes + 1]int{}
	w.elements = nil
	w.newestDelivered = map[[2]raft.NodeID]trace.MessageID{}
}

// addNodeStates adds a note with the current state of each node.
func (w *diagramBuilder) addNodeStates() {
	for i := 1; i < len(w.state.Nodes); i++ {
		n := &w.state.Nodes[i]
		w.addNote(stateNote, n.ID, labelState(n))
		w.elements[len(w.elements)-1].besidePrevious = i > 1
	}
}

func (w *diagramBuilder) addNote(t noteCategory, at raft.NodeID, text string) {
	w.elements = append(w.elements, diagramElement{category: t, first: at, last: at, text: text})
}

func (w *diagramBuilder) addEvent(e *trace.Event) {
	var before trace.NodeState
	isNode := e.Node >= 1 && int(e.Node) < len(w.state.Nodes)
	if isNode {
		before = w.state.Nodes[e.Node]
	}
	w.state.Apply(e)
	if isNode && changesRoleOrTerm(e) {
		w.lastTransition[e.Node] = e.Seq
	}
	switch e.Kind {
	case trace.Handle:
		w.addArrow(e.Message, delivered)
	case trace.Lose, trace.Drop:
		w.addArrow(e.Message, lost)
	case trace.Send, trace.ClientRequest:
		w.addIfInFlight(messageOf(e), e)
	case trace.Duplicate:
		w.addNote(messageNote, e.NewMessages[0].To, eventSentence(w.journal, e))
		w.addIfInFlight(e.NewMessages[0].ID, e)
	case trace.HoldAtLink:
		w.addHold(e)
	case trace.Release:
		if !w.endsInSection(e.Message) { // Otherwise, the message's arrow shows that it was released.
			w.addNote(messageNote, e.Node, eventSentence(w.journal, e))
		}
	case trace.Delay, trace.Reorder, trace.Abandon:
		w.addNote(messageNote, e.Node, eventSentence(w.journal, e))
	case trace.Crash, trace.Wipe, trace.Fault, trace.AddNode, trace.Pause, trace.Resume, trace.ConfigureLink:
		w.addNote(faultNote, e.Node, w.timedSentence(e))
	case trace.Restart:
		w.addNote(faultNote, e.Node, w.timedSentence(e)+"\n"+labelTerm(&w.state.Nodes[e.Node])+"\n"+labelLog(&w.state.Nodes[e.Node]))
	case trace.Network, trace.ConfigureNetwork, trace.Clock:
		if _, changed := e.Value(trace.Timers); changed || e.Kind != trace.Clock {
			last := raft.NodeID(w.journal.TotalNodes())
			w.elements = append(w.elements, diagramElement{category: networkNote, first: 1, last: last, text: w.timedSentence(e)})
		}
	case trace.Edit, trace.Configure:
		text := eventSentence(w.journal, e)
		for note := range e.Notes.All() {
			if note.Code == raft.NoteConfigurationForced {
				text = note.String()
			}
		}
		w.addNote(editNote, e.Node, strings.Join(append([]string{text}, labelChanges(e, &before, &w.state.Nodes[e.Node])...), "\n"))
	}
	switch e.Kind {
	case trace.Timeout, trace.Heartbeat, trace.Handle, trace.StepDown,
		trace.Compact, trace.Transfer, trace.Flush, trace.MembershipRequest, trace.Tick, trace.LossReport:
		if isNode {
			w.addDecisionNote(e, &before)
		}
	}
}

func changesRoleOrTerm(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(c trace.Change) bool { return c.Field == trace.Role || c.Field == trace.CurrentTerm })
}

// timedSentence returns the sentence for e, with its time if the clock has advanced.
func (w *diagramBuilder) timedSentence(e *trace.Event) string {
	if e.Time == 0 {
		return eventSentence(w.journal, e)
	}
	return fmt.Sprintf("%s at %d ms", eventSentence(w.journal, e), e.Time)
}

// isForcedElection reports whether the election at e was started by a request rather than by a
// timeout.
func isForcedElection(e *trace.Event) bool {
	for n := range e.Notes.All() {
		if n.Code.Kind().Flags&raft.ForcedElection != 0 {
			return true
		}
	}
	return false
}

// addDecisionNote adds a note with the node's state changes at e and its reasons for rejecting or
// ignoring a message.
func (w *diagramBuilder) addDecisionNote(e *trace.Event, before *trace.NodeState) {
	var lines []string
	if e.Kind != trace.Handle {
		lines = append(lines, w.timedSentence(e))
	}
	lines = append(lines, labelChanges(e, before, &w.state.Nodes[e.Node])...)
	for n := range e.Notes.All() {
		if reason := labelReason(n); reason != "" {
			lines = append(lines, reason)
		}
	}
	if len(lines) > 0 {
		w.addNote(stateNote, e.Node, strings.Join(lines, "\n"))
	}
}

// addIfInFlight shows a message that e puts in flight, unless the current section delivers or loses it.
// If a later section of the same diagram has the message's arrow, a note stands in for it.
func (w *diagramBuilder) addIfInFlight(id trace.MessageID, e *trace.Event) {
	f := w.lifetimes[id]
	if f.sent == 0 || w.endsInSection(id) {
		return
	}
	if f.ended == 0 || !w.joined {
		w.addArrow(id, inFlight)
	} else if e.Kind != trace.Duplicate {
		w.addNote(messageNote, w.journal.Message(id).From, eventSentence(w.journal, e))
	}
}

// endsInSection reports whether a message is delivered or lost by the end of the current section.
func (w *diagramBuilder) endsInSection(id trace.MessageID) bool {
	ended := w.lifetimes[id].ended
	return ended != 0 && ended <= w.last
}

// inFlightRemark follows the label of an arrow whose message is still in flight.
const inFlightRemark = "still in flight"

// addHold shows that a cut link holds e's message. If the message's arrow is the last element, its remark says so instead of a note.
func (w *diagramBuilder) addHold(e *trace.Event) {
	last := len(w.elements) - 1
	if last < 0 || w.elements[last].message != e.Message {
		w.addNote(messageNote, e.Node, eventSentence(w.journal, e))
		return
	}
	arrow := &w.elements[last]
	arrow.text = strings.TrimSuffix(arrow.text, inFlightRemark+")") + "held on a cut link)"
	arrow.message = 0 // The remark is replaced only once.
}

func (w *diagramBuilder) addArrow(id trace.MessageID, end deliveryStatus) {
	m, lifetime := w.journal.Message(id), w.lifetimes[id]
	var remarks []string
	if m.Foreign != nil && m.Foreign.Name != "" && m.Foreign.Name != m.TypeName() {
		remarks = append(remarks, m.Foreign.Name)
	}
	if m.DuplicateOf != 0 {
		remarks = append(remarks, "duplicate")
	}
	// An arrow is drawn where its message ends, so it must not suggest that the sender sent it in its current role and term.
	senderMovedOn := m.From <= raft.MaxNodes && w.lastTransition[m.From] > lifetime.sent
	link := [2]raft.NodeID{m.From, m.To}
	if end == delivered && m.DuplicateOf == 0 {
		w.newestDelivered[link] = max(w.newestDelivered[link], id)
	}
	switch {
	case end == inFlight:
		remarks = append(remarks, inFlightRemark)
	case lifetime.sent == 0:
		remarks = append(remarks, "in the outbox")
	case id < w.newestDelivered[link]:
		remarks = append(remarks, "sent earlier", "overtaken")
	case lifetime.sent < w.first, senderMovedOn:
		remarks = append(remarks, "sent earlier")
	}
	switch {
	case end == lost && w.journal.Event(lifetime.ended).Kind == trace.Drop:
		remarks = append(remarks, "dropped")
	case end == lost:
		remarks = append(remarks, "lost")
	}
	involvesClient := m.From.IsClient() || m.To.IsClient()
	if involvesClient && w.state.Time > 0 {
		remarks = append(remarks, fmt.Sprintf("at %d ms", w.state.Time))
	}
	text := m.Render(cmp.Or(m.Form().Signature, m.Form().Summary))
	if len(remarks) > 0 {
		text += "\n(" + strings.Join(remarks, ", ") + ")"
	}
	w.elements = append(w.elements, diagramElement{arrow: true, message: id, from: m.From, to: m.To, reply: m.IsReply(), status: end, text: text})
}
