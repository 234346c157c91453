package invariant_test

import (
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// vote makes the node by grant its vote to candidate in term t.
func (s *fixture) vote(by, candidate raft.NodeID, t raft.Term) {
	s.createMessage(trace.Handle, by, 0, raft.Message{Type: raft.RequestVoteReply, From: by, To: candidate, Term: t, OK: true})
}

// campaign makes a node a candidate in term t.
func (s *fixture) campaign(node raft.NodeID, t uint64) {
	s.addEvent(trace.Timeout, node, set(role, uint64(raft.Candidate), term, t, votedFor, uint64(node)))
}

// elect makes a node the leader of term 1, with votes from N-1, N-2 and N-3.
func (s *fixture) elect(node raft.NodeID) {
	s.campaign(node, 1)
	for id := raft.NodeID(1); id <= 3; id++ {
		s.vote(id, node, 1)
	}
	s.handle(node, set(role, leader))
}

// progress returns the changes that set a leader's nextIndex and matchIndex for peer.
func progress(peer raft.NodeID, next, match uint64) []trace.Change {
	return []trace.Change{{Field: trace.NextIndex, Peer: peer, Value: next}, {Field: trace.MatchIndex, Peer: peer, Value: match}}
}

// wantWarnings fails the test unless the checker has exactly the given warnings, in that order.
func (s *fixture) wantWarnings(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	for _, w := range s.Warnings() {
		got = append(got, w.String())
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%q\nwant\n%q", got, want)
	}
}

// A node may repeat a vote or vote again in another term. Voting for two candidates in one term
// causes a warning but not a violation.
func TestWarnsOfASecondVote(t *testing.T) {
	s := newFixture()
	s.vote(1, 2, 3)
	s.vote(1, 2, 3)
	s.vote(1, 4, 4)
	s.campaign(1, 5)
	s.vote(2, 1, 5)
	s.wantWarnings(t)
	s.vote(1, 3, 3)
	s.vote(1, 2, 5)
	s.wantWarnings(t, "One Vote Per Term (§5.2) does not hold at event 6: N-1 votes for N-3 in term 3, but it already voted for N-2 in that term")
	if w := s.Warnings()[0]; w.Count != 2 {
		t.Errorf("Count = %d, want 2 because a candidate's vote for itself counts", w.Count)
	}
	s.wantViolations(t)
}

// A rejected RequestVote, a successful AppendEntries reply, and a crash that reverts to an earlier
// term do not count as votes.
func TestOnlyGrantedVotesCount(t *testing.T) {
	s := newFixture()
	s.vote(1, 2, 1)
	s.createMessage(trace.Handle, 1, 0, raft.Message{Type: raft.RequestVoteReply, From: 1, To: 3, Term: 1})
	s.createMessage(trace.Handle, 1, 0, raft.Message{Type: raft.AppendEntriesReply, From: 1, To: 3, Term: 1, OK: true})
	s.campaign(1, 2)
	s.addEvent(trace.Crash, 1, set(role, follower, term, 1))
	s.wantWarnings(t)
}

// The checker remembers a vote that a disk wipe has erased.
func TestSecondVoteAfterWipeIsAWarning(t *testing.T) {
	s := newFixture()
	s.vote(1, 2, 3)
	s.addEvent(trace.Wipe, 1, set(term, 0))
	s.vote(1, 3, 3)
	s.wantWarnings(t,
		"One Vote Per Term (§5.2) does not hold at event 3: N-1 votes for N-3 in term 3, but it already voted for N-2 in that term")
}

func TestACandidatesUnrecordedVoteCountsUnlessItVotedForAnother(t *testing.T) {
	s := newFixture()
	s.addEvent(trace.Timeout, 1, set(role, uint64(raft.Candidate), term, 2))
	s.vote(2, 1, 2)
	s.vote(3, 1, 2)
	s.handle(1, set(role, leader))
	s.wantWarnings(t)
	s.addEvent(trace.Timeout, 4, set(role, uint64(raft.Candidate), term, 3))
	s.vote(2, 4, 3)
	s.vote(3, 4, 3)
	s.vote(4, 5, 3)
	s.handle(4, set(role, leader))
	s.wantWarnings(t, "Elected By a Majority (§5.2) does not hold at event 9: N-4 becomes leader of term 3 with votes from only 2 of 5 voters")
}

// Only votes cast for the leader in its own term count toward its majority.
func TestWarnsOfALeaderWithoutAMajority(t *testing.T) {
	s := newFixture()
	s.campaign(1, 2)
	s.vote(2, 1, 2)
	s.vote(3, 1, 2)
	s.handle(1, set(role, leader))
	s.wantWarnings(t)
	s.campaign(4, 3)
	s.vote(2, 4, 3)
	s.vote(3, 1, 3)
	s.vote(5, 4, 2)
	s.handle(4, set(role, leader))
	s.wantWarnings(t, "Elected By a Majority (§5.2) does not hold at event 9: N-4 becomes leader of term 3 with votes from only 2 of 5 voters")
}

// A candidate votes for itself again in each term, and both votes of a node that votes twice count.
func TestEveryVoteOfTheTermCounts(t *testing.T) {
	s := newFixture()
	s.campaign(1, 2)
	s.campaign(1, 3)
	s.vote(2, 4, 3)
	s.vote(2, 1, 3)
	s.vote(3, 1, 3)
	s.handle(1, set(role, leader))
	if w := s.Warnings(); len(w) != 1 || w[0].Lemma != invariant.OneVote {
		t.Errorf("%v", w)
	}
}

// Committing an entry that a majority does not store causes a warning, even before the entry is
// applied.
func TestWarnsOfACommitThatNoMajorityStores(t *testing.T) {
	s := newFixture()
	s.handle(1, nil, entry(1, "a"), entry(1, "b"))
	s.handle(2, nil, entry(1, "a"), entry(1, "b"))
	s.handle(3, nil, entry(1, "a"), entry(2, "c"))
	s.handle(1, set(commit, 1))
	s.wantWarnings(t)
	s.handle(1, set(commit, 2))
	s.wantWarnings(t, "Committed Is Stored (§5.3) does not hold at event 5: N-1 considers entry 2 from term 1 committed, but it is stored on only 2 of 5 voters")
	if w := s.Warnings()[0]; !slices.Equal(w.Entries, []invariant.EntryID{{Index: 2, Term: 1}}) {
		t.Errorf("%+v", w)
	}
}

func TestWarnsOfAMatchIndexThatIsNotStored(t *testing.T) {
	two := []raft.Entry{entry(1, "a"), entry(1, "b")}
	const prefix = "Match Is Stored (§5.3) does not hold at event "
	for name, c := range map[string]struct {
		then func(s *fixture)
		want []string
	}{
		"follower has the entry": {func(s *fixture) {
			s.handle(1, progress(2, 3, 2))
		}, nil},
		"follower lacks the entry": {func(s *fixture) {
			s.handle(1, progress(3, 3, 2)[:1])
			s.handle(1, progress(3, 3, 2)[1:])
		}, []string{prefix + "10: N-1 has matchIndex 2 for N-3, but their logs match only up to index 1"}},
		"matchIndex is beyond the leader's log": {func(s *fixture) {
			s.handle(1, progress(2, 4, 3))
		}, []string{prefix + "9: N-1 has matchIndex 3 for N-2, but their logs match only up to index 2"}},
		"follower truncates the entry": {func(s *fixture) {
			s.handle(1, progress(2, 3, 2))
			s.handle(2, set(last, 1))
		}, []string{prefix + "10: N-1 has matchIndex 2 for N-2, but their logs match only up to index 1"}},
		"follower replaces the entry in a later term": {func(s *fixture) {
			s.handle(1, progress(2, 3, 2))
			s.handle(2, set(last, 1, term, 2), entry(2, "c"))
			s.handle(1, progress(2, 3, 2))
		}, nil},
		"leader has stepped down": {func(s *fixture) {
			s.handle(1, set(role, follower))
			s.handle(1, progress(3, 3, 2))
			s.handle(3, set(last, 0))
		}, nil},
		"edit removes the entry": {func(s *fixture) {
			s.handle(1, progress(2, 3, 2))
			s.addEvent(trace.Edit, 2, set(last, 1))
		}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture()
			s.elect(1)
			s.handle(1, nil, two...)
			s.handle(2, set(term, 1), two...)
			s.handle(3, set(term, 1), entry(1, "a"), entry(1, "x"))
			c.then(s)
			s.wantWarnings(t, c.want...)
			for _, w := range s.Warnings() {
				if len(w.Nodes) != 2 || w.Nodes[0] != 1 {
					t.Errorf("Nodes = %v, want the leader and its follower", w.Nodes)
				}
			}
		})
	}
}

// A follower that loses an acknowledged entry causes a warning, whichever node is the leader.
func TestWarnsOfALostEntryAtEveryLeader(t *testing.T) {
	for id := raft.NodeID(2); id <= 5; id++ {
		s := newFixture()
		s.elect(id)
		s.handle(id, nil, entry(1, "a"))
		s.handle(1, set(term, 1), entry(1, "a"))
		s.handle(id, progress(1, 2, 1))
		s.handle(1, set(last, 0))
		if w := s.Warnings(); len(w) == 0 || w[len(w)-1].Lemma != invariant.MatchIsStored {
			t.Errorf("%s: %v", id, w)
		}
	}
}

// A nextIndex at or below matchIndex causes a warning, because the leader would resend entries that
// are already replicated.
func TestWarnsOfANextIndexThatIsNotAboveMatchIndex(t *testing.T) {
	s := newFixture()
	s.elect(1)
	s.handle(1, nil, entry(1, "a"), entry(1, "b"))
	s.handle(2, set(term, 1), entry(1, "a"), entry(1, "b"))
	s.handle(1, progress(2, 3, 2))
	s.wantWarnings(t)
	s.handle(1, progress(2, 2, 2)[:1])
	s.wantWarnings(t, "Next Is Above Match (Figure 2) does not hold at event 9: N-1 has nextIndex 2 and matchIndex 2 for N-2")
	if nodes := s.Warnings()[0].Nodes; !slices.Equal(nodes, []raft.NodeID{1, 2}) {
		t.Errorf("Nodes = %v, want the leader and its follower", nodes)
	}
}

func TestLemmasHaveDescriptions(t *testing.T) {
	for _, l := range invariant.Lemmas {
		if l.String() == "" || l.Section() == "" || l.Statement() == "" {
			t.Errorf("%d: %q, %q, %q", l, l, l.Section(), l.Statement())
		}
	}
}
