package puzzle

import (
	"errors"
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// A termPlan says what happens in one term of a history.
type termPlan struct {
	term      raft.Term
	leader    raft.NodeID
	voters    raft.NodeSet
	base, end raft.Index // base and end are the lengths of the leader's log before and after it appends.
	inherited raft.Index // inherited is the commit index that the leader needs at its election, or 0.
	committed raft.Index // committed is the index that the leader must commit, or 0.
	followers []followerPlan
	// defeat says why the leader has too few votes. It is set only if the search allows a shortfall of votes.
	defeat     string
	hasCommits bool // hasCommits is true if some node's commit index matters in this term.
}

// A followerPlan says what a follower does in one term. A zero index means that there is nothing to do.
type followerPlan struct {
	node     raft.NodeID
	receives raft.Index // receives is the length of the prefix that replaces the follower's log.
	learns   raft.Index // learns is the commit index that the follower learns in this term.
	keeps    raft.Index // keeps is a commit index from an earlier term that must not change.
}

// planHistory turns the search's path into a history by playing it forward with actual logs. It
// returns nil if that fails, which is possible because the search is optimistic about lost entries
// and about the timing of commits.
func (s *historySearch) planHistory() []termPlan {
	history := []termPlan{} // An empty history is a success, so it must not be nil.
	logs := make([][]raft.Term, len(s.puzzle.Logs))
	var term raft.Term
	for _, choice := range slices.Backward(s.path) {
		term = max(term+1, choice.termRange.first)
		plan, ok := s.planTerm(&choice, term, logs)
		if !ok {
			return nil
		}
		history = append(history, plan)
	}

	// The plans do not show whether the commits can be timed as required, so play them in the simulator.
	if s.puzzle.Commits != nil {
		if _, err := scriptHistory(s.puzzle, history); err != nil {
			return nil
		}
	}
	return history
}

// planTerm plans the term that choice describes and updates logs. ok is false if the actual logs do not
// allow it.
func (s *historySearch) planTerm(choice *termChoice, term raft.Term, logs [][]raft.Term) (plan termPlan, ok bool) {
	base := logs[choice.leader]
	plan, logs[choice.leader] = s.planLeader(choice, term, base)

	var rejections []string
	for _, i := range choice.termRange.nodes {
		// A node with mustLead has to remain the leader of an earlier term, so it takes no part in this one.
		if i == choice.leader || choice.after[i].mustLead {
			continue
		}

		// The follower votes with the log that it has before it receives any entries.
		id := raft.NodeID(i + 1)
		isMoreUpToDate := tipOf(logs[i]).compare(tipOf(base)) > 0
		if isMoreUpToDate {
			rejections = append(rejections, nameEntry(id, logs[i]))
		} else if plan.voters.Len() < s.quorum {
			plan.voters = plan.voters.With(id)
		}

		follower, isPossible := s.planFollower(choice, &plan, i, logs, base)
		if !isPossible {
			return plan, false
		}
		plan.followers = append(plan.followers, follower)
		if choice.after[i].commit != emptyLog {
			plan.hasCommits = true
		}
	}

	// A search that explains an impossible state accepts a leader without a quorum, and reports why it lacks votes.
	if plan.voters.Len() < s.quorum && rejections != nil {
		plan.defeat = s.describeDefeat(plan, base, rejections)
	}
	return plan, plan.voters.Len() >= s.votesFor(choice)
}

// planLeader returns the plan for a term without its followers, and the leader's log at the end of that term. base is
// the leader's log at its election.
func (s *historySearch) planLeader(choice *termChoice, term raft.Term, base []raft.Term) (termPlan, []raft.Term) {
	end := slices.Clone(base)
	if choice.termRange.hasEntries() {
		end = slices.Clone(s.logs[choice.end].terms)
	}
	appendsLostEntry := s.logs[choice.end].isLost && choice.end != choice.base
	if appendsLostEntry {
		end = append(end, term)
	}

	leader := raft.NodeID(choice.leader + 1)
	plan := termPlan{
		term:       term,
		leader:     leader,
		voters:     raft.SetOf(leader),
		base:       raft.Index(len(base)),
		end:        raft.Index(len(end)),
		inherited:  raft.Index(s.length(choice.inherited)),
		committed:  raft.Index(s.length(choice.committed)),
		hasCommits: choice.inherited != emptyLog || choice.committed != emptyLog,
	}
	return plan, end
}

// planFollower plans what node i+1 receives and learns in the term, and updates logs[i]. logs must already
// hold the leader's final log, and base is the leader's log at its election. ok is false if the node
// cannot meet its requirement.
func (s *historySearch) planFollower(
	choice *termChoice, plan *termPlan, i int, logs [][]raft.Term, base []raft.Term,
) (f followerPlan, ok bool) {
	after := choice.after[i]

	// The follower either keeps a commit index from an earlier term or learns one in this term. 0 means neither.
	f.node = raft.NodeID(i + 1)
	f.keeps = raft.Index(s.length(choice.before[i].commit))
	if f.keeps == 0 {
		f.learns = raft.Index(s.length(after.commit))
	}

	// The follower receives entries only if its log must change, or if a commit depends on them. A leader that starts
	// with a higher commit index would raise the one that the follower keeps.
	mayKeepLog := after.logs.has(s.classify(logs[i]))
	wanted := plan.wantedLength(f, logs[i], base)
	canKeepCommitIndex := f.keeps == 0 || f.keeps >= plan.inherited
	receivesForCommit := wanted != 0 && canKeepCommitIndex
	if mayKeepLog && !receivesForCommit {
		return f, true
	}

	leaderLog := logs[choice.leader]
	f.receives = s.choosePrefix(logs[i], leaderLog, after.logs, max(wanted, 1))
	if f.receives == 0 { // No prefix of the leader's log is suitable.
		return f, mayKeepLog
	}
	logs[i] = leaderLog[:f.receives]
	return f, true
}

// wantedLength returns the length of the prefix that follower f, which has the given log, must receive to
// acknowledge the entry to commit and to hear of its commit index. base is the leader's log at its election.
func (t *termPlan) wantedLength(f followerPlan, log, base []raft.Term) raft.Index {
	if f.learns != 0 && !startsWith(log, base) {
		return max(t.committed, 1)
	}
	return t.committed
}

// choosePrefix returns the length of the prefix of leaderLog that a follower with the given log receives.
// The prefix must change that log, and it must be in allowed. The result is the shortest such length
// that is at least wanted, or else the longest one, or else 0.
func (s *historySearch) choosePrefix(log, leaderLog []raft.Term, allowed logSet, wanted raft.Index) raft.Index {
	var length raft.Index
	for n := 1; n <= len(leaderLog) && length < wanted; n++ {
		if !startsWith(log, leaderLog[:n]) && allowed.has(s.classify(leaderLog[:n])) {
			length = raft.Index(n)
		}
	}
	return length
}

// describeDefeat explains why the candidate of plan, which has the given log, gets too few votes.
// rejections names the last entry of each node that rejects it.
func (s *historySearch) describeDefeat(plan termPlan, log []raft.Term, rejections []string) string {
	ending := "with an empty log"
	if len(log) > 0 {
		ending = fmt.Sprintf("with a log that ends at index %d (term %d)", len(log), tipOf(log).term)
	}

	rejection := english.PluralWord(len(rejections), "makes that node reject", "make those nodes reject")
	text := fmt.Sprintf("%s runs in term %d %s and gets only %d of the %d votes it needs, because %s %s it (§5.4.1).",
		plan.leader, plan.term, ending, plan.voters.Len(), s.quorum, joinPhrases(rejections), rejection)
	if plan.voters.Len()+len(rejections) < len(s.puzzle.Logs) {
		text += " The other nodes stay in earlier terms."
	}
	return text
}

// Run returns a run that starts with an empty cluster and ends in the puzzle's state, with one
// section for each term that has a leader. The crashed nodes crash last, so they have their given
// commit index and role until then. Run returns an error unless the verdict is [Yes].
func (o Occurrence) Run() (Run, error) {
	if o.Verdict != Yes {
		return Run{}, errors.New("there is no run to show, because no history that produces these logs was found")
	}
	return scriptHistory(o.puzzle, o.history)
}

// scriptHistory plays history in the simulator. It returns an error if the result differs from p.
func scriptHistory(p Puzzle, history []termPlan) (Run, error) {
	s := newScript(len(p.Logs))
	for _, plan := range history {
		s.playTerm(p, plan)
	}
	s.raiseToGivenTerms(p)

	// A crash erases a node's role and commit index, so the nodes are compared with the puzzle first.
	for _, id := range p.nodeIDs() {
		if s.err == nil && !s.matchesPuzzle(p, id) {
			s.failf("the run does not leave %s in the puzzle's state", id)
		}
	}

	if p.Crashed != 0 {
		s.section("Crash of %s", nameNodes(p.Crashed))
	}
	for _, id := range p.Crashed.IDs() {
		s.apply(sim.Action{Do: sim.Crash, Node: id})
	}
	return s.finish()
}

// raiseToGivenTerms makes each node that is behind its given term time out until it reaches that term. The resulting
// RequestVote messages are dropped, so that they affect no other node.
func (s *script) raiseToGivenTerms(p Puzzle) {
	for term := raft.Term(1); term <= p.highestTerm() && s.err == nil; term++ {
		var behind raft.NodeSet
		for i, id := range p.nodeIDs() {
			if p.givenTerm(i) == term && s.cluster.Observe(id).CurrentTerm < term {
				behind = behind.With(id)
			}
		}

		if behind != 0 {
			s.section("Timeouts take %s to term %d", nameNodes(behind), term)
		}
		for _, id := range behind.IDs() {
			s.raiseTerm(id, term)
		}
		s.dropMessages()
	}
}

// matchesPuzzle reports whether node id is in the state that p gives for it.
func (s *script) matchesPuzzle(p Puzzle, id raft.NodeID) bool {
	i := int(id - 1)
	node := s.cluster.Observe(id)

	entries := node.Log.Entries
	if p.Unspecified.Has(id) { // Such a log only has to start with the puzzle's entries.
		entries = entries[:min(len(entries), len(p.Logs[i]))]
	}
	hasTerm := func(e raft.Entry, term raft.Term) bool { return e.Term == term }
	if !slices.EqualFunc(entries, p.Logs[i], hasTerm) {
		return false
	}

	if term := p.givenTerm(i); term != 0 && node.CurrentTerm != term {
		return false
	}
	if commit := p.givenCommit(i); commit != 0 && node.CommitIndex != commit {
		return false
	}
	return id != p.Leader || node.Role == raft.Leader
}

// title describes the term for the heading of its section.
func (t termPlan) title() string {
	entries := "nothing"
	if t.end > t.base {
		entries = nameEntries(int(t.base+1), int(t.end))
	}
	return fmt.Sprintf("Term %d: %s leads and appends %s", t.term, t.leader, entries)
}

// playTerm plays one term, and then drops the messages that are still in flight.
func (s *script) playTerm(p Puzzle, plan termPlan) {
	s.section("%s", plan.title())

	// A request passes the leader's commit index on, which must not raise one that a follower has to keep.
	wouldLearnTooMuch := func(f followerPlan) bool {
		return f.keeps != 0 && f.receives != 0 && f.keeps < s.cluster.Observe(plan.leader).CommitIndex
	}
	if slices.ContainsFunc(plan.followers, wouldLearnTooMuch) {
		s.forgetCommitIndex(plan.leader)
	}

	// A node whose final term is this one learns the term from the RequestVote, even if it rejects the candidate.
	asked := plan.voters
	for i := range p.Logs {
		if p.givenTerm(i) == plan.term {
			asked = asked.With(raft.NodeID(i + 1))
		}
	}
	s.elect(plan.leader, plan.term, asked)

	if plan.hasCommits {
		s.replicateWithCommits(plan)
	} else {
		s.appendThrough(plan.leader, plan.end)
		for _, f := range plan.followers {
			s.replicate(plan.leader, f.node, f.receives)
		}
	}
	s.dropMessages()
}

// forgetCommitIndex crashes and restarts node.
func (s *script) forgetCommitIndex(node raft.NodeID) {
	s.apply(sim.Action{Do: sim.Crash, Node: node})
	s.apply(sim.Action{Do: sim.Restart, Node: node})
}

// appendThrough makes leader append entries until its log has the given length.
func (s *script) appendThrough(leader raft.NodeID, length raft.Index) {
	for s.err == nil && raft.Index(len(s.cluster.Observe(leader).Log.Entries)) < length {
		s.appendEntry(leader)
	}
}
