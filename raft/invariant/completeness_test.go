package invariant_test

import (
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// send makes a leader send an AppendEntries message in term t, and returns the message's ID.
func (s *fixture) send(leader raft.NodeID, t raft.Term) trace.MessageID {
	return s.createMessage(trace.Heartbeat, leader, 0, raft.Message{Type: raft.AppendEntries, From: leader, Term: t})
}

// duplicate creates a copy of an AppendEntries message that N-1 sent in term t, in the inbox of the node at.
func (s *fixture) duplicate(at raft.NodeID, t raft.Term) trace.MessageID {
	return s.createMessage(trace.Duplicate, at, 0, raft.Message{Type: raft.AppendEntries, From: 1, To: at, Term: t})
}

// createMessage checks an event that creates the message m, and returns the message's ID.
func (s *fixture) createMessage(kind trace.Kind, node raft.NodeID, handled trace.MessageID, m raft.Message) trace.MessageID {
	s.seq++
	s.message++
	s.Check(&trace.Event{Seq: s.seq, Kind: kind, Node: node, Message: handled, NewMessages: []trace.Message{{ID: s.message, Message: &m}}})
	return s.message
}

// store makes a follower handle the AppendEntries message from and append the entries to its log.
func (s *fixture) store(node raft.NodeID, from trace.MessageID, entries ...raft.Entry) {
	s.seq++
	s.Check(&trace.Event{Seq: s.seq, Kind: trace.Handle, Node: node, Message: from, Entries: entries})
}

// "A log entry is committed once the leader that created the entry has replicated it on a majority
// of the servers" (§5.3). This holds even before the leader receives the acknowledgments.
func TestEntryIsCommittedOnceOnMajority(t *testing.T) {
	for name, c := range map[string]struct {
		copies   []raft.NodeID
		violated []invariant.Invariant
	}{
		"three of five nodes": {[]raft.NodeID{2, 3}, []invariant.Invariant{invariant.LeaderCompleteness}},
		"two of five nodes":   {[]raft.NodeID{2}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture()
			s.handle(1, set(term, 1, role, leader), entry(1, "a"))
			m := s.send(1, 1)
			for _, id := range c.copies {
				s.store(id, m, entry(1, "a"))
			}
			s.wantViolations(t)
			s.handle(4, set(term, 2, role, leader))
			s.wantViolations(t, c.violated...)
			if c.violated != nil {
				const text = "N-4, leader of term 2, is missing entry 1 from term 1, which N-1 replicated to a majority in term 1 at event 4"
				if v := s.Violations()[0]; v.Text != text {
					t.Error(v.Text)
				}
			}
		})
	}
}

// When a message carries several entries, only those that reach a majority are committed.
func TestOnlyEntriesOnMajorityAreCommitted(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 1, role, leader), entry(1, "a"), entry(1, "b"))
	m := s.send(1, 1)
	s.store(2, m, entry(1, "a"))
	s.store(3, m, entry(1, "a"), entry(1, "b"))
	s.handle(4, set(term, 2, role, leader), entry(1, "a"))
	s.wantViolations(t)
	s.handle(5, set(term, 3, role, leader))
	s.wantViolations(t, invariant.LeaderCompleteness)
}

// N-1 and N-2 store an entry, and each case adds a third copy that must not count toward a
// majority. If it counted, the later leader N-5 would violate Leader Completeness.
func TestOnlyCopiesFromOriginalLeaderCount(t *testing.T) {
	a := entry(1, "a")
	for name, third := range map[string]func(s *fixture, m trace.MessageID){
		"from a leader of a later term, as in Figure 8": func(s *fixture, _ trace.MessageID) {
			s.handle(1, set(term, 4))
			s.store(3, s.send(1, 4), a)
		},
		"from a later leader, after an older message was duplicated": func(s *fixture, _ trace.MessageID) {
			s.handle(1, set(term, 4))
			m := s.send(1, 4)
			s.duplicate(5, 1)
			s.store(3, m, a)
		},
		"not from a leader": func(s *fixture, _ trace.MessageID) {
			s.store(3, 0, a)
		},
		"added by an edit": func(s *fixture, m trace.MessageID) {
			s.seq++
			s.Check(&trace.Event{Seq: s.seq, Kind: trace.Edit, Node: 3, Message: m, Entries: []raft.Entry{a}})
		},
		"covered by an installed snapshot": func(s *fixture, _ trace.MessageID) {
			s.handle(3, snapshotChanges(1, a))
		},
		"after a different entry": func(s *fixture, m trace.MessageID) {
			s.store(3, m, entry(1, "x"), a)
		},
		"after another copy was wiped": func(s *fixture, m trace.MessageID) {
			s.addEvent(trace.Wipe, 2, set(last, 0))
			s.store(3, m, a)
		},
		"after another copy was truncated and restored by a later leader": func(s *fixture, m trace.MessageID) {
			s.handle(2, set(last, 0))
			s.store(2, s.send(4, 3), a)
			s.store(3, m, a)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture()
			s.handle(1, set(term, 1, role, leader), a)
			m := s.send(1, 1)
			s.store(2, m, a)
			third(s, m)
			s.handle(5, set(term, 5, role, leader))
			for _, v := range s.Violations() {
				if v.Invariant == invariant.LeaderCompleteness {
					t.Error(v)
				}
			}
		})
	}
}

// Entries that follow an installed snapshot, or replace entries truncated from it, count toward a
// majority.
func TestEntriesAfterSnapshotCountTowardMajority(t *testing.T) {
	a, b := entry(1, "a"), entry(1, "b")
	for name, cut := range map[string]uint64{"after the snapshot": 1, "replacing the snapshot's last entry": 0} {
		t.Run(name, func(t *testing.T) {
			s := newFixture()
			s.handle(1, set(term, 1, role, leader), a, b)
			m := s.send(1, 1)
			s.store(2, m, a, b)
			s.handle(3, snapshotChanges(1, a))
			s.handle(3, set(last, cut))
			s.store(3, m, []raft.Entry{a, b}[cut:]...)
			s.handle(4, set(term, 2, role, leader), []raft.Entry{a}[:cut]...)
			s.wantViolations(t, invariant.LeaderCompleteness)
		})
	}
}

// A duplicate of an old AppendEntries message retains its original term.
func TestDuplicatedMessageRetainsTerm(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 1, role, leader), entry(1, "a"))
	s.store(2, s.send(1, 1), entry(1, "a"))
	s.handle(4, set(term, 2, role, leader))
	s.send(4, 2)
	late := s.duplicate(3, 1)
	s.send(4, 2)
	s.wantViolations(t)
	s.store(3, late, entry(1, "a"))
	s.wantViolations(t, invariant.LeaderCompleteness)
}

// Leader Completeness also applies to a leader that stepped down before the entry was committed.
func TestLeaderCompletenessChecksFormerLeaders(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 1, role, leader), entry(1, "a"))
	s.handle(2, set(term, 2, role, leader))
	s.handle(2, set(role, follower))
	s.wantViolations(t)
	s.handle(1, set(commit, 1))
	s.wantViolations(t, invariant.LeaderCompleteness)
}

// If two leaders of one term commit different entries at the same index, every later leader
// violates Leader Completeness.
func TestConflictingCommitsFailEveryLaterLeader(t *testing.T) {
	for _, has := range []string{"a", "b"} {
		s := newFixture()
		s.handle(1, set(term, 2, role, leader), entry(2, "a"))
		s.handle(2, set(term, 2, role, leader))
		s.handle(2, set(commit, 1), entry(2, "b"))
		s.handle(1, set(commit, 1))
		s.wantViolations(t, invariant.ElectionSafety, invariant.LogMatching)
		s.handle(3, set(term, 2, role, leader))
		s.wantViolations(t, invariant.ElectionSafety, invariant.LogMatching)
		s.handle(3, set(term, 3), entry(2, has))
		s.wantViolations(t, invariant.ElectionSafety, invariant.LogMatching, invariant.LeaderCompleteness)
	}
}

// A late commit by the leader of an earlier term applies to the leaders of intermediate terms, even
// if a later term has already committed a longer log.
func TestLateCommitAppliesToIntermediateLeaders(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 1, role, leader), entry(1, "a"), entry(1, "b"))
	s.handle(2, set(term, 3, role, leader), entry(1, "a"), entry(1, "b"), entry(3, "c"))
	s.handle(2, set(commit, 3))
	s.handle(1, set(commit, 1))
	s.wantViolations(t)
	s.handle(3, set(term, 2, role, leader), entry(1, "a"))
	s.wantViolations(t)
	s.handle(1, set(commit, 2))
	s.wantViolations(t, invariant.LeaderCompleteness)
	if text := s.Violations()[0].Text; !strings.HasPrefix(text, "N-3, leader of term 2, is missing entry 2 from term 1, which N-1 committed in term 1") {
		t.Error(text)
	}
}

// If a term has two leaders, the violation names the one that replicated the entry.
func TestLeaderCompletenessNamesLeaderThatReplicated(t *testing.T) {
	for _, sender := range []raft.NodeID{1, 2} {
		s := newFixture()
		s.handle(1, set(term, 1, role, leader), entry(1, "N-1"))
		s.handle(2, set(term, 1, role, leader), entry(1, "N-2"))
		messages := map[raft.NodeID]trace.MessageID{1: s.send(1, 1), 2: s.send(2, 1)}
		s.store(3, messages[sender], entry(1, sender.String()))
		s.store(4, messages[sender], entry(1, sender.String()))
		s.handle(5, set(term, 2, role, leader))
		s.wantViolations(t, invariant.LogMatching, invariant.ElectionSafety, invariant.LeaderCompleteness)
		v := s.Violations()[2]
		if !strings.Contains(v.Text, "which "+sender.String()+" replicated") || v.Nodes[1] != sender {
			t.Errorf("%s replicated the entry, but the violation has the nodes %v and says: %s", sender, v.Nodes, v.Text)
		}
	}
}

// A node in a later term may have helped to elect a leader without the entry, so its copy commits nothing (Figure 8).
func TestCopyAcceptedInLaterTermDoesNotCount(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 1, role, leader), entry(1, "a"))
	m := s.send(1, 1)
	s.store(2, m, entry(1, "a"))
	s.handle(3, set(term, 2))
	s.store(3, m, entry(1, "a"))
	s.handle(4, set(term, 2, role, leader))
	s.wantViolations(t)
}
