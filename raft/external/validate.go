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

// validateReply returns an error if the simulator cannot represent a reply. Values that are only
// wrong, such as an applied index that skips an entry, are valid, because they are evidence of a bug.
func (n *node) validateReply(r *nodeproto.Reply) error {
	for i := range r.Messages {
		if err := n.validateIDs("messages.to", 1, r.Messages[i].To); err != nil {
			return err
		}
	}
	if r.Fault != nil && faultNames[r.Fault.Kind] == "" {
		return fmt.Errorf("fault.kind is %.20q: it must be panic, exit, deadlock, busyLoop or blocked", r.Fault.Kind)
	}
	if r.ElapsedMs < 0 || r.ElapsedMs > maxNumber {
		return fmt.Errorf("elapsedMs is %d: it must be from 0 to %d", r.ElapsedMs, maxNumber)
	}
	s := &r.State
	if _, known := roles[s.Role]; !known && s.Role != "" && s.Role != notLeaderRole {
		return fmt.Errorf("state.role is %.20q: it must be follower, preCandidate, candidate, leader or notLeader", s.Role)
	}
	return cmp.Or(
		validateNumber("state.term", valueOf(s.Term)), validateNumber("state.commitIndex", valueOf(s.CommitIndex)),
		n.validateIDs("state.votedFor", 0, valueOf(s.VotedFor)), n.validateIDs("state.leader", 0, valueOf(s.Leader)),
		n.validateLog(s.Log), n.validateProgress(s.Progress), n.validateConfiguration(s.Configuration))
}

// usableGuess returns the valid parts of an inferred state, which may be nil. A bad guess must not
// stop a run.
func (n *node) usableGuess(inferred *nodeproto.State) nodeproto.State {
	s := valueOf(inferred)
	clearIf(&s.Term, valueOf(s.Term) > maxNumber)
	clearIf(&s.CommitIndex, valueOf(s.CommitIndex) > maxNumber)
	clearIf(&s.VotedFor, n.validateIDs("", 0, valueOf(s.VotedFor)) != nil)
	clearIf(&s.Leader, n.validateIDs("", 0, valueOf(s.Leader)) != nil)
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

func (n *node) validateLog(log *nodeproto.Log) error {
	if log == nil || log == n.log.source {
		return nil
	}
	if index := log.Snapshot.Index; index > maxLogIndex || index+uint64(len(log.Entries)) > maxLogIndex {
		return fmt.Errorf("state.log has %d entries after index %d: the maximum index is %d", len(log.Entries), index, maxLogIndex)
	}
	_, validated := alignLogs(n.log.source, log)
	return cmp.Or(validateNumber("state.log.snapshot.term", log.Snapshot.Term), n.validateEntries(log.Entries[validated:]))
}

func (n *node) validateEntries(entries []nodeproto.Entry) error {
	for _, e := range entries {
		if err := cmp.Or(validateNumber("the term of an entry", e.Term), n.validateConfiguration(e.Configuration)); err != nil {
			return err
		}
	}
	return nil
}

func (n *node) validateProgress(progress []nodeproto.Progress) error {
	for _, p := range progress {
		err := cmp.Or(n.validateIDs("state.progress.id", 1, p.ID),
			validateNumber("state.progress.nextIndex", p.NextIndex), validateNumber("state.progress.matchIndex", p.MatchIndex))
		if err != nil {
			return err
		}
	}
	return nil
}

func (n *node) validateConfiguration(c *nodeproto.Configuration) error {
	if c == nil {
		return nil
	}
	const field = "a member of a configuration"
	return cmp.Or(n.validateIDs(field, 1, c.Voters...), n.validateIDs(field, 1, c.OldVoters...), n.validateIDs(field, 1, c.Learners...))
}
