package raft

import (
	"fmt"
	"testing"
)

// Each case runs the smallest step in which a rule makes a difference, once with the rule on and
// once with it off.
func TestTurningOffARuleChangesBehavior(t *testing.T) {
	after := func(n *Node, in ...Message) *Node {
		for _, m := range in {
			deliver(n, m)
		}
		return n
	}
	log := func(n *Node) string { return fmt.Sprint(terms(&n.Log)) }
	reply := func(n *Node) string {
		out := sent(n)
		return fmt.Sprint(len(out) > 0 && out[len(out)-1].OK)
	}
	entriesOf := func(term Term, prev Index, prevTerm Term, entry ...Term) Message {
		return Message{Type: AppendEntries, From: 2, Term: term, PrevLogIndex: prev, PrevLogTerm: prevTerm, Entries: entries(entry...)}
	}
	acknowledged := Message{Type: AppendEntriesReply, From: 2, Term: 3, OK: true, MatchIndex: 2}
	for _, c := range []struct {
		rule          string
		play          func(Rules) *Node
		observe       func(*Node) string
		with, without string
		why           NoteCode // note expected only when the rule is off, or 0
	}{
		{"votesOncePerTerm", func(r Rules) *Node {
			return after(newNode(r, 1), Message{Type: RequestVote, From: 2, Term: 1}, Message{Type: RequestVote, From: 3, Term: 1})
		}, reply, "false", "true", NoteVoteGranted},
		{"voteComparesLogs", func(r Rules) *Node { return after(newNode(r, 1, 1), Message{Type: RequestVote, From: 2, Term: 1}) },
			reply, "false", "true", NoteVoteGranted},
		{"voteComparesTerms", func(r Rules) *Node {
			return after(newNode(r, 2, 2), Message{Type: RequestVote, From: 2, Term: 3, LastLogIndex: 9, LastLogTerm: 1})
		}, reply, "false", "true", NoteVoteGranted},
		{"electionNeedsMajority", func(r Rules) *Node { return candidateOf(r, 2) },
			func(n *Node) string { return fmt.Sprint(n.Role, " ", sent(n)[len(sent(n))-1].Type) },
			"candidate RequestVote", "leader AppendEntries", NoteElectedWithoutQuorum},
		{"electionNeedsMajority", func(r Rules) *Node {
			r.PreVote = true
			n := newNode(r, 1)
			n.ElectionTimeout(0)
			return n
		}, func(n *Node) string { return n.Role.String() }, "pre-candidate", "pre-candidate", 0}, // The rule does not apply to pre-votes.
		{"countsCurrentVotesOnly", func(r Rules) *Node {
			return after(candidateOf(r, 2), Message{Type: RequestVoteReply, From: 2, Term: 1, OK: true})
		}, func(n *Node) string { return n.Role.String() }, "candidate", "leader", NoteElected},
		{"countsVotersOnce", func(r Rules) *Node {
			n := candidateOf(r, 2)
			n.Configuration.Voters = FirstNodes(5)
			vote := Message{Type: RequestVoteReply, From: 2, Term: 2, OK: true}
			return after(n, vote, vote)
		}, func(n *Node) string { return fmt.Sprint(n.Role, n.Output().Notes[0].Args[0], n.RepeatedVotes) }, "candidate 2 0", "leader 3 0", NoteElectedWithoutQuorum},
		{"countsVotersOnce", func(r Rules) *Node {
			n := candidateOf(r, 2)
			n.Configuration.Voters = FirstNodes(4)
			return after(n, Message{Type: RequestVoteReply, From: 2, Term: 2, OK: true})
		}, func(n *Node) string { return n.Role.String() }, "candidate", "candidate", 0}, // Half of the voters is not a majority.
		{"keepsVoteOnStepDown", func(r Rules) *Node { return after(candidateOf(r, 2), entriesOf(2, 0, 0)) },
			func(n *Node) string { return n.VotedFor.String() }, "N-1", "none", 0},
		{"stepsDown", func(r Rules) *Node { return after(leaderOf(r, 2), acknowledged) },
			func(n *Node) string { return fmt.Sprint(n.Role, n.CurrentTerm, n.VotedFor) }, "follower 3 none", "leader 3 none", NoteStaysLeader},
		{"checkReplyTerm", func(r Rules) *Node { return after(leaderOf(r, 2), acknowledged) },
			func(n *Node) string { return fmt.Sprint(n.Role, n.CurrentTerm) }, "follower 3", "leader 2", 0},
		{"termInPreVoteReply", func(r Rules) *Node { return after(newNode(r, 4), Message{Type: PreVote, From: 2, Term: 3}) },
			func(n *Node) string { return fmt.Sprint(sent(n)[0].Term) }, "4", "0", 0},
		{"termInPreVoteReply", func(r Rules) *Node { return after(newNode(r, 4), Message{Type: PreVote, From: 2, Term: 5}) },
			func(n *Node) string { return fmt.Sprint(sent(n)[0].Term) }, "5", "5", 0},
		{"strictTimerReset", func(r Rules) *Node { return after(newNode(r, 4), entriesOf(3, 0, 0)) },
			func(n *Node) string { return fmt.Sprint(n.Output().Election == Restart) }, "false", "true", 0},
		{"strictTimerReset", func(r Rules) *Node { return after(newNode(r, 4), Message{Type: RequestVote, From: 2, Term: 3}) },
			func(n *Node) string { return fmt.Sprint(n.Output().Election == Restart) }, "false", "true", 0},
		{"strictTimerReset", func(r Rules) *Node { return after(leaderOf(r, 4), entriesOf(3, 0, 0)) }, // A leader has no election timer.
			func(n *Node) string { return fmt.Sprint(n.Output().Election == Restart) }, "false", "false", 0},
		{"rejectsStaleLeaders", func(r Rules) *Node { return after(newNode(r, 3, 1), entriesOf(2, 1, 1, 2)) }, log, "[1]", "[1 2]", NoteStored},
		{"checksPrevLog", func(r Rules) *Node { return after(newNode(r, 3, 1), entriesOf(3, 1, 2, 3)) }, log, "[1]", "[1 3]", NoteStored},
		{"truncatesConflicts", func(r Rules) *Node { return after(newNode(r, 3, 1, 1, 1), entriesOf(3, 1, 1, 3, 3, 3)) },
			log, "[1 3 3 3]", "[1 1 1 3]", NoteConflictIgnored},
		{"truncatesTail", func(r Rules) *Node { return after(newNode(r, 3, 1, 1, 1, 1), entriesOf(3, 1, 1, 3, 3)) },
			log, "[1 3 3]", "[1 3 3 1]", NoteConflictReplaced},
		{"truncatesTail", func(r Rules) *Node { return after(newNode(r, 3, 1, 1), entriesOf(3, 0, 0, 1, 3, 3)) },
			func(n *Node) string { return fmt.Sprint(n.Output().Notes[1]) }, "appends new entries (2), so its log now ends at 3, §5.3",
			"appends new entries (1), so its log now ends at 3, §5.3", NoteConflictReplaced},
		{"keepsMatchingEntries", func(r Rules) *Node { return after(newNode(r, 1, 1, 1, 1), entriesOf(1, 0, 0, 1)) }, log, "[1 1 1]", "[1]", NoteLogTruncated},
		{"keepsMatchingEntries", func(r Rules) *Node { return after(newNode(r, 1, 1), entriesOf(1, 1, 1, 1)) },
			func(n *Node) string { return fmt.Sprint(log(n), " ", hasNote(n, NoteLogTruncated)) }, "[1 1] false", "[1 1] false", 0}, // There is nothing to truncate.
		{"keepsMatchingEntries", func(r Rules) *Node { return after(newNode(r, 1, 1, 1), entriesOf(1, 1, 1)) }, log, "[1 1]", "[1]", NoteLogTruncated},
		{"clampsCommit", func(r Rules) *Node {
			m := entriesOf(2, 1, 1)
			m.LeaderCommit = 3
			return after(newNode(r, 2, 1, 1, 1), m)
		}, func(n *Node) string { return fmt.Sprint(n.CommitIndex) }, "1", "3", 0},
		{"countsCurrentAcksOnly", func(r Rules) *Node { return after(leaderOf(r, 4, 1, 1), acknowledged) },
			func(n *Node) string { return fmt.Sprint(n.Progress[2].MatchIndex) }, "0", "2", NoteMatched},
		{"commitNeedsMajority", func(r Rules) *Node {
			return after(leaderOf(r, 2), Message{Type: ClientRequest, From: Client, Serial: 1, Text: "get x"})
		}, func(n *Node) string { return fmt.Sprint(n.CommitIndex) }, "0", "1", NoteCommittedWithoutQuorum},
		{"commitsOwnTermOnly", func(r Rules) *Node { return after(leaderOf(r, 3, 1, 2), acknowledged) },
			func(n *Node) string { return fmt.Sprint(n.CommitIndex) }, "0", "2", NoteCommittedOldTerm},
		{"appliesCommittedOnly", func(r Rules) *Node { return after(newNode(r, 1), entriesOf(1, 0, 0, 1)) },
			func(n *Node) string { return fmt.Sprint(n.LastApplied) }, "0", "1", 0},
		{"leaderAppendOnly", func(r Rules) *Node {
			n := candidateOf(r, 3, 1, 1, 1)
			n.CommitIndex = 1
			return after(n, Message{Type: RequestVoteReply, From: 2, Term: 3, OK: true})
		}, log, "[1 1 1]", "[1]", NoteLogTruncated},
	} {
		rule, err := RuleByName(c.rule)
		if err != nil {
			t.Fatal(err)
		}
		for on, want := range map[bool]string{true: c.with, false: c.without} {
			rules := figure2()
			rule.Set(&rules, on)
			n := c.play(rules)
			expect(t, fmt.Sprintf("result with %s set to %t", c.rule, on), c.observe(n), want)
			if c.why != 0 {
				expect(t, fmt.Sprintf("has note %q with %s set to %t", c.why.Kind().Name, c.rule, on), hasNote(n, c.why), !on)
			}
		}
	}
}

// Without matchIndexFromRequest, a leader of any profile counts its whole log as acknowledged.
func TestMatchIndexComesFromTheRequestOnlyWithTheRule(t *testing.T) {
	for _, profile := range Profiles {
		for on, want := range map[bool]Index{true: 1, false: 3} {
			n := leader(2, 1, 1, 1)
			n.Rules = profile.Rules
			n.Rules.MatchIndexFromRequest = on
			deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: n.CurrentTerm, OK: true, MatchIndex: 1})
			expect(t, profile.Name+": matchIndex", n.Progress[2].MatchIndex, want)
		}
	}
}
