package checklist

import (
	"cmp"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file follows messages through the journal. Every checklist uses it to say what became of the messages that a
// condition is waiting for.

// delivery is the history of a message and of any copies of it. Its events are sequence numbers, and are 0 if they
// have not happened.
type delivery struct {
	message *raft.Message // message is nil if the message has not been created.
	created int
	handled int           // handled is the event in which the receiver first handled the message or a copy.
	lost    int           // lost is the latest event that discarded the message or a copy.
	pending *trace.Packet // pending is a copy that is still queued, or nil.
}

func (d delivery) isPending() bool { return d.handled == 0 && d.pending != nil }

// messageFilter selects messages.
type messageFilter func(*raft.Message) bool

// isMessage reports whether m has the given type, sender and receiver.
func isMessage(m *raft.Message, kind raft.MessageType, from, to raft.NodeID) bool {
	return m.Type == kind && m.From == from && m.To == to
}

// trackMessages follows the messages that satisfy matches and that were created in event since or later, oldest first.
func (a *advisor) trackMessages(since int, matches messageFilter) (all []delivery) {
	positions := map[trace.MessageID]int{}
	for seq := max(since, 1); seq <= a.state.Seq; seq++ {
		e := a.event(seq)
		switch i, isTracked := positions[e.Message]; {
		case !isTracked:
		case e.Kind == trace.Handle && all[i].handled == 0:
			all[i].handled = seq
		case e.Kind == trace.Lose || e.Kind == trace.Drop:
			all[i].lost = seq
		}
		for _, m := range e.NewMessages {
			if i, isCopy := positions[m.DuplicateOf]; isCopy {
				positions[m.ID] = i
			} else if m.DuplicateOf == 0 && matches(m.Message) {
				positions[m.ID] = len(all)
				all = append(all, delivery{message: m.Message, created: seq})
			}
		}
	}
	for _, p := range a.listPending() {
		if i, isTracked := positions[p.ID]; isTracked {
			all[i].pending = &p
		}
	}
	return all
}

// listPending returns the messages in all queues.
func (a *advisor) listPending() []trace.Packet {
	packets := slices.Clone(a.state.Client.All())
	for i := range a.state.Nodes {
		n := &a.state.Nodes[i]
		packets = append(append(packets, n.Outbox.All()...), n.Inbox.All()...)
	}
	return packets
}

// trackMessage returns the first result of trackMessages, or the zero delivery if there is none.
func (a *advisor) trackMessage(since int, matches messageFilter) delivery {
	if all := a.trackMessages(since, matches); len(all) > 0 {
		return all[0]
	}
	return delivery{}
}

// describeDelivery says why a message that has been created has not been handled. It returns nil if it has been.
func (a *advisor) describeDelivery(d delivery) []string {
	if d.handled != 0 {
		return nil
	}
	m := d.message
	var obstacle []string
	switch {
	case m.To.IsClient():
	case m.From.IsClient():
		obstacle = a.describeLink(m.To, m.To)
	default:
		obstacle = a.describeLink(m.From, m.To)
	}
	if obstacle != nil {
		return obstacle // A message would not arrive now, whatever became of this one.
	}
	return a.describeFate("The", d)
}

// describeFate says what became of a message. article is "The" or "Another". It returns nil if the receiver
// handled the message routinely.
func (a *advisor) describeFate(article string, d delivery) []string {
	subject := article + " " + d.message.Type.String()
	switch {
	case d.handled != 0:
		if e := a.event(d.handled); rankNote(findKeyNote(e)) > routineNote || hasNote(e, isDeviation) {
			return a.describeHandling(e)
		}
		return nil
	case d.pending != nil:
		return []string{a.describePending(subject, d.pending)}
	}
	return []string{a.describeLoss(subject, d.message, a.event(d.lost))}
}

func (a *advisor) describePending(subject string, p *trace.Packet) string {
	isThis := func(other trace.Packet) bool { return other.ID == p.ID }
	switch {
	case p.Hold == trace.HeldOnLink:
		return say("%s from %s to %s is held on a cut link.", subject, p.From, p.To)
	case p.Hold == trace.HeldManually:
		return say("%s from %s to %s is being held.", subject, p.From, p.To)
	case !p.From.IsClient() && slices.ContainsFunc(a.node(p.From).Outbox.All(), isThis):
		return say("%s from %s to %s is still in the outbox.", subject, p.From, p.To)
	case !p.From.IsClient() && !p.To.IsClient() && a.isSlow(a.cluster.MaxLatency(p.From, p.To)):
		return say("%s from %s to %s is in flight on a link whose latency is up to %d ms.", subject, p.From, p.To, a.cluster.MaxLatency(p.From, p.To))
	case a.state.Running && p.Due > a.state.Time:
		return say("%s from %s to %s is in flight and is due in %d ms.", subject, p.From, p.To, p.Due-a.state.Time)
	}
	return say("%s from %s to %s is in flight.", subject, p.From, p.To)
}

// describeLoss says why the event e discarded m.
func (a *advisor) describeLoss(subject string, m *raft.Message, e *trace.Event) string {
	if e.Kind == trace.Drop || m.To.IsClient() { // A client drops the response to a request that it has abandoned.
		return say("%s from %s to %s was dropped.", subject, m.From, m.To)
	}
	if e.Node == m.From {
		return say("%s from %s to %s was lost because its sender crashed before sending it.", subject, m.From, m.To)
	}
	then, cause := a.run.Journal().StateAt(e.Seq), e
	if e.Cause != 0 { // A replay repeats a random loss without a cause.
		cause = a.event(e.Cause)
	}
	isCut := !m.From.IsClient() && then.Links[m.From][m.To] == trace.Cut
	isLostAtOnce := cause.Seq >= e.Seq-1 && cause.Action == e.Action && cause.Move == e.Move
	switch {
	case isCut || cause.Kind == trace.Network:
		return say("%s from %s to %s was lost on a cut link.", subject, m.From, m.To)
	case !then.Nodes[m.To].Up:
		return say("%s from %s to %s was lost while its receiver was down.", subject, m.From, m.To)
	case isLostAtOnce && !m.From.IsClient():
		return say("%s from %s to %s was lost on a lossy link.", subject, m.From, m.To)
	}
	return say("%s from %s to %s was lost because its receiver had left the cluster.", subject, m.From, m.To)
}

// describeHandling says what the receiver did with a message in the event e. It quotes the receiver's notes, which are
// accurate for any combination of rules.
func (a *advisor) describeHandling(e *trace.Event) (details []string) {
	m, note := a.run.Journal().Message(e.Message), findKeyNote(e)
	switch verdict, reason := splitVerdict(note); {
	case note.Code == raft.NoteVoteLogBehind || note.Code == raft.NotePreVoteLogBehind:
		details = append(details, say("%s rejected the request because its log was more up to date: it ended with entry %d from term %d, "+
			"and the candidate’s with entry %d from term %d (§5.4.1).", e.Node, note.Args[2], note.Args[3], note.Args[0], note.Args[1]))
	case verdict == "rejected":
		details = append(details, say("%s rejected the %s from %s: %s.", e.Node, m.Type, m.From, reason))
	case verdict == "ignored":
		details = append(details, say("%s ignored the %s from %s: %s.", e.Node, m.Type, m.From, reason))
	case note.Code != 0:
		details = append(details, say("%s handled the %s from %s: it %s.", e.Node, m.Type, m.From, quoteNote(note)))
	}
	if deviation := findNote(e, isDeviation); deviation.Code != 0 {
		details = append(details, say("%s departed from Raft because %s.", e.Node, quoteNote(deviation)))
	}
	return details
}

// exchange holds a node's attempts to get one thing from another node, and the replies to them, oldest first.
type exchange struct{ requests, replies []delivery }

// trackExchange follows the requests that were created in event since or later, and the replies that were created
// after the first of them.
func (a *advisor) trackExchange(since int, isRequest, isReply messageFilter) (x exchange) {
	for _, d := range a.trackMessages(since, func(m *raft.Message) bool { return isRequest(m) || isReply(m) }) {
		if isRequest(d.message) {
			x.requests = append(x.requests, d)
		} else if len(x.requests) > 0 {
			x.replies = append(x.replies, d)
		}
	}
	return x
}

// findPending returns the message that is closest to completing the exchange, or the zero delivery if none is pending.
func (x exchange) findPending() delivery {
	for _, d := range slices.Concat(x.replies, x.requests) {
		if d.isPending() {
			return d
		}
	}
	return delivery{}
}

// findLastSettled returns the latest of the deliveries that was handled or lost, or the zero delivery if there is none.
func findLastSettled(all []delivery) delivery {
	for _, d := range slices.Backward(all) {
		if !d.isPending() {
			return d
		}
	}
	return delivery{}
}

// recentRequests is the number of requests that describeExchange searches for a departure from Raft. It covers a
// cycle of rejections and retries.
const recentRequests = 8

// describeExchange says how the latest attempt ended, and which message is still on its way.
func (a *advisor) describeExchange(x exchange) (details []string) {
	if d := x.findPending(); d.pending != nil && d.pending.Hold != trace.NotHeld {
		return a.describeFate("The", d)
	}
	request, reply := findLastSettled(x.requests), findLastSettled(x.replies)
	isSuperseded := reply.handled != 0 && reply.created <= request.created
	if isSuperseded {
		reply = delivery{}
	}
	story := []delivery{request, reply}
	for _, d := range slices.Backward(x.requests[max(len(x.requests)-recentRequests, 0):]) {
		if d.handled != 0 && hasNote(a.event(d.handled), isDeviation) {
			story = append(story, d)
			break
		}
	}
	slices.SortStableFunc(story, func(x, y delivery) int { return x.created - y.created })
	articles := map[raft.MessageType]string{}
	for _, d := range append(slices.Compact(story), x.findPending()) {
		if d.message == nil {
			continue
		}
		if fate := a.describeFate(cmp.Or(articles[d.message.Type], "The"), d); fate != nil {
			details, articles[d.message.Type] = append(details, fate...), "Another"
		}
	}
	return append(details, a.describeUnflushedReply(request, x.replies)...)
}

// describeUnflushedReply says that the receiver of request crashed while its reply was waiting for the disk, if it did.
func (a *advisor) describeUnflushedReply(request delivery, replies []delivery) []string {
	if request.handled == 0 || !hasNote(a.event(request.handled), withCode(raft.NoteAwaitingFlush)) {
		return nil
	}
	if slices.ContainsFunc(replies, func(d delivery) bool { return d.created >= request.handled }) {
		return nil
	}
	receiver := request.message.To
	if a.findFirstEvent(request.handled, func(e *trace.Event) bool { return e.Node == receiver && isCrash(e) }) == nil {
		return nil
	}
	return []string{say("%s crashed while its reply was waiting for its disk.", receiver)}
}

func isCrash(e *trace.Event) bool { return e.Kind == trace.Crash || e.Kind == trace.Fault }
