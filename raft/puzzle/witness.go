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
	term       raft.Term
	leader     raft.NodeID
	voters     raft.NodeSet
	base, end  raft.Index // base and end are the lengths of the leader's log before and after it appends.
	inherited  raft.Index // inherited is the commit index that the leader needs at its election, or 0.
	committed  raft.Index // committed is the index that the leader must commit, or 0.
	followers  []followerPlan
	defeat     string // defeat says why the leader has too few votes. It is set only if the search allows a shortfall of votes.
	hasCommits bool   // hasCommits is true if some node's commit index matters in this term.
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
	history := []termPlan{}
	logs := make([][]raft.Term, len(s.puzzle.Logs))
	var term raft.Term
	for _, r := range slices.Backward(s.path) {
		term = max(term+1, r.termRange.first)
		plan, ok := s.planTerm(&r, term, logs)
		if !ok {
			return nil
		}
		history = append(history, plan)
	}
	if s.puzzle.Commits != nil {
		if _, err := scriptHistory(s.puzzle, history); err != nil {
			return nil
		}
	}
	return history
}

// planTerm plans the term that r describes and updates logs. ok is false if the actual logs do not
// allow it.
func (s *historySearch) planTerm(r *termChoice, term raft.Term, logs [][]raft.Term) (plan termPlan, ok bool) {
	base := logs[r.leader]
	end := slices.Clone(base)
	if r.termRange.hasEntries() {
		end = slices.Clone(s.logs[r.end].terms)
	}
	if s.logs[r.end].isLost && r.end != r.base {
		end = append(end, term)
	}
	index := func(id logID) raft.Index { return raft.Index(s.length(id)) }
	plan = termPlan{term: term, leader: raft.NodeID(r.leader + 1), voters: raft.SetOf(raft.NodeID(r.leader + 1)),
		base: raft.Index(len(base)), end: raft.Index(len(end)), inherited: index(r.inherited), committed: index(r.committed),
		hasCommits: r.inherited != emptyLog || r.committed != emptyLog}
	logs[r.leader] = end
	var refusals []string
	for _, i := range r.termRange.nodes {
		after := r.after[i]
		if i == r.leader || after.mustLead {
			continue
		}
		f := followerPlan{node: raft.NodeID(i + 1), keeps: index(r.before[i].commit)}
		if f.keeps == 0 {
			f.learns = index(after.commit)
		}
		plan.hasCommits = plan.hasCommits || after.commit != emptyLog
		if tipOf(logs[i]).compare(tipOf(base)) > 0 {
			refusals = append(refusals, nameEntry(f.node, logs[i]))
		} else if plan.voters.Len() < s.quorum {
			plan.voters = plan.voters.With(f.node)
		}
		mayStay := after.logs.has(s.classify(logs[i]))
		// The follower receives as little as possible.
		wanted := plan.wantedLength(f, logs[i], base)
		canKeepCommitIndex := f.keeps == 0 || f.keeps >= plan.inherited
		if !mayStay || wanted != 0 && canKeepCommitIndex {
			f.receives = s.choosePrefix(logs[i], end, after.logs, max(wanted, 1))
		}
		if f.receives != 0 {
			logs[i] = end[:f.receives]
		} else if !mayStay {
			return plan, false
		}
		plan.followers = append(plan.followers, f)
	}
	if plan.voters.Len() < s.quorum && refusals != nil {
		plan.defeat = s.describeDefeat(plan, base, refusals)
	}
	return plan, plan.voters.Len() >= s.votesFor(r)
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
func (s *historySearch) choosePrefix(log, leaderLog []raft.Term, allowed logSet, wanted raft.Index) (length raft.Index) {
	for n := 1; n <= len(leaderLog) && length < wanted; n++ {
		if !startsWith(log, leaderLog[:n]) && allowed.has(s.classify(leaderLog[:n])) {
			length = raft.Index(n)
		}
	}
	return length
}

// describeDefeat explains why the candidate of plan, which has the given log, gets too few votes.
// refusals names the last entry of each node that rejects it.
func (s *historySearch) describeDefeat(plan termPlan, log []raft.Term, refusals []string) string {
	ending := "with an empty log"
	if len(log) > 0 {
		ending = fmt.Sprintf("with a log that ends at index %d (term %d)", len(log), tipOf(log).term)
	}
	text := fmt.Sprintf("%s runs in term %d %s and gets only %d of the %d votes it needs, because %s %s it (§5.4.1).",
		plan.leader, plan.term, ending, plan.voters.Len(), s.quorum, joinPhrases(refusals),
		english.PluralWord(len(refusals), "makes that node reject", "make those nodes reject"))
	if plan.voters.Len()+len(refusals) < len(s.puzzle.Logs) {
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
	nodes := p.nodeIDs()
	for term := raft.Term(1); term <= p.highestTerm() && s.err == nil; term++ {
		var late raft.NodeSet
		for i, id := range nodes {
			if p.givenTerm(i) == term && s.cluster.Observe(id).CurrentTerm < term {
				late = late.With(id)
			}
		}
		if late != 0 {
			s.section("Timeouts take %s to term %d", nameNodes(late), term)
		}
		for _, id := range late.IDs() {
			s.raiseTerm(id, term)
		}
		s.dropMessages()
	}
	for _, id := range nodes {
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

// matchesPuzzle reports whether node id is in the state that p gives for it.
func (s *script) matchesPuzzle(p Puzzle, id raft.NodeID) bool {
	i, node := int(id-1), s.cluster.Observe(id)
	entries := node.Log.Entries
	if p.Unspecified.Has(id) {
		entries = entries[:min(len(entries), len(p.Logs[i]))]
	}
	if !slices.EqualFunc(entries, p.Logs[i], func(e raft.Entry, t raft.Term) bool { return e.Term == t }) {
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
func (s *script) playTerm(p Puzzle, t termPlan) {
	s.section("%s", t.title())
	if slices.ContainsFunc(t.followers, func(f followerPlan) bool {
		return f.keeps != 0 && f.receives != 0 && f.keeps < s.cluster.Observe(t.leader).CommitIndex
	}) {
		s.forgetCommitIndex(t.leader)
	}
	// A node whose final term is this one learns the term from the RequestVote, even if it refuses to
	// vote.
	asked := t.voters
	for i := range p.Logs {
		if p.givenTerm(i) == t.term {
			asked = asked.With(raft.NodeID(i + 1))
		}
	}
	s.elect(t.leader, t.term, asked)
	if t.hasCommits {
		s.replicateWithCommits(t)
	} else {
		s.appendThrough(t.leader, t.end)
		for _, f := range t.followers {
			s.replicate(t.leader, f.node, f.receives)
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
