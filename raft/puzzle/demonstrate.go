package puzzle

import (
	"errors"
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// A DemonstrationKind is the kind of answer that a [Demonstration] shows.
type DemonstrationKind string

// These are the kinds of demonstration.
const (
	ShowWin        DemonstrationKind = "win"        // ShowWin shows how Node wins the next election.
	ShowLoss       DemonstrationKind = "loss"       // ShowLoss shows how the entry at Index in Node's log is lost.
	ShowOccurrence DemonstrationKind = "occurrence" // ShowOccurrence shows how the logs arise from an empty cluster.
	// ShowRepair shows how Node, or else the default leader, repairs its followers.
	ShowRepair DemonstrationKind = "repair"
)

// A Demonstration selects the answer that [Demonstrate] shows.
type Demonstration struct {
	Show  DemonstrationKind `json:"show"`
	Node  raft.NodeID       `json:"node"`
	Index raft.Index        `json:"index"`
}

// Demonstrate returns a run that shows an answer. Except for [ShowOccurrence], the run starts by
// editing the nodes into the puzzle's state. Demonstrate returns an error that gives the reason if
// the requested outcome is impossible, or if the simulator cannot hold the puzzle's state. It calls
// yield from time to time unless it is nil.
func Demonstrate(p Puzzle, d Demonstration, yield func()) (Run, error) {
	switch d.Show {
	case ShowOccurrence:
		return showOccurrence(p, yield)
	case ShowWin:
		return showWin(p, d.Node)
	case ShowLoss:
		return showLoss(p, d.Node, d.Index, yield)
	case ShowRepair:
		leader := d.Node
		if leader == raft.None {
			leader = p.defaultLeader()
		}
		if leader == raft.None {
			return Run{}, errors.New("no node can lead, because too many nodes have crashed")
		}
		return showRepair(p, leader)
	}
	return Run{}, fmt.Errorf("show is %.20q; it must be win, loss, occurrence or repair", d.Show)
}

// showOccurrence returns a run in which the logs arise from an empty cluster.
func showOccurrence(p Puzzle, yield func()) (Run, error) {
	o := CanOccur(p, yield)
	if o.Verdict != Yes {
		return Run{}, fmt.Errorf("there is no run to show. %s", o.Reason)
	}
	return o.Run()
}

// validateSetUp returns an error unless the simulator can start in the state of p, for a run about node.
func (p Puzzle) validateSetUp(node raft.NodeID) error {
	return errors.Join(p.validateNode(node), p.validateNodeStates())
}

// validateNodeStates returns an error if a node of the simulator cannot hold its state in p.
func (p Puzzle) validateNodeStates() error {
	terms := p.assumedTerms()
	for i, log := range p.Logs {
		id := raft.NodeID(i + 1)
		switch {
		case p.Unspecified.Has(id) || slices.Contains(log, 0):
			return fmt.Errorf("the simulator cannot hold %s's log, because it is not given or has a gap", id)
		case !slices.IsSorted(log):
			return fmt.Errorf("the simulator cannot hold %s's log, because its terms decrease", id)
		case tipOf(log).term > terms[i]:
			return fmt.Errorf("the simulator cannot hold %s's log, "+
				"because it has an entry from after its current term", id)
		case int(p.givenCommit(i)) > len(log):
			return fmt.Errorf("the simulator cannot hold %s's commit index, "+
				"because it is beyond the end of the log", id)
		}
	}
	return nil
}

// showWin returns a run in which node wins the next election.
func showWin(p Puzzle, node raft.NodeID) (Run, error) {
	if err := p.validateSetUp(node); err != nil {
		return Run{}, err
	}
	if !p.winners().Has(node) {
		return Run{}, errors.New(p.explainCandidacy(node))
	}

	s := setUp(p, p.assumedTerms(), wholeLog)
	s.section("%s wins the election", node)
	s.holdElection(node)
	return s.finish()
}

// stateBeforeElection returns the state and the current terms from which leader wins an election
// and then repairs all followers. It returns an error that gives the reason if leader cannot do so.
func (p Puzzle) stateBeforeElection(leader raft.NodeID) (before Puzzle, terms []raft.Term, err error) {
	terms = p.assumedTerms()
	before = p
	before.Leader = raft.None

	// The puzzle's own leader has to repeat its election.
	if p.isLeading(leader) {
		leaderTerm := terms[leader-1]
		if highest := slices.Max(terms); highest > leaderTerm {
			const format = "%s cannot repair all followers, because it steps down when it hears from term %d"
			return Puzzle{}, nil, fmt.Errorf(format, leader, highest)
		}

		// It may need the votes of nodes that have crashed since then.
		if !p.winners().Has(leader) {
			before.Crashed = 0
		}

		// Unless it already has an entry of its term, the nodes start below that term, so that it can win it again.
		if tipOf(p.Logs[leader-1]).term < leaderTerm {
			for i, log := range p.Logs {
				terms[i] = max(min(terms[i], leaderTerm-1), tipOf(log).term)
			}
		}
	}

	if !before.winners().Has(leader) {
		return Puzzle{}, nil, errors.New(before.explainCandidacy(leader))
	}
	return before, terms, nil
}

// showRepair returns a run in which leader wins an election and then repairs one follower after another.
func showRepair(p Puzzle, leader raft.NodeID) (Run, error) {
	if err := p.validateSetUp(leader); err != nil {
		return Run{}, err
	}

	// The leader wins an election in the run, because that sets nextIndex to the end of its log.
	before, terms, err := p.stateBeforeElection(leader)
	if err != nil {
		return Run{}, err
	}

	s := setUp(before, terms, wholeLog)
	s.section("%s wins the election", leader)
	s.holdElection(leader)
	s.run.Start = s.cluster.Seq() // The election only prepares the demonstration.

	for _, f := range solveRepair(p, leader).Followers {
		if f.Appended > 0 {
			s.section("%s repairs %s's log", leader, f.Node)
		} else {
			s.section("%s finds nothing to repair on %s", leader, f.Node)
		}
		s.restartNodes(before.Crashed & raft.SetOf(f.Node)) // The set is empty if the follower is running.
		for range f.Rounds {
			s.exchange(leader, f.Node)
		}
	}
	return s.finish()
}

// showLoss returns a run in which every node loses the entry at index in the log of node.
func showLoss(p Puzzle, node raft.NodeID, index raft.Index, yield func()) (Run, error) {
	if err := p.validateSetUp(node); err != nil {
		return Run{}, err
	}
	if length := len(p.Logs[node-1]); index < 1 || index > raft.Index(length) {
		return Run{}, fmt.Errorf("%s's log has no entry %d; its length is %d", node, index, length)
	}
	if !p.hasWellFormedLogs() {
		return Run{}, errors.New("the logs violate Log Matching, so a leader cannot tell which entries to overwrite")
	}

	prefix := p.Logs[node-1][:index]
	planner := newLossPlanner(p, yield)
	plan, verdict := planner.plan(prefix)
	if verdict == No {
		return Run{}, fmt.Errorf("entry %d in %s's log is safe, so no run loses it", index, node)
	}
	if verdict == Unknown {
		entry := nameEntry(node, prefix)
		return Run{}, fmt.Errorf("the search reached its limit before it found a run that loses %s", entry)
	}

	s := setUpLoss(p, plan)
	state := s.playMoves(planner, plan.moves)
	s.overwriteEntry(plan.winner, state.logs, prefix)
	return s.finish()
}

// setUpLoss returns a script that has put the cluster into the state of p and restarted its crashed nodes, so that
// it can play plan.
func setUpLoss(p Puzzle, plan lossPlan) *script {
	// A move gives a follower only the first conflicting entry, so a request must not carry more.
	maxEntries := wholeLog
	if plan.overwrittenNodes() != 0 {
		maxEntries = 1
	}

	s := setUp(p, p.assumedTerms(), maxEntries)
	if p.Crashed != 0 {
		s.section("%s %s", nameNodes(p.Crashed), english.PluralWord(p.Crashed.Len(), "restarts", "restart"))
		s.restartNodes(p.Crashed)
	}
	return s
}

// playMoves plays moves that planner has found, with the elections that they need, and returns the resulting state.
func (s *script) playMoves(planner *lossPlanner, moves []lossMove) lossState {
	state := planner.start
	elected := raft.None
	for _, m := range moves {
		// Consecutive moves of one leader share an election, and the puzzle's own leader needs none.
		if !m.isIncumbent && m.leader != elected {
			elected = m.leader
			s.section("%s wins an election", m.leader)
			s.holdElection(m.leader)
		}

		state, _ = planner.apply(state, m) // Every move of a plan is possible.
		if m.follower == raft.None {
			s.section("%s appends an entry", m.leader)
			s.appendEntry(m.leader)
		} else {
			last := len(state.logs[m.follower-1])
			s.section("%s overwrites %s's log from index %d", m.leader, m.follower, last)
			s.replicate(m.leader, m.follower, raft.Index(last))
		}
	}
	return state
}

// overwriteEntry elects winner, which then removes the last entry of prefix from every node that has it. logs holds
// the nodes' current logs.
func (s *script) overwriteEntry(winner raft.NodeID, logs [][]raft.Term, prefix []raft.Term) {
	index := len(prefix)
	s.section("%s wins without entry %d", winner, index)
	s.holdElection(winner)

	// A follower deletes entries only if one of the leader's conflicts with them (§5.3).
	winnerLog := logs[winner-1]
	conflict := sharedLength(winnerLog, prefix) + 1
	if conflict > len(winnerLog) {
		s.section("%s appends its own entry %d", winner, conflict)
		s.appendEntry(winner)
	}

	holders := Puzzle{Logs: logs}.holders(prefix)
	for _, holder := range holders.IDs() {
		s.section("%s loses entry %d", holder, index)
		s.replicate(winner, holder, raft.Index(conflict))
	}
}

// wholeLog is a limit on the entries in an AppendEntries request that is never reached, so a
// request carries all entries from nextIndex on.
const wholeLog = 2 * MaxEntries

// setUp returns a script that has put the cluster into the state of p, with the given current
// terms. maxEntries limits the entries in an AppendEntries request.
func setUp(p Puzzle, terms []raft.Term, maxEntries int) *script {
	s := newScript(len(p.Logs))
	s.run.Config.Rules.MaxEntries = maxEntries
	s.cluster, s.err = sim.New(s.run.Config) // The cluster from newScript has another limit.
	s.section("Set up the puzzle")

	// An edit cannot turn a node into a leader, so the leader wins a real election while the other
	// logs are still empty.
	var voters raft.NodeSet
	if p.isLeading(p.Leader) {
		voters = s.electGivenLeader(p, terms)
	}

	for i, log := range p.Logs {
		id := raft.NodeID(i + 1)
		edit := raft.Edit{Term: &terms[i], Commit: p.givenCommit(i)}
		if voters.Has(id) && terms[i] != terms[p.Leader-1] {
			edit.Vote = new(raft.None) // The edit moves the node out of the term in which it voted.
		}
		s.editNode(id, edit, log)
	}
	for _, id := range p.Crashed.IDs() {
		s.apply(sim.Action{Do: sim.Crash, Node: id})
	}

	s.down = p.Crashed
	s.commands = MaxEntries // New commands then differ from those of the edited entries.
	s.run.Start = s.cluster.Seq()
	return s
}

// electGivenLeader makes the puzzle's leader win its term in an otherwise empty cluster, with only its entries from
// earlier terms. terms holds the current term that each node is going to get. It returns the nodes that voted.
func (s *script) electGivenLeader(p Puzzle, terms []raft.Term) raft.NodeSet {
	term := terms[p.Leader-1]
	log := p.Logs[p.Leader-1]
	olderEntries, _ := slices.BinarySearch(log, term) // The terms in a log never decrease.
	s.editNode(p.Leader, raft.Edit{Term: new(term - 1)}, log[:olderEntries])

	// Voting takes a node to the leader's term, so prefer the nodes that reach that term anyway.
	termsBehind := func(id raft.NodeID) int { return max(0, int(term)-int(terms[id-1])) }
	others := raft.FirstNodes(len(p.Logs)).Without(p.Leader).IDs()
	slices.SortStableFunc(others, func(a, b raft.NodeID) int { return termsBehind(a) - termsBehind(b) })
	otherVotes := p.votesNeeded() - 1 // The leader votes for itself.
	voters := raft.SetOf(others[:otherVotes]...).With(p.Leader)

	s.elect(p.Leader, term, voters)
	s.dropMessages()
	return voters
}

// editNode applies edit to a node and extends the node's log to log. Entries with the same index and
// term get the same command.
func (s *script) editNode(id raft.NodeID, edit raft.Edit, log []raft.Term) {
	for i := len(s.cluster.Observe(id).Log.Entries); i < len(log); i++ {
		edit.Append = append(edit.Append, raft.EditedEntry{Term: log[i], Command: fmt.Sprintf("set x %d", i+1)})
	}
	s.apply(sim.Action{Do: sim.EditNode, Node: id, Edit: &edit})
}

// restartNodes restarts the given crashed nodes.
func (s *script) restartNodes(nodes raft.NodeSet) {
	for _, id := range nodes.IDs() {
		s.apply(sim.Action{Do: sim.Restart, Node: id})
	}
	s.down &^= nodes
}

// holdElection makes node campaign in a new term, in which every running node replies to it.
func (s *script) holdElection(node raft.NodeID) {
	var highestTerm raft.Term
	nodes := raft.FirstNodes(s.run.Config.Nodes)
	for _, id := range nodes.IDs() {
		highestTerm = max(highestTerm, s.cluster.Observe(id).CurrentTerm)
	}
	s.raiseTerm(node, highestTerm+1)

	voters := (nodes &^ s.down).Without(node).IDs()
	for _, voter := range voters {
		s.deliver(raft.RequestVote, node, voter)
	}
	for _, voter := range voters {
		s.deliver(raft.RequestVoteReply, voter, node)
	}

	if s.cluster.Observe(node).Role != raft.Leader {
		s.failf("%s did not win term %d", node, highestTerm+1)
	}
}
