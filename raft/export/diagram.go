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
	builder := diagramBuilder{journal: d.Journal, joined: joined, lifetimes: messageLifetimes(d.Journal)}
	diagrams := make([]diagram, len(parts))
	for i := range parts {
		section := &parts[i]
		diagrams[i] = diagram{
			title:    diagramTitle(d.Title, section),
			nodes:    d.Journal.TotalNodes(),
			elements: builder.buildSection(section),
		}
	}
	return diagrams
}

// diagramTitle joins the title of a run and the heading of a section, either of which may be empty.
func diagramTitle(runTitle string, section *runSection) string {
	runTitle = collapseWhitespace(runTitle)
	if runTitle == "" {
		return section.heading()
	}
	return strings.Trim(runTitle+" - "+section.heading(), " -")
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
			// A client's request is in flight at once, and a duplicate is if its original has been sent.
			isInFlight := e.Kind == trace.ClientRequest || lifetimes[e.Message].sent != 0
			if isInFlight {
				for _, m := range e.NewMessages {
					lifetimes[m.ID] = messageLifetime{sent: e.Seq}
				}
			}
		case trace.Send:
			lifetimes[e.Message] = messageLifetime{sent: e.Seq}
		case trace.Handle, trace.Lose, trace.Drop:
			lifetimes[e.Message] = messageLifetime{sent: lifetimes[e.Message].sent, ended: e.Seq}
		}
	}
	return lifetimes
}

// diagramBuilder converts the events of one section of a run to diagram elements.
type diagramBuilder struct {
	journal   *trace.Journal
	joined    bool
	lifetimes map[trace.MessageID]messageLifetime
	state     *trace.State
	// first and last are the numbers of the current section's first and last events.
	first, last int
	// lastTransition holds the last event in the section that changed each node's role or term.
	lastTransition [raft.MaxNodes + 1]int
	elements       []diagramElement
	// newestDelivered holds the newest message that the section has delivered for each sender and
	// receiver, ignoring duplicates.
	newestDelivered map[[2]raft.NodeID]trace.MessageID
}

// buildSection returns the elements of one section's diagram.
func (w *diagramBuilder) buildSection(section *runSection) []diagramElement {
	w.startSection(section)

	// A diagram that starts in the middle of a run first shows where each node stands.
	hasHistory := slices.ContainsFunc(w.state.Nodes, func(n trace.NodeState) bool { return n.CurrentTerm > 0 })
	if hasHistory {
		w.addNodeStates()
	}

	for seq := w.first; seq <= w.last; seq++ {
		e := w.journal.Event(seq)
		w.addEvent(e)
		w.addCitation(e, section.cited)
		w.addViolations(e, section.violations)
	}

	if len(w.elements) == 0 { // The diagram would otherwise be empty.
		w.addNodeStates()
	}
	return w.elements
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

// addWideNote adds a note that spans the lifelines of all nodes.
func (w *diagramBuilder) addWideNote(category noteCategory, text string) {
	lastNode := raft.NodeID(w.journal.TotalNodes())
	w.elements = append(w.elements, diagramElement{category: category, first: 1, last: lastNode, text: text})
}

// addEvent advances w.state past e, and adds the elements that show the event and its node's reaction.
func (w *diagramBuilder) addEvent(e *trace.Event) {
	// An event can also belong to a client or to the whole cluster.
	isAtNode := e.Node != raft.None && int(e.Node) < len(w.state.Nodes)
	var before trace.NodeState
	if isAtNode {
		before = w.state.Nodes[e.Node]
	}
	w.state.Apply(e)
	if isAtNode && changesRoleOrTerm(e) {
		w.lastTransition[e.Node] = e.Seq
	}

	w.addMessageEvent(e)
	w.addIntervention(e, &before)
	if isAtNode && promptsDecision(e.Kind) {
		w.addDecisionNote(e, &before)
	}
}

// addMessageEvent shows what e does to a message. It ignores the other kinds of event.
func (w *diagramBuilder) addMessageEvent(e *trace.Event) {
	switch e.Kind {
	case trace.Handle:
		w.addArrow(e.Message, delivered)
	case trace.Lose, trace.Drop:
		w.addArrow(e.Message, lost)
	case trace.Send, trace.ClientRequest:
		w.addIfInFlight(messageOf(e), e)
	case trace.Duplicate:
		duplicate := e.NewMessages[0]
		w.addNote(messageNote, duplicate.To, eventSentence(w.journal, e))
		w.addIfInFlight(duplicate.ID, e)
	case trace.HoldAtLink:
		w.addHold(e)
	case trace.Release:
		if !w.endsInSection(e.Message) { // Otherwise, the message's arrow shows that it was released.
			w.addNote(messageNote, e.Node, eventSentence(w.journal, e))
		}
	case trace.Delay, trace.Reorder, trace.Abandon:
		w.addNote(messageNote, e.Node, eventSentence(w.journal, e))
	}
}

// addIntervention adds a note if e is a fault or another change from outside the protocol. before is
// the state of e's node before the event.
func (w *diagramBuilder) addIntervention(e *trace.Event, before *trace.NodeState) {
	switch e.Kind {
	case trace.Crash, trace.Wipe, trace.Fault, trace.AddNode, trace.Pause, trace.Resume, trace.ConfigureLink:
		w.addNote(faultNote, e.Node, w.timedSentence(e))
	case trace.Restart:
		node := &w.state.Nodes[e.Node]
		w.addNote(faultNote, e.Node, w.timedSentence(e)+"\n"+labelTerm(node)+"\n"+labelLog(node))
	case trace.Network, trace.ConfigureNetwork:
		w.addWideNote(networkNote, w.timedSentence(e))
	case trace.Clock:
		if _, togglesTimers := e.Value(trace.Timers); togglesTimers {
			w.addWideNote(networkNote, w.timedSentence(e))
		}
	case trace.Edit, trace.Configure:
		w.addEditNote(e, before)
	}
}

// addEditNote adds a note with a summary of the manual change e, followed by its effects on the node,
// whose earlier state is before.
func (w *diagramBuilder) addEditNote(e *trace.Event, before *trace.NodeState) {
	summary := eventSentence(w.journal, e)
	for note := range e.Notes.All() {
		if note.Code == raft.NoteConfigurationForced { // This note is more specific than the event's sentence.
			summary = note.String()
		}
	}

	changes := labelChanges(e, before, &w.state.Nodes[e.Node])
	lines := append([]string{summary}, changes...)
	w.addNote(editNote, e.Node, strings.Join(lines, "\n"))
}

// promptsDecision reports whether an event of the given kind is an input that a node's Raft code reacts to.
func promptsDecision(kind trace.Kind) bool {
	switch kind {
	case trace.Timeout, trace.Heartbeat, trace.Handle, trace.StepDown,
		trace.Compact, trace.Transfer, trace.Flush, trace.MembershipRequest, trace.Tick, trace.LossReport:
		return true
	}
	return false
}

func changesRoleOrTerm(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(c trace.Change) bool {
		return c.Field == trace.Role || c.Field == trace.CurrentTerm
	})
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
	lifetime := w.lifetimes[id]
	wasSent := lifetime.sent != 0
	if !wasSent || w.endsInSection(id) {
		return
	}

	hasLaterArrow := w.joined && lifetime.ended != 0
	if !hasLaterArrow {
		w.addArrow(id, inFlight)
	} else if e.Kind != trace.Duplicate { // A duplicate already has a note.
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

// addHold shows that a cut link holds e's message. If the message's arrow is the last element, its remark
// says so instead of a note.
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

// addArrow adds the arrow of a message, labeled with its contents and any remarks in parentheses.
func (w *diagramBuilder) addArrow(id trace.MessageID, status deliveryStatus) {
	m := w.journal.Message(id)
	if status == delivered && m.DuplicateOf == 0 {
		link := [2]raft.NodeID{m.From, m.To}
		w.newestDelivered[link] = max(w.newestDelivered[link], id)
	}

	form := m.Form()
	text := m.Render(cmp.Or(form.Signature, form.Summary))
	if remarks := w.arrowRemarks(m, status); len(remarks) > 0 {
		text += "\n(" + strings.Join(remarks, ", ") + ")"
	}

	w.elements = append(w.elements, diagramElement{
		arrow:   true,
		message: id,
		from:    m.From,
		to:      m.To,
		reply:   m.IsReply(),
		status:  status,
		text:    text,
	})
}

// arrowRemarks returns the facts about m that follow the label of its arrow, in display order.
func (w *diagramBuilder) arrowRemarks(m trace.Message, status deliveryStatus) []string {
	var remarks []string
	hasOwnName := m.Foreign != nil && m.Foreign.Name != "" && m.Foreign.Name != m.TypeName()
	if hasOwnName {
		remarks = append(remarks, m.Foreign.Name)
	}
	if m.DuplicateOf != 0 {
		remarks = append(remarks, "duplicate")
	}

	if status == inFlight {
		remarks = append(remarks, inFlightRemark)
	} else {
		remarks = append(remarks, w.sendTimeRemarks(m)...)
	}
	if status == lost {
		lastEvent := w.journal.Event(w.lifetimes[m.ID].ended)
		if lastEvent.Kind == trace.Drop {
			remarks = append(remarks, "dropped")
		} else {
			remarks = append(remarks, "lost")
		}
	}

	involvesClient := m.From.IsClient() || m.To.IsClient()
	if involvesClient && w.state.Time > 0 {
		remarks = append(remarks, fmt.Sprintf("at %d ms", w.state.Time))
	}
	return remarks
}

// sendTimeRemarks returns the remarks about when m was sent, if any. An arrow is drawn where its message
// ends, so it must not suggest that the sender has just sent it, in its current role and term.
func (w *diagramBuilder) sendTimeRemarks(m trace.Message) []string {
	sendEvent := w.lifetimes[m.ID].sent
	if sendEvent == 0 { // The message was never sent.
		return []string{"in the outbox"}
	}

	link := [2]raft.NodeID{m.From, m.To}
	if m.ID < w.newestDelivered[link] { // Newer messages have higher IDs.
		return []string{"sent earlier", "overtaken"}
	}

	isFromNode := m.From <= raft.MaxNodes
	senderMovedOn := isFromNode && w.lastTransition[m.From] > sendEvent
	isFromEarlierSection := sendEvent < w.first
	if isFromEarlierSection || senderMovedOn {
		return []string{"sent earlier"}
	}
	return nil
}
