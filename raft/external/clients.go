package external

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// requestKind distinguishes the ways in which a client's request completes.
type requestKind uint8

const (
	proposal         requestKind = iota // A proposal completes when its command is applied.
	unconfirmedRead                     // An unconfirmed read waits for its read index.
	confirmedRead                       // A confirmed read completes when its read index is applied.
	membershipChange                    // A membership change completes when its configuration is applied.
)

// pendingRequest is a client's request that the node has to answer.
type pendingRequest struct {
	id    raft.RequestID
	kind  requestKind
	text  string // text is the command of a read, or the configuration that a membership change asks for.
	index uint64 // index is the position of the request's entry, or its read index.
}

// handleClientRequest passes a client's command to the node, or redirects the client (§8).
func (n *node) handleClientRequest(m *raft.Message) error {
	if raft.IsRead(m.Text) && n.impl.Can(nodeproto.CanRead) {
		return n.handleRead(m)
	}
	if raft.IsMembershipCommand(m.Text) {
		return n.handleMembershipCommand(m)
	}

	request := &nodeproto.Request{Op: nodeproto.Propose, Command: formatCommand(m.Serial, m.Text)}
	return n.propose(request, pendingRequest{id: m.Serial, kind: proposal}, m.Resent)
}

// handleRead asks the node for the read index of the client's read m (diss. §6.4), or redirects the client.
func (n *node) handleRead(m *raft.Message) error {
	if !n.mayConfirmReads() {
		n.redirect(m.Serial, !m.Resent)
		return nil
	}

	// A retry has the same ID. The read index of an earlier attempt is also valid, because it was
	// obtained after the client began the read.
	n.addPending(pendingRequest{id: m.Serial, kind: unconfirmedRead, text: m.Text})
	return n.send(&nodeproto.Request{Op: nodeproto.Read, ReadID: readID(m.Serial)})
}

// handleMembershipCommand proposes the configuration that the client request m asks for. It redirects
// the client if the node is not the leader, and rejects a change that is impossible.
func (n *node) handleMembershipCommand(m *raft.Message) error {
	if !n.mayBeLeader() {
		n.redirect(m.Serial, !m.Resent)
		return nil
	}
	target, problem, _ := n.visible.Configuration.MembershipTarget(m.Text)
	if problem != "" {
		n.respond(m.Serial, raft.Message{Status: raft.Rejected, Text: problem, NotApplied: !m.Resent})
		return nil
	}

	pending := pendingRequest{id: m.Serial, kind: membershipChange, text: target.String()}
	if target == n.visible.Configuration { // The change has been made, although it may not be committed.
		n.addPending(pending)
		return nil
	}

	request := &nodeproto.Request{
		Op:            nodeproto.Reconfigure,
		Configuration: &nodeproto.Configuration{Voters: nodeList(target.Voters), Learners: nodeList(target.Learners)},
	}
	return n.propose(request, pending, m.Resent)
}

// propose sends a Propose or Reconfigure request on behalf of the client request pending, and redirects
// the client if the node refuses it. resent is the client's [raft.Message.Resent] flag.
func (n *node) propose(request *nodeproto.Request, pending pendingRequest, resent bool) error {
	// The request must be pending first, because a single node applies a command in the same step.
	hasEarlierAttempt := n.isPending(pending.id)
	if !hasEarlierAttempt {
		n.addPending(pending)
	}
	if err := n.send(request); err != nil {
		return err
	}

	isAnswered := !n.isPending(pending.id)
	if isAnswered || n.down {
		return nil
	}
	if accepted := n.at.reply.Accepted; accepted != nil {
		pending.index = accepted.Index
		n.addPending(pending) // This replaces the request's previous record.
		return nil
	}

	// The node refused this attempt, but an earlier one may still be applied.
	if !hasEarlierAttempt {
		n.removePending(pending.id)
	}
	notApplied := !resent && !hasEarlierAttempt
	n.redirect(pending.id, notApplied)
	return nil
}

// mayBeLeader reports whether the node says that it is the leader, or does not report its role.
func (n *node) mayBeLeader() bool {
	role := n.at.reply.State.Role
	return role == leaderRole || role == ""
}

// mayConfirmReads reports whether the node may be able to obtain a read index in its current role.
func (n *node) mayConfirmReads() bool {
	return n.mayBeLeader() || n.impl.Can(nodeproto.CanForwardReads)
}

func (n *node) isPending(id raft.RequestID) bool {
	return slices.ContainsFunc(n.pending, func(p pendingRequest) bool { return p.id == id })
}

// addPending adds a request, replacing any earlier attempt.
func (n *node) addPending(p pendingRequest) {
	n.removePending(p.id)
	n.pending = append(slices.Clip(n.pending), p)
}

// removePending removes a request and reports whether it was pending.
func (n *node) removePending(id raft.RequestID) bool {
	i := slices.IndexFunc(n.pending, func(p pendingRequest) bool { return p.id == id })
	if i >= 0 {
		n.pending = slices.Concat(n.pending[:i], n.pending[i+1:])
	}
	return i >= 0
}

func readID(id raft.RequestID) string { return fmt.Sprint(uint32(id)) }

// confirmReads records the read indexes in a reply (diss. §6.4).
func (n *node) confirmReads(reads []nodeproto.ReadIndex) {
	for _, read := range reads {
		for _, p := range n.pending {
			if p.kind == unconfirmedRead && readID(p.id) == read.ID {
				p.kind = confirmedRead
				p.index = read.Index
				n.addPending(p) // This replaces the unconfirmed read, in a copy of n.pending.
				break
			}
		}
	}
}

// settleRequests responds to each pending request whose outcome is known after the last input.
// [node.apply] has already responded to the proposals that the node applied.
func (n *node) settleRequests() {
	if n.down {
		return
	}

	// removePending replaces n.pending instead of modifying it, so the loop sees every request.
	for _, request := range n.pending {
		if n.canSettle(request) {
			n.settle(request)
			n.removePending(request.id)
		}
	}
}

// canSettle reports whether the pending request has nothing left to wait for.
func (n *node) canSettle(request pendingRequest) bool {
	if request.kind == unconfirmedRead {
		return !n.mayConfirmReads()
	}

	isIndexApplied := request.index <= uint64(n.machine.lastApplied)
	if request.kind == membershipChange {
		return isIndexApplied && !n.isChangingMembership()
	}
	return isIndexApplied
}

// settle responds to a request for which [node.canSettle] is true.
func (n *node) settle(request pendingRequest) {
	switch {
	case request.kind == confirmedRead:
		n.respond(request.id, raft.Message{Status: raft.Result, Text: n.machine.Read(request.text)})
	case request.kind == membershipChange && n.visible.Configuration.String() == request.text:
		n.respond(request.id, raft.Message{Status: raft.Result, Text: "members " + request.text})
	default:
		// An unconfirmed read has had no effect. The outcome of any other request is unknown, because
		// another entry or a snapshot took its place.
		notApplied := request.kind == unconfirmedRead
		n.redirect(request.id, notApplied)
	}
}

// isChangingMembership reports whether the node is in joint consensus, or has a configuration in its
// log that it has not applied.
func (n *node) isChangingMembership() bool {
	unapplied := n.log.EntriesFrom(max(n.machine.lastApplied, n.log.SnapshotIndex) + 1)
	return n.visible.Configuration.Old != 0 ||
		slices.ContainsFunc(unapplied, func(e raft.Entry) bool { return e.Kind == raft.ConfigurationEntry })
}

// redirect sends the client to the leader that the node reports, or asks it to retry. notApplied is
// the response's [raft.Message.NotApplied] flag.
func (n *node) redirect(id raft.RequestID, notApplied bool) {
	leader := raft.NodeID(valueOf(n.at.reply.State.Leader))
	if leader != raft.None && leader != n.visible.ID {
		n.addNote(raft.NoteRedirected, uint64(leader))
		n.respond(id, raft.Message{Status: raft.Redirect, Leader: leader, NotApplied: notApplied})
		return
	}

	note := raft.FreeTextNote(fmt.Sprintf("cannot complete request %s and tells the client to retry", id))
	n.out.Notes = append(n.out.Notes, note)
	n.respond(id, raft.Message{Status: raft.Retry, NotApplied: notApplied})
}

// respond sends m to the client as the response to the request id.
func (n *node) respond(id raft.RequestID, m raft.Message) {
	m.Type = raft.ClientReply
	m.From = n.visible.ID
	m.To = id.Client()
	m.Serial = id
	m.Term = raft.Term(valueOf(n.at.reply.State.Term))
	n.out.Messages = append(n.out.Messages, m)
}
