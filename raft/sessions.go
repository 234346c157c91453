package raft

import (
	"slices"
	"strings"
)

// Register is the command that opens a client session (diss. §6.3).
const Register = "register"

// NoSession is the response text for a request that has no open session.
const NoSession = "the client has no session, or it has expired"

// Acknowledged is the response text for a request whose cached response has been discarded, because
// the client reported that it no longer needs it.
const Acknowledged = "the client has already acknowledged this request"

// Registered is the response text for a successful Register command.
const Registered = "registered"

// NeedsSession reports whether a client must open a session before it sends command. Reads are
// idempotent and membership commands bypass the state machine, so neither needs a session.
func (r *Rules) NeedsSession(command string) bool {
	if !r.Sessions || command == Register {
		return false
	}
	return !IsMembershipCommand(command) && !IsRead(command)
}

// session is a client's session in the state machine. from is the serial number of the request that
// opened it. An expired session is retained with open set to false, so that a delayed duplicate of
// that request cannot reopen it. The client has acknowledged all requests with serial numbers below
// acked, in this session or an earlier one.
type session struct {
	client NodeID
	from   uint32
	acked  uint32
	open   bool
}

// registerSession opens a session for the request's client, replacing any previous one, and expires the
// least recently used sessions in excess of maxSessions. Expiry is deterministic, because all nodes
// apply the same requests in the same order. opened is false if the request is no newer than the
// client's latest session.
func (s *StateMachine) registerSession(request RequestID, maxSessions int) (expired []NodeID, opened bool) {
	fresh := session{client: request.Client(), from: request.Number(), open: true}
	if i := s.sessionIndex(fresh.client); i >= 0 {
		previous := s.sessions[i]
		if previous.from >= fresh.from {
			return nil, false
		}
		fresh.acked = previous.acked // An acknowledged request must not run again in the new session.
		s.evictSessionResponses(fresh.client)
		s.sessions = slices.Concat(s.sessions[:i], s.sessions[i+1:])
	}

	s.sessions = append(slices.Clone(s.sessions), fresh) // Clones of the state machine share the slice.
	expired = s.expireSessions(maxSessions)
	return expired, true
}

// expireSessions closes all but the maxSessions most recently used open sessions, and returns the
// clients whose sessions it closed. It modifies s.sessions in place, so the slice must not be shared.
func (s *StateMachine) expireSessions(maxSessions int) (expired []NodeID) {
	openCount := 0
	for i := len(s.sessions) - 1; i >= 0; i-- { // The most recently used session is last.
		current := &s.sessions[i]
		if !current.open {
			continue
		}
		openCount++
		if openCount > maxSessions {
			current.open = false
			s.evictSessionResponses(current.client)
			expired = append(expired, current.client)
		}
	}
	return expired
}

// touchSession reports whether request belongs to an open session, and if so marks that session as
// the most recently used.
func (s *StateMachine) touchSession(request RequestID) bool {
	i := s.sessionIndex(request.Client())
	if i < 0 || !s.sessions[i].open {
		return false
	}
	predatesSession := request.Number() < s.sessions[i].from
	if predatesSession {
		return false
	}

	// The most recently used session goes last. Clones share the slice, so it is rebuilt.
	if last := len(s.sessions) - 1; i < last {
		used := s.sessions[i]
		s.sessions = append(slices.Concat(s.sessions[:i], s.sessions[i+1:]), used)
	}
	return true
}

func (s *StateMachine) sessionIndex(client NodeID) int {
	return slices.IndexFunc(s.sessions, func(o session) bool { return o.client == client })
}

// evictSessionResponses discards the cached responses of the client's session. It retains the
// responses to membership changes, which need no session and so would be executed again.
func (s *StateMachine) evictSessionResponses(client NodeID) {
	s.responsesEvicted = true
	s.responses = slices.DeleteFunc(slices.Clone(s.responses), func(a CachedResponse) bool {
		return a.Serial.Client() == client && !strings.HasPrefix(a.Result, "members N-")
	})
}

// acknowledge discards the client's cached responses whose serial numbers are below ack (diss. §6.3).
// The client must have a session.
func (s *StateMachine) acknowledge(client NodeID, ack uint32) {
	i := s.sessionIndex(client)
	if ack <= s.sessions[i].acked {
		return
	}
	s.sessions = slices.Clone(s.sessions) // Clones of the state machine share the slice.
	s.sessions[i].acked = ack

	// The responses are sorted by request ID, so those to one client are adjacent.
	from := s.responseIndex(NewRequestID(client, 0))
	to := s.responseIndex(NewRequestID(client, ack))
	s.responsesEvicted = true
	if from == 0 {
		s.responses = s.responses[to:] // Avoid a copy, because nearly every write discards a response.
	} else {
		s.responses = slices.Concat(s.responses[:from], s.responses[to:])
	}
}

// isAcknowledged reports whether the client has acknowledged request. Such a request must not be
// executed, because its cached response is no longer there to show whether it is a duplicate.
func (s *StateMachine) isAcknowledged(request RequestID) bool {
	i := s.sessionIndex(request.Client())
	return i >= 0 && request.Number() < s.sessions[i].acked
}

// applyInSession applies the command in e when client sessions are enabled. It rejects writes from
// an expired session and writes that the client has acknowledged, because it can no longer detect
// whether they are duplicates. For the same reason, their outcome is unknown.
func (n *Node) applyInSession(e Entry) (result string, status ResponseStatus) {
	if cached, done := n.StateMachine.CachedResult(e.Serial); done {
		n.recordNote(NoteDuplicateRequest, uint64(e.Serial))
		return cached, Result
	}
	if n.StateMachine.isAcknowledged(e.Serial) {
		if IsRead(e.Command) { // Repeating a read is harmless.
			return n.StateMachine.Apply(e.Command), Result
		}
		n.recordNote(NoteAlreadyAcknowledged, uint64(e.Serial))
		return Acknowledged, Rejected
	}

	if e.Command == Register {
		return n.applyRegister(e.Serial)
	}
	hasSession := n.StateMachine.touchSession(e.Serial)
	if !hasSession {
		if IsRead(e.Command) {
			return n.StateMachine.Apply(e.Command), Result
		}
		n.recordNote(NoteNoSession, uint64(e.Serial))
		return NoSession, Rejected
	}

	n.StateMachine.acknowledge(e.Serial.Client(), e.Ack)
	result = n.StateMachine.Apply(e.Command)
	n.StateMachine.CacheResult(e.Serial, result)
	return result, Result
}

// applyRegister applies a [Register] command and returns the response. It rejects a request that is no
// newer than the client's latest session.
func (n *Node) applyRegister(request RequestID) (result string, status ResponseStatus) {
	expired, opened := n.StateMachine.registerSession(request, n.Rules.MaxSessions)
	if !opened {
		n.recordNote(NoteNoSession, uint64(request))
		return NoSession, Rejected
	}

	for _, client := range expired {
		n.recordNote(NoteSessionExpired, uint64(client), uint64(n.Rules.MaxSessions))
	}
	n.recordNote(NoteRegistered, uint64(request.Client()))
	n.StateMachine.CacheResult(request, Registered)
	return Registered, Result
}
