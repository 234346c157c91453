package conformance

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft/nodeproto"
)

// These are the values that the protocol defines for its enumerated fields.
var (
	capabilities = []nodeproto.Capability{
		nodeproto.CanRestart, nodeproto.CanSnapshot, nodeproto.CanRead, nodeproto.CanTransfer,
		nodeproto.CanReconfigure, nodeproto.CanTick, nodeproto.CanHandleLoss, nodeproto.CanForwardReads,
	}
	roles     = []string{"follower", "preCandidate", "candidate", "leader", "notLeader"}
	viewTypes = []string{
		"RequestVote", "RequestVoteReply", "PreVote", "PreVoteReply", "AppendEntries", "AppendEntriesReply",
		"InstallSnapshot", "InstallSnapshotReply", "TimeoutNow",
	}
)

// By default, an invalid reply counts as the adapter's mistake in a run without faults, and as a possible Raft bug in
// any other run. These types mark the errors to which that default does not apply.
type (
	adapterError  struct{ error } // No Raft bug can cause the error.
	behaviorError struct{ error } // A Raft bug can cause the error in any run.
)

// validateReply returns the first mistake in a reply, and updates what is known about the node.
func (c *cluster) validateReply(m *member, request *nodeproto.Request, reply *nodeproto.Reply) error {
	if fault := reply.Fault; fault != nil {
		details := strings.Join(append([]string{fault.Message}, fault.Stack...), "; ")
		return behaviorError{fmt.Errorf("the node reported the fault %q in an ordinary run: %s", fault.Kind, details)}
	}

	if request.Op == nodeproto.Crash {
		m.lastApplied = 0 // The state machine is volatile.
		if len(reply.Messages) > 0 || len(reply.Applied) > 0 {
			return adapterError{errors.New(
				"the reply to crash has messages or applied entries, but a crashed node does nothing")}
		}
		return nil
	}

	return cmp.Or(
		validateStart(request, reply),
		m.validateState(&reply.State),
		m.validateMessages(reply.Messages),
		validateAccepted(request, reply),
		c.validateApplied(m, reply),
		c.validateReads(reply.Reads),
		m.validateHash(reply),
	)
}

// validateStart checks the reply to a start request, and accepts any other reply.
func validateStart(request *nodeproto.Request, reply *nodeproto.Reply) error {
	if request.Op != nodeproto.Start {
		return nil
	}
	if reply.Version != nodeproto.Version {
		return fmt.Errorf("version is %d or missing; the reply to start must have \"version\": %d",
			reply.Version, nodeproto.Version)
	}
	for _, capability := range reply.Capabilities {
		if !slices.Contains(capabilities, capability) {
			return fmt.Errorf("capabilities includes %q; the known capabilities are %q", capability, capabilities)
		}
	}
	if log := reply.State.Log; log != nil && lastIndex(log) > 0 {
		return errors.New("state.log is not empty after start; do not report a placeholder for index 0, and do not load state from files")
	}
	return nil
}

func lastIndex(log *nodeproto.Log) uint64 { return log.Snapshot.Index + uint64(len(log.Entries)) }

// entryAt returns the entry at index, or nil if the log is unknown or does not hold that entry.
func entryAt(log *nodeproto.Log, index uint64) *nodeproto.Entry {
	if log == nil || index <= log.Snapshot.Index || index > lastIndex(log) {
		return nil
	}
	return &log.Entries[index-log.Snapshot.Index-1]
}

// validateState returns the first mistake in a state that the node reports, and records the node's highest term.
func (m *member) validateState(s *nodeproto.State) error {
	isInvalidID := func(id *int) bool { return id != nil && *id != 0 && !slices.Contains(peers, *id) }
	commitsBeyondLog := s.Log != nil && s.CommitIndex != nil && *s.CommitIndex > lastIndex(s.Log)

	switch {
	case s.Role == "" || s.Term == nil:
		return adapterError{errors.New(
			"state.role or state.term is missing; report both in every reply, even if they have not changed")}
	case !slices.Contains(roles, s.Role):
		return adapterError{fmt.Errorf("state.role is %q; it must be one of %q", s.Role, roles)}
	case *s.Term < m.maxTerm:
		return behaviorError{fmt.Errorf(
			"state.term fell from %d to %d; the term never decreases, even across crash and restart",
			m.maxTerm, *s.Term)}
	case isInvalidID(s.VotedFor):
		return fmt.Errorf("state.votedFor is %d; it must be one of %v, or 0 for none", *s.VotedFor, peers)
	case isInvalidID(s.Leader):
		return fmt.Errorf("state.leader is %d; it must be one of %v, or 0 for none", *s.Leader, peers)
	case commitsBeyondLog:
		return behaviorError{fmt.Errorf("state.commitIndex is %d, but state.log ends at index %d; report the whole log",
			*s.CommitIndex, lastIndex(s.Log))}
	}
	m.maxTerm = *s.Term

	for i, p := range s.Progress {
		if !slices.Contains(peers, p.ID) {
			return fmt.Errorf("state.progress[%d].id is %d; it must be one of %v", i, p.ID, peers)
		}
	}
	return nil
}

// validateMessages returns the first mistake in the messages that the node sends.
func (m *member) validateMessages(messages []nodeproto.Message) error {
	for i, message := range messages {
		view := cmp.Or(message.View, &nodeproto.View{})
		switch {
		case message.To == m.id:
			return fmt.Errorf("messages[%d].to is the node's own ID; handle such a message inside the node", i)
		case !slices.Contains(peers, message.To):
			return fmt.Errorf("messages[%d].to is %d; it must be one of %v, because node IDs start at 1",
				i, message.To, peers)
		case message.Payload == "":
			return adapterError{fmt.Errorf(
				"messages[%d].payload is missing; the receiver gets only the payload, not the view", i)}
		case view.Type != "" && !slices.Contains(viewTypes, view.Type):
			return adapterError{fmt.Errorf("messages[%d].view.type is %q; omit it, or use one of %q",
				i, view.Type, viewTypes)}
		case view.Type != "" && strings.HasSuffix(view.Type, "Reply") != message.Reply:
			return adapterError{fmt.Errorf("messages[%d].reply must be %t for the view type %s",
				i, !message.Reply, view.Type)}
		}
	}
	return nil
}

// validateAccepted checks that the position at which reply accepts a request, if any, agrees with the node's state.
func validateAccepted(request *nodeproto.Request, reply *nodeproto.Reply) error {
	accepted := reply.Accepted
	state := reply.State
	switch {
	case accepted == nil:
		return nil
	case request.Op != nodeproto.Propose && request.Op != nodeproto.Reconfigure:
		return fmt.Errorf("the reply to %s sets accepted, which belongs only in the reply to propose or reconfigure",
			request.Op)
	case accepted.Index == 0:
		return errors.New(
			"accepted.index is 0; log indexes start at 1, and a node that rejects a command omits accepted")
	case state.Term != nil && accepted.Term != *state.Term:
		return fmt.Errorf("accepted.term is %d, but state.term is %d", accepted.Term, *state.Term)
	}

	entry := entryAt(state.Log, accepted.Index)
	hasCommand := entry != nil && entry.Command == request.Command
	if state.Log != nil && !hasCommand {
		return fmt.Errorf("accepted.index is %d, but state.log does not have the proposed command at that index",
			accepted.Index)
	}
	return nil
}

// validateApplied returns the first mistake in what reply applies, and advances m.lastApplied up to that mistake.
func (c *cluster) validateApplied(m *member, reply *nodeproto.Reply) error {
	for i, applied := range reply.Applied {
		var err error
		switch {
		case applied.Index == 0:
			err = fmt.Errorf("applied[%d].index is 0; log indexes start at 1", i)
		case applied.Snapshot != nil:
			err = c.validateAppliedSnapshot(i, applied)
		case applied.Index != m.lastApplied+1:
			err = c.applyOrderError(i, applied.Index, m.lastApplied)
		default:
			err = c.validateAppliedCommand(i, applied, reply.State.Log)
		}
		if err != nil {
			return err
		}
		m.lastApplied = applied.Index
	}
	return nil
}

// validateAppliedSnapshot checks that applied, which is element i of a reply's list, is a snapshot that was taken.
func (c *cluster) validateAppliedSnapshot(i int, applied nodeproto.Applied) error {
	data, wasTaken := c.snapshots[applied.Index]
	if !wasTaken {
		return behaviorError{fmt.Errorf(
			"applied[%d] is a snapshot at index %d, but no snapshot was taken there; omit snapshot from an ordinary entry",
			i, applied.Index)}
	}
	if *applied.Snapshot != data {
		return fmt.Errorf("applied[%d].snapshot is %.80q, but the snapshot's data was %q; pass the data on unchanged",
			i, *applied.Snapshot, data)
	}
	return nil
}

// applyOrderError returns the error for element i of a reply's applied entries, whose index
// does not follow lastApplied.
func (c *cluster) applyOrderError(i int, index, lastApplied uint64) error {
	if index <= lastApplied {
		return behaviorError{fmt.Errorf("applied[%d].index is %d, but the node has already applied index %d; "+
			"list only the entries that were applied during this request", i, index, lastApplied)}
	}

	err := fmt.Errorf("applied[%d].index is %d, but the next index is %d; "+
		"list no-ops too, and after a restart begin again with the snapshot or index 1", i, index, lastApplied+1)
	for accepted := range c.accepted {
		if lastApplied < accepted && accepted < index { // The node skipped a command, not only no-ops.
			return behaviorError{err}
		}
	}
	return err
}

// validateAppliedCommand checks that applied, which is element i of a reply's list, is a no-op or a proposed command,
// and agrees with log, which may be nil.
func (c *cluster) validateAppliedCommand(i int, applied nodeproto.Applied, log *nodeproto.Log) error {
	if applied.Command != "" && !c.proposed[applied.Command] {
		return fmt.Errorf("applied[%d].command is %.80q, which was never proposed; "+
			"pass commands on unchanged, and omit the command of a no-op", i, applied.Command)
	}
	if entry := entryAt(log, applied.Index); entry != nil && entry.Command != applied.Command {
		return fmt.Errorf("applied[%d].command is %q, but state.log has %.80q at index %d",
			i, applied.Command, entry.Command, applied.Index)
	}
	return nil
}

// validateReads checks that each of the reads is pending, and marks it as answered.
func (c *cluster) validateReads(reads []nodeproto.ReadIndex) error {
	for i, read := range reads {
		if answered, requested := c.readIDs[read.ID]; answered || !requested {
			return fmt.Errorf("reads[%d].id is %.80q, but no such read is pending; answer each readId once", i, read.ID)
		}
		c.readIDs[read.ID] = true
	}
	return nil
}

// validateHash compares the node's latest reply with its earlier ones. A hash that misses part of
// the state would make the model checker skip states.
func (m *member) validateHash(reply *nodeproto.Reply) error {
	i, seen := m.hashes[reply.Hash]
	if reply.Hash == "" || !seen {
		m.hashes[reply.Hash] = len(m.replies) - 1
		return nil
	}
	if difference := describeDifference("state", m.replies[i].State, reply.State); difference != "" {
		return adapterError{fmt.Errorf(
			"hash is the same as in reply %d, although %s; hash all of the node's state, or omit hash",
			i+1, difference)}
	}
	return nil
}
