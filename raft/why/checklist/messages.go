package checklist

import (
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
	// positions maps the ID of each tracked message, and of each of its copies, to its index in all.
	positions := map[trace.MessageID]int{}
	for seq := max(since, 1); seq <= a.state.Seq; seq++ {
		e := a.event(seq)
		if i, isTracked := positions[e.Message]; isTracked {
			all[i].update(e)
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

// update notes the event e, which affects the message or a copy, if e is the first handling or a loss.
func (d *delivery) update(e *trace.Event) {
	switch {
	case e.Kind == trace.Handle && d.handled == 0:
		d.handled = e.Seq
	case e.Kind == trace.Lose || e.Kind == trace.Drop:
		d.lost = e.Seq
	}
}

// listPending returns the messages in all queues.
func (a *advisor) listPending() []trace.Packet {
	packets := slices.Clone(a.state.Client.All())
	for i := range a.state.Nodes {
		n := &a.state.Nodes[i]
		packets = append(packets, n.Outbox.All()...)
		packets = append(packets, n.Inbox.All()...)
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
		// A client is always reachable.
	case m.From.IsClient():
		obstacle = a.describeStopped(m.To)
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
		e := a.event(d.handled)
		isNoteworthy := rankNote(findKeyNote(e)) > routineNote || hasNote(e, isDeviation)
		if isNoteworthy {
			return a.describeHandling(e)
		}
		return nil
	case d.pending != nil:
		return []string{a.describePending(subject, d.pending)}
	}
	return []string{a.describeLoss(subject, d.message, a.event(d.lost))}
}

// describePending says where the message p is waiting. subject starts the sentence, such as "The RequestVote".
func (a *advisor) describePending(subject string, p *trace.Packet) string {
	hasSameID := func(other trace.Packet) bool { return other.ID == p.ID }
	isInOutbox := !p.From.IsClient() && slices.ContainsFunc(a.node(p.From).Outbox.All(), hasSameID)
	isBetweenNodes := !p.From.IsClient() && !p.To.IsClient()

	switch {
	case p.Hold == trace.HeldOnLink:
		return say("%s from %s to %s is held on a cut link.", subject, p.From, p.To)
	case p.Hold == trace.HeldManually:
		return say("%s from %s to %s is being held.", subject, p.From, p.To)
	case isInOutbox:
		return say("%s from %s to %s is still in the outbox.", subject, p.From, p.To)
	case isBetweenNodes && a.isSlow(a.cluster.MaxLatency(p.From, p.To)):
		return say("%s from %s to %s is in flight on a link whose latency is up to %d ms.",
			subject, p.From, p.To, a.cluster.MaxLatency(p.From, p.To))
	case a.state.Running && p.Due > a.state.Time:
		return say("%s from %s to %s is in flight and is due in %d ms.", subject, p.From, p.To, p.Due-a.state.Time)
	}
	return say("%s from %s to %s is in flight.", subject, p.From, p.To)
}

// describeLoss says why the event e discarded m. subject starts the sentence, such as "The RequestVote".
func (a *advisor) describeLoss(subject string, m *raft.Message, e *trace.Event) string {
	if e.Kind == trace.Drop || m.To.IsClient() { // A client drops the response to a request that it has abandoned.
		return say("%s from %s to %s was dropped.", subject, m.From, m.To)
	}
	if e.Node == m.From { // The message was still in the outbox.
		return say("%s from %s to %s was lost because its sender crashed before sending it.", subject, m.From, m.To)
	}

	// The event gives no reason, so the reason is inferred from the state at that time and from the event's cause.
	then := a.stateAt(e.Seq)
	cause := e
	if e.Cause != 0 { // A replay repeats a random loss without a cause.
		cause = a.event(e.Cause)
	}
	isCut := !m.From.IsClient() && then.Links[m.From][m.To] == trace.Cut
	isSameStep := cause.Action == e.Action && cause.Move == e.Move
	isLostAtOnce := isSameStep && cause.Seq >= e.Seq-1 // A random loss directly follows the send.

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
	m := a.run.Journal().Message(e.Message)
	note := findKeyNote(e)
	verdict, reason := splitVerdict(note)

	switch {
	case note.Code == raft.NoteVoteLogBehind || note.Code == raft.NotePreVoteLogBehind:
		candidateIndex, candidateTerm := note.Args[0], note.Args[1]
		voterIndex, voterTerm := note.Args[2], note.Args[3]
		details = append(details, say("%s rejected the request because its log was more up to date: "+
			"it ended with entry %d from term %d, and the candidate’s with entry %d from term %d (§5.4.1).",
			e.Node, voterIndex, voterTerm, candidateIndex, candidateTerm))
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
	isInExchange := func(m *raft.Message) bool { return isRequest(m) || isReply(m) }
	for _, d := range a.trackMessages(since, isInExchange) {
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
func (a *advisor) describeExchange(x exchange) []string {
	// A held message is the whole explanation.
	next := x.findPending()
	if next.pending != nil && next.pending.Hold != trace.NotHeld {
		return a.describeFate("The", next)
	}

	request, reply := findLastSettled(x.requests), findLastSettled(x.replies)

	// A reply that was handled and is no newer than the latest request says nothing about that request.
	isReplySuperseded := reply.handled != 0 && reply.created <= request.created
	if isReplySuperseded {
		reply = delivery{}
	}

	settled := []delivery{request, reply}
	if mishandled, found := a.findMishandledRequest(x.requests); found {
		settled = append(settled, mishandled)
	}
	slices.SortStableFunc(settled, func(x, y delivery) int { return x.created - y.created })
	settled = slices.Compact(settled) // The mishandled request may also be the latest.

	details := a.describeFates(append(settled, next))
	return append(details, a.describeUnflushedReply(request, x.replies)...)
}

// findMishandledRequest returns the latest of the recent requests whose receiver departed from Raft in handling it.
func (a *advisor) findMishandledRequest(requests []delivery) (request delivery, found bool) {
	recent := requests[max(len(requests)-recentRequests, 0):]
	for _, d := range slices.Backward(recent) {
		if d.handled != 0 && hasNote(a.event(d.handled), isDeviation) {
			return d, true
		}
	}
	return delivery{}, false
}

// describeFates says what became of each message. It skips zero deliveries and messages that were handled routinely.
func (a *advisor) describeFates(deliveries []delivery) (details []string) {
	isMentioned := map[raft.MessageType]bool{}
	for _, d := range deliveries {
		if d.message == nil {
			continue
		}

		article := "The"
		if isMentioned[d.message.Type] {
			article = "Another"
		}
		if fate := a.describeFate(article, d); fate != nil {
			details = append(details, fate...)
			isMentioned[d.message.Type] = true
		}
	}
	return details
}

// describeUnflushedReply says that the receiver of request crashed while its reply was waiting for the disk, if it did.
func (a *advisor) describeUnflushedReply(request delivery, replies []delivery) []string {
	awaitedFlush := request.handled != 0 && hasNote(a.event(request.handled), withCode(raft.NoteAwaitingFlush))
	if !awaitedFlush {
		return nil
	}

	receiver := request.message.To
	hasReplied := slices.ContainsFunc(replies, func(d delivery) bool { return d.created >= request.handled })
	if hasReplied || !a.hasCrashedSince(receiver, request.handled) {
		return nil
	}
	return []string{say("%s crashed while its reply was waiting for its disk.", receiver)}
}

// hasCrashedSince reports whether the node id has crashed after event seq.
func (a *advisor) hasCrashedSince(id raft.NodeID, seq int) bool {
	crash := a.findFirstEvent(seq, func(e *trace.Event) bool { return e.Node == id && isCrash(e) })
	return crash != nil
}

func isCrash(e *trace.Event) bool { return e.Kind == trace.Crash || e.Kind == trace.Fault }
