package raft

// handleClientRequest handles a client command (§8). A leader appends the command to its log and
// responds once it is applied. Any other node redirects the client to the leader, or asks it to
// retry if no leader is known.
func (n *Node) handleClientRequest(m *Message) {
	if n.Rules.ReadIndex && isRead(m.Text) {
		n.handleRead(m)
		return
	}
	if n.Role != Leader {
		n.redirectClient(m.Serial)
		return
	}
	if n.isBlockedByTransfer() {
		n.recordNote(NoteTransferring, uint64(n.TransferTarget))
		n.respondToClient(m.Serial, Message{Status: Retry})
		return
	}
	if n.Rules.ExactlyOnce {
		if result, done := n.StateMachine.CachedResult(m.Serial); done {
			n.recordNote(NoteDuplicateRequest, uint64(m.Serial))
			n.respondToClient(m.Serial, Message{Status: Result, Text: result})
			return
		}
	}
	if change, ok := n.Configuration.parseMembershipCommand(m.Text); ok {
		n.changeMembership(m.Serial, change)
		return
	}
	n.propose(Entry{Term: n.CurrentTerm, Kind: CommandEntry, Serial: m.Serial, Command: m.Text})
}

// redirectClient redirects the client to the known leader, or asks it to retry if there is none.
func (n *Node) redirectClient(request RequestID) {
	if n.Leader != None && n.Leader != n.ID {
		n.recordNote(NoteRedirected, uint64(n.Leader))
		n.respondToClient(request, Message{Status: Redirect, Leader: n.Leader})
		return
	}
	n.recordNote(NoteNoLeader)
	n.respondToClient(request, Message{Status: Retry})
}

// respondToClient sends m to the client as the response to request.
func (n *Node) respondToClient(request RequestID, m Message) {
	m.Type, m.To, m.Term, m.Serial = ClientReply, request.Client(), n.CurrentTerm, request
	n.send(m)
}

// failPendingRequests redirects the clients that are still waiting on this node after it steps down
// as leader of leaderTerm. The argument change is the pending membership request, or 0. A later
// leader may still commit the clients' commands (§8).
func (n *Node) failPendingRequests(leaderTerm Term, change RequestID) {
	if !n.Rules.FailPendingOnStepDown {
		return
	}
	if change != 0 {
		n.recordNote(NoteDeposed, uint64(change))
		n.redirectClient(change)
	}
	for i := max(n.LastApplied+1, n.Log.FirstIndex()); i <= n.Log.LastIndex(); i++ {
		if e := n.Log.Entry(i); e.Serial != 0 && e.Term == leaderTerm {
			n.recordNote(NoteDeposed, uint64(e.Serial))
			n.redirectClient(e.Serial)
		}
	}
}
