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
	role := n.at.reply.State.Role
	mayLead := role == leaderRole || role == ""
	request, pending := &nodeproto.Request{Op: nodeproto.Propose, Command: formatCommand(m.Serial, m.Text)}, pendingRequest{id: m.Serial, kind: proposal}
	target, problem, changesMembership := n.visible.Configuration.MembershipTarget(m.Text)
	readsIndex := raft.IsRead(m.Text) && n.impl.Can(nodeproto.CanRead)
	isLeaderOnlyRead := readsIndex && !n.impl.Can(nodeproto.CanForwardReads)
	needsLeader := isLeaderOnlyRead || changesMembership
	switch {
	case needsLeader && !mayLead:
		n.redirect(m.Serial, !m.Resent)
		return nil
	case readsIndex:
		// A retry has the same ID. The read index of an earlier attempt is also valid, because it was
		// obtained after the client began the read.
		n.addPending(pendingRequest{id: m.Serial, kind: unconfirmedRead, text: m.Text})
		return n.send(&nodeproto.Request{Op: nodeproto.Read, ReadID: readID(m.Serial)})
	case problem != "":
		n.respond(m.Serial, raft.Message{Status: raft.Rejected, Text: problem, NotApplied: !m.Resent})
		return nil
	case changesMembership:
		pending.kind, pending.text = membershipChange, target.String()
		if target == n.visible.Configuration { // The change has been made, although it may not be committed.
			n.addPending(pending)
			return nil
		}
		request = &nodeproto.Request{Op: nodeproto.Reconfigure,
			Configuration: &nodeproto.Configuration{Voters: nodeList(target.Voters), Learners: nodeList(target.Learners)}}
	}
	// The request must be pending first, because a single node applies a command in the same step.
	earlier := slices.ContainsFunc(n.pending, func(p pendingRequest) bool { return p.id == m.Serial })
	if !earlier {
		n.addPending(pending)
	}
	if err := n.send(request); err != nil {
		return err
	}
	i := slices.IndexFunc(n.pending, func(p pendingRequest) bool { return p.id == m.Serial })
	switch accepted := n.at.reply.Accepted; {
	case i < 0 || n.down:
	case accepted != nil:
		pending.index = accepted.Index
		n.addPending(pending)
	default:
		if !earlier {
			n.removePending(m.Serial)
		}
		n.redirect(m.Serial, !m.Resent && !earlier)
	}
	return nil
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
				p.kind, p.index = confirmedRead, read.Index
				n.addPending(p)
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
	applied, role := uint64(n.machine.lastApplied), n.at.reply.State.Role
	for _, p := range n.pending {
		switch {
		case p.kind == unconfirmedRead:
			if role == leaderRole || role == "" || n.impl.Can(nodeproto.CanForwardReads) {
				continue
			}
			n.redirect(p.id, true)
		case p.index > applied:
			continue
		case p.kind == confirmedRead:
			n.respond(p.id, raft.Message{Status: raft.Result, Text: n.machine.Read(p.text)})
		case p.kind == membershipChange && n.isChangingMembership():
			continue
		case p.kind == membershipChange && n.visible.Configuration.String() == p.text:
			n.respond(p.id, raft.Message{Status: raft.Result, Text: "members " + p.text})
		default: // Another entry or a snapshot took the request's place, so its outcome is unknown.
			n.redirect(p.id, false)
		}
		n.removePending(p.id)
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
	if leader := raft.NodeID(valueOf(n.at.reply.State.Leader)); leader != raft.None && leader != n.visible.ID {
		n.addNote(raft.NoteRedirected, uint64(leader))
		n.respond(id, raft.Message{Status: raft.Redirect, Leader: leader, NotApplied: notApplied})
		return
	}
	n.out.Notes = append(n.out.Notes, raft.FreeTextNote(fmt.Sprintf("cannot complete request %s and tells the client to retry", id)))
	n.respond(id, raft.Message{Status: raft.Retry, NotApplied: notApplied})
}

func (n *node) respond(id raft.RequestID, m raft.Message) {
	m.Type, m.From, m.To, m.Serial = raft.ClientReply, n.visible.ID, id.Client(), id
	m.Term = raft.Term(valueOf(n.at.reply.State.Term))
	n.out.Messages = append(n.out.Messages, m)
}
