package violation

import (
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

// election describes how a node became leader.
type election struct {
	state // state is the winner's state after the election.
	// voters holds the members whose votes for this term the winner had, including its own.
	voters raft.NodeSet
	// votedAt holds the event in which each voter voted. For the winner, it is the start of the term.
	votedAt [raft.MaxNodes + 1]int
}

// electionOf returns the node's latest election at or before event seq.
func (a *analysis) electionOf(id raft.NodeID, seq int) *election {
	won := a.lastChange(id, seq, becomesLeader)
	start := a.lastChange(id, won.seq, func(old, s state) bool { return old.term != s.term })

	e := &election{state: won, voters: raft.SetOf(id)}
	e.votedAt[id] = start.seq
	for m := range a.deliveriesBackward(id, raft.RequestVoteReply, start.seq, won.seq) {
		if m.OK && m.Term == won.term {
			e.voters = e.voters.With(m.From)
			e.votedAt[m.From] = a.voteEventOf(m)
		}
	}

	// Votes from outside the configuration do not count.
	config := won.config
	if old := a.previous(won).config; old.IsQuorum(e.voters) {
		config = old // The new leader may have changed its configuration in the same event.
	}
	e.voters &= config.AllVoters() | raft.SetOf(id)
	return e
}

// voteEventOf returns the event in which the sender of reply handled the RequestVote.
// With a slow disk, that event precedes the creation of the reply.
func (a *analysis) voteEventOf(reply delivery) int {
	for m := range a.deliveriesBackward(reply.From, raft.RequestVote, 1, reply.created) {
		matchesReply := m.From == reply.To && m.Term == reply.Term
		if m.handled == reply.created || matchesReply {
			return m.handled
		}
	}
	return reply.created
}

// votes describes the votes that the winner had, such as "its own vote and the vote of N-2".
func (e *election) votes() string {
	switch others := e.voters.Without(e.node); others.Len() {
	case 0:
		return "only its own vote"
	case 1:
		return "its own vote and the vote of " + list(others)
	default:
		return "its own vote and the votes of " + list(others)
	}
}

// skippedElection reports whether the node was already the leader of another term.
func (a *analysis) skippedElection(e *election) bool { return a.previous(e.state).role == raft.Leader }

func (a *analysis) describeElection(e *election) Statement {
	if a.skippedElection(e) {
		return a.say(e.seq, "%s becomes leader of term %d without an election.", e.node, e.term)
	}
	return a.say(e.seq, "%s becomes leader of term %d with %s.", e.node, e.term, e.votes())
}

func (a *analysis) describeVote(e *election, voter raft.NodeID) Statement {
	if voter == e.node {
		return a.say(e.votedAt[voter], "%s becomes a candidate in term %d and votes for itself.", voter, e.term)
	}
	return a.say(e.votedAt[voter], "%s votes for %s in term %d.", voter, e.node, e.term)
}

// findRivalElections returns the two elections of a violation of Election Safety.
func (a *analysis) findRivalElections(v invariant.Violation) (first, second *election) {
	return a.electionOf(v.Nodes[1], v.Related[0]), a.electionOf(v.Nodes[0], v.Event)
}

// listSharedVoterEvents returns the events that can explain why two elections counted the same voter. For each such
// voter, it lists these events, starting with the likeliest cause:
//   - the loss of its first vote, if it lost that vote;
//   - its second vote;
//   - its first vote.
func (a *analysis) listSharedVoterEvents(first, second *election) (events []int) {
	forgetsVote := func(old, s state) bool { return old.vote != raft.None && s.vote == raft.None && s.term <= old.term }
	for _, voter := range (first.voters & second.voters).IDs() {
		earlier := min(first.votedAt[voter], second.votedAt[voter])
		later := max(first.votedAt[voter], second.votedAt[voter])
		if loss := a.lastChange(voter, later, forgetsVote); loss.seq > earlier {
			events = append(events, loss.seq)
		}
		events = append(events, later, earlier)
	}
	return events
}

// analyzeElectionSafety analyzes the election of two leaders in one term.
func (a *analysis) analyzeElectionSafety(v invariant.Violation) diagnosis {
	first, second := a.findRivalElections(v)
	again := a.describeElection(second)
	again.Text = strings.Replace(again.Text, " becomes ", " also becomes ", 1)

	events := []Statement{a.describeElection(second), a.describeElection(first)}
	sharedVoters := first.voters & second.voters
	if voter := sharedVoters.Next(raft.None); voter != raft.None {
		events = append(events, a.describeVote(first, voter), a.describeVote(second, voter))
	}
	return diagnosis{evidence: []Statement{a.describeElection(first), again}, events: events}
}

// analyzeTermDecrease analyzes a node whose term went backward.
func (a *analysis) analyzeTermDecrease(v invariant.Violation) diagnosis {
	s := a.stateAt(v.Nodes[0], v.Event)
	old := a.previous(s)
	entered := a.lastChange(s.node, old.seq, func(before, after state) bool { return before.term != after.term })
	return diagnosis{
		evidence: []Statement{
			a.say(entered.seq, "%s reaches term %d.", s.node, old.term),
			a.say(s.seq, "%s and is then in term %d.", a.trigger(s.seq), s.term),
		},
		events: []Statement{a.describe(entered.seq)},
	}
}
