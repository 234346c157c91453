package external

import (
	"cmp"
	"fmt"
	"math"

	"raftplay/raft/nodeproto"
)

const (
	// maxNumber is the highest term or index that a node can report.
	maxNumber = math.MaxInt32
	// maxLogIndex is the highest index of a log that a node can report. The invariant checker needs
	// memory for every entry, including those that a snapshot covers.
	maxLogIndex = 100_000
)

// These are the lower bounds of a node ID, for [node.validateIDs].
const (
	minNodeID     = 1
	minOptionalID = 0 // An ID of 0 means no node.
)

// validateReply returns an error if the simulator cannot represent a reply. Values that are only
// wrong, such as an applied index that skips an entry, are valid, because they are evidence of a bug.
func (n *node) validateReply(r *nodeproto.Reply) error {
	for i := range r.Messages {
		if err := n.validateIDs("messages.to", minNodeID, r.Messages[i].To); err != nil {
			return err
		}
	}
	if r.Fault != nil && faultNames[r.Fault.Kind] == "" {
		return fmt.Errorf("fault.kind is %.20q: it must be panic, exit, deadlock, busyLoop or blocked", r.Fault.Kind)
	}
	if r.ElapsedMs < 0 || r.ElapsedMs > maxNumber {
		return fmt.Errorf("elapsedMs is %d: it must be from 0 to %d", r.ElapsedMs, maxNumber)
	}
	return n.validateState(&r.State)
}

// validateState returns an error for the first part of a reported state that the simulator cannot
// represent. Any part may be missing.
func (n *node) validateState(s *nodeproto.State) error {
	_, isSpecificRole := roles[s.Role]
	if !isSpecificRole && s.Role != "" && s.Role != notLeaderRole {
		return fmt.Errorf("state.role is %.20q: it must be follower, preCandidate, candidate, leader or notLeader",
			s.Role)
	}

	return cmp.Or(
		validateNumber("state.term", valueOf(s.Term)),
		validateNumber("state.commitIndex", valueOf(s.CommitIndex)),
		n.validateIDs("state.votedFor", minOptionalID, valueOf(s.VotedFor)),
		n.validateIDs("state.leader", minOptionalID, valueOf(s.Leader)),
		n.validateLog(s.Log),
		n.validateProgress(s.Progress),
		n.validateConfiguration(s.Configuration),
	)
}

// usableGuess returns the valid parts of an inferred state, which may be nil. A bad guess must not
// stop a run.
func (n *node) usableGuess(inferred *nodeproto.State) nodeproto.State {
	s := valueOf(inferred)
	clearIf(&s.Term, valueOf(s.Term) > maxNumber)
	clearIf(&s.CommitIndex, valueOf(s.CommitIndex) > maxNumber)
	clearIf(&s.VotedFor, n.validateIDs("", minOptionalID, valueOf(s.VotedFor)) != nil)
	clearIf(&s.Leader, n.validateIDs("", minOptionalID, valueOf(s.Leader)) != nil)
	clearIf(&s.Log, n.validateLog(s.Log) != nil)
	clearIf(&s.Progress, n.validateProgress(s.Progress) != nil)
	clearIf(&s.Configuration, n.validateConfiguration(s.Configuration) != nil)
	return s
}

func clearIf[T any](p *T, invalid bool) {
	if invalid {
		*p = *new(T)
	}
}

// validateIDs returns an error unless each ID is from lowest to n.maxID. The error refers to the
// IDs as field.
func (n *node) validateIDs(field string, lowest int, ids ...int) error {
	for _, id := range ids {
		if id < lowest || id > n.maxID {
			return fmt.Errorf("%s is %d: it must be from %d to %d", field, id, lowest, n.maxID)
		}
	}
	return nil
}

func validateNumber(field string, v uint64) error {
	if v > maxNumber {
		return fmt.Errorf("%s is %d: the maximum is %d", field, v, maxNumber)
	}
	return nil
}

// validateLog returns an error if the simulator cannot represent log, which may be nil. It skips the
// entries that the node's current log also has, because they were validated earlier.
func (n *node) validateLog(log *nodeproto.Log) error {
	if log == nil || log == n.log.source {
		return nil
	}

	// The snapshot's index is also checked alone, because the sum can overflow.
	lastIndex := log.Snapshot.Index + uint64(len(log.Entries))
	if log.Snapshot.Index > maxLogIndex || lastIndex > maxLogIndex {
		return fmt.Errorf("state.log has %d entries after index %d: the maximum index is %d",
			len(log.Entries), log.Snapshot.Index, maxLogIndex)
	}
	if err := validateNumber("state.log.snapshot.term", log.Snapshot.Term); err != nil {
		return err
	}

	_, validated := alignLogs(n.log.source, log)
	return n.validateEntries(log.Entries[validated:])
}

// validateEntries returns an error if a term or a node ID in entries is out of range.
func (n *node) validateEntries(entries []nodeproto.Entry) error {
	for _, e := range entries {
		if err := validateNumber("the term of an entry", e.Term); err != nil {
			return err
		}
		if err := n.validateConfiguration(e.Configuration); err != nil {
			return err
		}
	}
	return nil
}

// validateProgress returns an error if a node ID or an index in progress is out of range.
func (n *node) validateProgress(progress []nodeproto.Progress) error {
	for _, p := range progress {
		err := cmp.Or(
			n.validateIDs("state.progress.id", minNodeID, p.ID),
			validateNumber("state.progress.nextIndex", p.NextIndex),
			validateNumber("state.progress.matchIndex", p.MatchIndex),
		)
		if err != nil {
			return err
		}
	}
	return nil
}

// validateConfiguration returns an error if a node ID in c, which may be nil, is out of range.
func (n *node) validateConfiguration(c *nodeproto.Configuration) error {
	if c == nil {
		return nil
	}
	const field = "a member of a configuration"
	return cmp.Or(
		n.validateIDs(field, minNodeID, c.Voters...),
		n.validateIDs(field, minNodeID, c.OldVoters...),
		n.validateIDs(field, minNodeID, c.Learners...),
	)
}
