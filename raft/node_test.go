package raft

import (
	"slices"
	"testing"
)

func TestNodeCloneIsIndependent(t *testing.T) {
	n := leader(2, 1, 1)
	before := n.Fingerprint()
	clone := n.Clone()
	expect(t, "clone's outgoing messages", len(sent(clone)), 0)
	deliver(clone, Message{Type: ClientRequest, From: Client, Serial: 3, Text: "set x 1"})
	deliver(clone, Message{Type: AppendEntriesReply, From: 2, Term: 2, OK: true, MatchIndex: 3})
	expect(t, "original is unchanged", n.Fingerprint() == before, true)
	expect(t, "clone's commitIndex", clone.CommitIndex, 3)
	after := clone.Fingerprint()
	deliver(n, Message{Type: ClientRequest, From: Client, Serial: 4, Text: "set x 2"})
	expect(t, "clone is unchanged", clone.Fingerprint() == after, true)
}

// After its disk is wiped, a node has the state of a new node.
func TestWipe(t *testing.T) {
	for _, log := range [][]Term{{1, 1}, {1}, {}} {
		n := leader(2, log...)
		n.Crash(0)
		n.Wipe(false)
		expect(t, "state is that of a new node", n.State, newNode(figure2(), 0).State)
		expectLog(t, n)
		expect(t, "log has changed", n.Log.FirstChanged() != 0, len(log) > 0)
	}
}

// An edit changes only the fields that it sets.
func TestEdit(t *testing.T) {
	n := follower(2, 1, 2)
	deliver(n, Message{Type: RequestVote, From: 2, Term: 2, LastLogIndex: 2, LastLogTerm: 2})
	term, vote := Term(7), NodeID(3)
	n.ApplyEdit(Edit{Term: &term})
	expect(t, "currentTerm", n.CurrentTerm, 7)
	expect(t, "votedFor", n.VotedFor, 2)
	n.ApplyEdit(Edit{Vote: &vote})
	expect(t, "votedFor", n.VotedFor, 3)
	n.ApplyEdit(Edit{TruncateFrom: 2})
	expectLog(t, n, 1)
	expect(t, "currentTerm", n.CurrentTerm, 7)
	expect(t, "has NoteEdited", hasNote(n, NoteEdited), true)
}

// A node's output must not contain anything left over from the previous input.
func TestOutputCoversOnlyTheLastInput(t *testing.T) {
	for name, input := range map[string]func(*Node){
		"a message":           func(n *Node) { n.Receive(0, &Message{Type: RequestVote, From: 3, To: 1, Term: 1}) },
		"an election timeout": func(n *Node) { n.ElectionTimeout(0) },
		"a campaign":          func(n *Node) { n.Campaign(0) },
		"a heartbeat timeout": func(n *Node) { n.HeartbeatTimeout(0) },
		"a heartbeat":         func(n *Node) { n.SendHeartbeatTo(0, 2) },
		"a forced step-down":  func(n *Node) { n.StepDown(0) },
		"new settings":        func(n *Node) { n.Configure(0, Options{Rules: n.Rules, MinElectionTimeout: testTimeout}) },
		"a resume":            func(n *Node) { n.Resume(0, 1) },
		"a crash":             func(n *Node) { n.Crash(0) },
		"a restart":           func(n *Node) { n.Boot(0) },
		"a disk wipe":         func(n *Node) { n.Wipe(false) },
		"an edit":             func(n *Node) { n.ApplyEdit(Edit{}) },
	} {
		n := leader(2, 1) // The leader's output holds its initial heartbeats.
		alone := n.Clone()
		input(n)
		input(alone)
		expect(t, "result of "+name+" is independent of the previous output", n.SameStepResult(alone), true)
		if got, want := n.Output().Notes, alone.Output().Notes; !slices.Equal(got, want) {
			t.Errorf("notes after %s: got %v, want %v", name, got, want)
		}
	}
}

func TestOnlyALeaderSendsHeartbeats(t *testing.T) {
	for _, n := range []*Node{follower(1), candidate(2)} {
		before := n.Fingerprint()
		n.HeartbeatTimeout(0)
		expect(t, "number of messages", len(sent(n)), 0)
		expect(t, "state is unchanged", n.Fingerprint() == before, true)
		expect(t, "has NoteHeartbeatNotLeader", hasNote(n, NoteHeartbeatNotLeader), true)
	}
}

// A heartbeat to a single follower does not reset the heartbeat timer.
func TestAHeartbeatToOneFollower(t *testing.T) {
	n := leader(2, 1)
	n.SendHeartbeatTo(0, 3)
	expect(t, "number of messages", len(sent(n)), 1)
	expect(t, "receiver", sent(n)[0].To, 3)
	expect(t, "type", sent(n)[0].Type, AppendEntries)
	expect(t, "heartbeat timer", n.Output().Heartbeat, Keep)
	expect(t, "has NoteHeartbeatTo", hasNote(n, NoteHeartbeatTo), true)
	n = follower(2)
	n.SendHeartbeatTo(0, 3)
	expect(t, "number of messages of a follower", len(sent(n)), 0)
	expect(t, "has NoteHeartbeatNotLeader", hasNote(n, NoteHeartbeatNotLeader), true)
}

// A node that is forced to step down becomes a follower in the same term. It keeps its vote and
// clears its candidate and leader state.
func TestStepDown(t *testing.T) {
	for _, n := range []*Node{candidate(2), leader(2)} {
		n.StepDown(0)
		expect(t, "state", n.State, State{Visible: Visible{ID: 1, Role: Follower, CurrentTerm: 2, VotedFor: 1,
			Configuration: Configuration{Voters: FirstNodes(3)}}})
		expect(t, "election timer", n.Output().Election, Restart)
		expect(t, "heartbeat timer", n.Output().Heartbeat, Stop)
		expect(t, "has NoteForcedStepDown", hasNote(n, NoteForcedStepDown), true)
		before := n.State
		n.StepDown(0)
		expect(t, "state after a follower steps down", n.State, before)
		expect(t, "election timer", n.Output().Election, Keep)
		expect(t, "has NoteAlreadyFollower", hasNote(n, NoteAlreadyFollower), true)
	}
}

// A leader needs an election timer only with check-quorum (diss. §6.2), so changing that rule
// starts or stops the timer. Other nodes always need it.
func TestConfigure(t *testing.T) {
	with := figure2()
	with.CheckQuorum = true
	for _, c := range []struct {
		n    *Node
		to   Rules
		want TimerOp
	}{
		{leaderOf(figure2(), 2), with, Restart},
		{leaderOf(with, 2), figure2(), Stop},
		{leaderOf(with, 2), with, Keep},
		{newNode(figure2(), 2), with, Keep},
		{newNode(with, 2), figure2(), Keep},
	} {
		before := c.n.State
		c.n.Configure(0, Options{Rules: c.to, MinElectionTimeout: 10 * testTimeout})
		expect(t, "election timer of a "+c.n.Role.String(), c.n.Output().Election, c.want)
		expect(t, "state", c.n.State, before)
		expect(t, "has NoteConfigured", hasNote(c.n, NoteConfigured), true)
		election, _ := c.n.ActiveTimers()
		expect(t, "needs an election timer", election, c.to.CheckQuorum || c.n.Role != Leader)
	}
	n := follower(2)
	n.Configure(0, Options{Rules: figure2(), MinElectionTimeout: 10 * testTimeout})
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 2})
	expect(t, "ContactUntil", n.ContactUntil, 10*testTimeout)
}

// Resume extends the leader-contact deadline by the length of the pause, but only if a deadline is
// set.
func TestResumeExtendsLeaderContact(t *testing.T) {
	n := follower(2)
	n.Resume(900, 800)
	expect(t, "ContactUntil without a leader", n.ContactUntil, 0)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 2})
	n.Resume(900, 800)
	expect(t, "ContactUntil", n.ContactUntil, testTimeout+800)
	expect(t, "has NoteResumed", hasNote(n, NoteResumed), true)
}

// An edit appends entries as given. An entry without a command becomes a no-op.
func TestEditAppends(t *testing.T) {
	n := follower(3, 1, 1)
	n.ApplyEdit(Edit{TruncateFrom: 1, Append: []EditedEntry{{Term: 2}, {Term: 3, Command: "set x 1"}}})
	expectLog(t, n, 2, 3)
	expect(t, "kind of the first", n.Log.Entry(1).Kind, NoOpEntry)
	expect(t, "second", n.Log.Entry(2), Entry{Term: 3, Command: "set x 1"})
}

func TestCrashLosesStateThatRulesDoNotPersist(t *testing.T) {
	for _, c := range []struct {
		rule string
		lost func(*Node) bool
	}{
		{"persistsTerm", func(n *Node) bool { return n.CurrentTerm == 0 }},
		{"persistsVote", func(n *Node) bool { return n.VotedFor == None }},
		{"persistsLog", func(n *Node) bool { return n.Log.LastIndex() == 0 }},
	} {
		for _, on := range []bool{false, true} {
			rules := figure2()
			d, err := RuleByName(c.rule)
			if err != nil {
				t.Fatal(err)
			}
			d.Set(&rules, on)
			n := candidateOf(rules, 3, 1, 2)
			n.Crash(0)
			expect(t, "state is lost with rule "+c.rule, c.lost(n), !on)
		}
	}
}

// In every role, a node handles any message without panicking, and either replies or records a
// note.
func TestEveryMessageProducesReplyOrNote(t *testing.T) {
	for _, p := range Profiles {
		for _, build := range []func() *Node{
			func() *Node { return newNode(p.Rules, 3, 1, 3) },
			func() *Node { return candidateOf(p.Rules, 3, 1, 2) },
			func() *Node { return leaderOf(p.Rules, 3, 1, 2) },
		} {
			for _, kind := range MessageKinds {
				if kind.ForClient || kind.Type == OtherMessage {
					continue
				}
				for _, term := range []Term{0, 2, 3, 4, 99} {
					for _, index := range []Index{0, 1, 2, 3, 99} {
						for _, ok := range []bool{false, true} {
							n := build()
							role := n.Role
							out := deliver(n, Message{Type: kind.Type, From: 2, Term: term, OK: ok, PrevLogIndex: index, PrevLogTerm: 1,
								LastLogIndex: index, LastLogTerm: 2, MatchIndex: index, ConflictIndex: index, ConflictTerm: 2, LeaderCommit: index, Text: "get x", Serial: 1})
							if len(out) == 0 && len(n.Output().Notes) == 0 {
								t.Errorf("%s: a %s produced no reply or note for %s with term %d, index %d, ok %v", p.Name, role, kind.Name, term, index, ok)
							}
						}
					}
				}
			}
		}
	}
}
