package raft

// handleClientRequest handles a client command (§8). A leader appends the command to its log and
// responds once it is applied. Any other node redirects the client to the leader, or asks it to
// retry if no leader is known.
func (n *Node) handleClientRequest(m *Message) {
	if n.Rules.ReadIndex && IsRead(m.Text) {
		n.handleRead(m)
		return
	}
	if n.Role != Leader {
		n.redirectClient(m.Serial, !m.Resent)
		return
	}

	if m.Resent && n.Change.Request == m.Serial {
		// The response to the pending membership change will answer this attempt too.
		n.Change.Resent = true
	}
	if n.isBlockedByTransfer() {
		n.recordNote(NoteTransferring, uint64(n.TransferTarget))
		n.respondToClient(m.Serial, Message{Status: Retry, NotApplied: !m.Resent})
		return
	}

	if change, ok := n.Configuration.parseMembershipCommand(m.Text); ok {
		n.handleMembershipCommand(m, change)
		return
	}
	n.proposeCommand(m)
}

// proposeCommand appends the state machine command in the client request m to the leader's log. With
// the rule exactlyOnce, a request that was already applied gets its cached result instead (§8).
func (n *Node) proposeCommand(m *Message) {
	if n.Rules.ExactlyOnce {
		if result, done := n.StateMachine.CachedResult(m.Serial); done {
			n.respondToDuplicate(m.Serial, result)
			return
		}
	}

	entry := Entry{Term: n.CurrentTerm, Kind: CommandEntry, Serial: m.Serial, Command: m.Text}
	if n.Rules.DiscardsResponses {
		entry.Ack = m.Ack
	}
	n.propose(entry)
}

// handleMembershipCommand starts the change that the client request m asks for, unless m may be a
// duplicate. Other commands are deduplicated when they are applied, but that would be too late for a
// configuration, which takes effect as soon as it is appended.
func (n *Node) handleMembershipCommand(m *Message, change membershipRequest) {
	if n.Rules.ExactlyOnce || n.Rules.Sessions {
		if result, done := n.StateMachine.CachedResult(m.Serial); done {
			n.respondToDuplicate(m.Serial, result)
			return
		}
	}
	if n.StateMachine.isAcknowledged(m.Serial) {
		n.recordNote(NoteAlreadyAcknowledged, uint64(m.Serial))
		n.respondToClient(m.Serial, Message{Status: Rejected, Text: Acknowledged})
		return
	}

	n.changeMembership(m, change)
}

// respondToDuplicate repeats the result of a request that has already been applied.
func (n *Node) respondToDuplicate(request RequestID, result string) {
	n.recordNote(NoteDuplicateRequest, uint64(request))
	n.respondToClient(request, Message{Status: Result, Text: result})
}

// redirectClient redirects the client to the known leader, or asks it to retry if there is none.
// notApplied is the response's [Message.NotApplied] flag.
func (n *Node) redirectClient(request RequestID, notApplied bool) {
	if n.Leader != None && n.Leader != n.ID {
		n.recordNote(NoteRedirected, uint64(n.Leader))
		n.respondToClient(request, Message{Status: Redirect, Leader: n.Leader, NotApplied: notApplied})
		return
	}
	n.recordNote(NoteNoLeader)
	n.respondToClient(request, Message{Status: Retry, NotApplied: notApplied})
}

// respondToClient sends m to the client as the response to request.
func (n *Node) respondToClient(request RequestID, m Message) {
	m.Type = ClientReply
	m.To = request.Client()
	m.Term = n.CurrentTerm
	m.Serial = request
	n.send(m)
}

// failPendingRequests redirects the clients that are still waiting on this node after it steps down as leader of
// leaderTerm. change and inherited are the values that [State.Change] and [State.Inherited] had until then.
func (n *Node) failPendingRequests(leaderTerm Term, change PendingMembershipChange, inherited RequestID) {
	if !n.Rules.FailPendingOnStepDown {
		return
	}

	fail := func(request RequestID, notApplied bool) {
		// The client of the inherited request asked an earlier leader, and request 0 has no client.
		if request != 0 && request != inherited {
			n.recordNote(NoteDeposed, uint64(request))
			n.redirectClient(request, notApplied)
		}
	}

	// The change is not in the log yet, so only an earlier attempt can have been applied.
	fail(change.Request, !change.Resent)

	// The outcome of every other request is unknown: it is in the log, where a later leader may still commit it (§8).

	// An applied configuration is still joint if a leadership transfer kept the change from finishing.
	config, configIndex := n.Log.Configuration()
	if config.isJoint() && configIndex <= n.LastApplied {
		fail(n.StateMachine.jointRequest, false)
	}

	firstUnapplied := max(n.LastApplied+1, n.Log.FirstIndex())
	for i := firstUnapplied; i <= n.Log.LastIndex(); i++ {
		if e := n.Log.Entry(i); e.Term == leaderTerm {
			fail(e.Serial, false)
		}
	}
}
