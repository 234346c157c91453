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
	ShowRepair     DemonstrationKind = "repair"     // ShowRepair shows how Node, or else the default leader, repairs its followers.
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
	var show func() (Run, error)
	switch d.Show {
	case ShowOccurrence:
		o := CanOccur(p, yield)
		if o.Verdict != Yes {
			return Run{}, fmt.Errorf("there is no run to show. %s", o.Reason)
		}
		return o.Run()
	case ShowWin:
		show = func() (Run, error) { return showWin(p, d.Node) }
	case ShowLoss:
		show = func() (Run, error) { return showLoss(p, d.Node, d.Index, yield) }
	case ShowRepair:
		if d.Node == raft.None {
			if d.Node = p.defaultLeader(); d.Node == raft.None {
				return Run{}, errors.New("no node can lead, because too many nodes have crashed")
			}
		}
		show = func() (Run, error) { return showRepair(p, d.Node) }
	default:
		return Run{}, fmt.Errorf("show is %.20q; it must be win, loss, occurrence or repair", d.Show)
	}
	if err := errors.Join(p.validateNode(d.Node), p.validateNodeStates()); err != nil {
		return Run{}, err
	}
	return show()
}

// validateNodeStates returns an error if a node of the simulator cannot hold its state in p.
func (p Puzzle) validateNodeStates() error {
	terms := p.assumedTerms()
	for i, log := range p.Logs {
		switch id := raft.NodeID(i + 1); {
		case p.Unspecified.Has(id) || slices.Contains(log, 0):
			return fmt.Errorf("the simulator cannot hold %s's log, because it is not given or has a gap", id)
		case !slices.IsSorted(log):
			return fmt.Errorf("the simulator cannot hold %s's log, because its terms decrease", id)
		case tipOf(log).term > terms[i]:
			return fmt.Errorf("the simulator cannot hold %s's log, because it has an entry from after its current term", id)
		case int(p.givenCommit(i)) > len(log):
			return fmt.Errorf("the simulator cannot hold %s's commit index, because it is beyond the end of the log", id)
		}
	}
	return nil
}

func showWin(p Puzzle, node raft.NodeID) (Run, error) {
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
	if p.isLeading(leader) && slices.Max(terms) > terms[leader-1] {
		return Puzzle{}, nil, fmt.Errorf("%s cannot repair all followers, because it steps down when it hears from term %d", leader, slices.Max(terms))
	}
	// The puzzle's leader may need the votes of nodes that have crashed since its election.
	before = p
	before.Leader = raft.None
	if p.isLeading(leader) {
		if !p.winners().Has(leader) {
			before.Crashed = 0
		}
		if own := terms[leader-1]; tipOf(p.Logs[leader-1]).term < own {
			for i, log := range p.Logs {
				terms[i] = max(min(terms[i], own-1), tipOf(log).term)
			}
		}
	}
	if !before.winners().Has(leader) {
		return Puzzle{}, nil, errors.New(before.explainCandidacy(leader))
	}
	return before, terms, nil
}

func showRepair(p Puzzle, leader raft.NodeID) (Run, error) {
	// The leader wins an election in the run, because that sets nextIndex to the end of its log.
	before, terms, err := p.stateBeforeElection(leader)
	if err != nil {
		return Run{}, err
	}
	s := setUp(before, terms, wholeLog)
	s.section("%s wins the election", leader)
	s.holdElection(leader)
	s.run.Start = s.cluster.Seq()
	for _, f := range solveRepair(p, leader).Followers {
		if f.Appended > 0 {
			s.section("%s repairs %s's log", leader, f.Node)
		} else {
			s.section("%s finds nothing to repair on %s", leader, f.Node)
		}
		s.restartNodes(before.Crashed & raft.SetOf(f.Node))
		for range f.Rounds {
			s.exchange(leader, f.Node)
		}
	}
	return s.finish()
}

func showLoss(p Puzzle, node raft.NodeID, index raft.Index, yield func()) (Run, error) {
	if length := len(p.Logs[node-1]); index < 1 || index > raft.Index(length) {
		return Run{}, fmt.Errorf("%s's log has no entry %d; its length is %d", node, index, length)
	}
	if !p.hasWellFormedLogs() {
		return Run{}, errors.New("the logs violate Log Matching, so a leader cannot tell which entries to overwrite")
	}
	prefix, planner := p.Logs[node-1][:index], newLossPlanner(p, yield)
	plan, verdict := planner.plan(prefix)
	switch verdict {
	case No:
		return Run{}, fmt.Errorf("entry %d in %s's log is safe, so no run loses it", index, node)
	case Unknown:
		return Run{}, fmt.Errorf("the search reached its limit before it found a run that loses %s", nameEntry(node, prefix))
	case Yes:
	}
	maxEntries := wholeLog
	if slices.ContainsFunc(plan.moves, func(m lossMove) bool { return m.follower != raft.None }) {
		maxEntries = 1
	}
	s := setUp(p, p.assumedTerms(), maxEntries)
	if p.Crashed != 0 {
		s.section("%s %s", nameNodes(p.Crashed), english.PluralWord(p.Crashed.Len(), "restarts", "restart"))
		s.restartNodes(p.Crashed)
	}
	state, elected := planner.start, raft.None
	for _, m := range plan.moves {
		if !m.isIncumbent && m.leader != elected {
			elected = m.leader
			s.section("%s wins an election", m.leader)
			s.holdElection(m.leader)
		}
		if state, _ = planner.apply(state, m); m.follower == raft.None {
			s.section("%s appends an entry", m.leader)
			s.appendEntry(m.leader)
		} else {
			last := len(state.logs[m.follower-1])
			s.section("%s overwrites %s's log from index %d", m.leader, m.follower, last)
			s.replicate(m.leader, m.follower, raft.Index(last))
		}
	}
	s.section("%s wins without entry %d", plan.winner, index)
	s.holdElection(plan.winner)
	conflict := sharedLength(state.logs[plan.winner-1], prefix) + 1
	if conflict > len(state.logs[plan.winner-1]) {
		s.section("%s appends its own entry %d", plan.winner, conflict)
		s.appendEntry(plan.winner)
	}
	for _, holder := range (Puzzle{Logs: state.logs}).holders(prefix).IDs() {
		s.section("%s loses entry %d", holder, index)
		s.replicate(plan.winner, holder, raft.Index(conflict))
	}
	return s.finish()
}

// wholeLog is a limit on the entries in an AppendEntries request that is never reached, so a
// request carries all entries from nextIndex on.
const wholeLog = 2 * MaxEntries

// setUp returns a script that has put the cluster into the state of p, with the given current
// terms. maxEntries limits the entries in an AppendEntries request.
func setUp(p Puzzle, terms []raft.Term, maxEntries int) *script {
	s := newScript(len(p.Logs))
	s.run.Config.Rules.MaxEntries = maxEntries
	s.cluster, s.err = sim.New(s.run.Config)
	s.section("Set up the puzzle")
	var voters raft.NodeSet
	if p.isLeading(p.Leader) {
		// An edit cannot turn a node into a leader, so the leader wins a real election while the other
		// logs are still empty.
		term, log := terms[p.Leader-1], p.Logs[p.Leader-1]
		earlier, _ := slices.BinarySearch(log, term)
		s.editNode(p.Leader, raft.Edit{Term: new(term - 1)}, log[:earlier])
		others := raft.FirstNodes(len(p.Logs)).Without(p.Leader).IDs()
		slices.SortStableFunc(others, func(a, b raft.NodeID) int { return int(min(terms[b-1], term)) - int(min(terms[a-1], term)) })
		voters = raft.SetOf(others[:p.votesNeeded()-1]...).With(p.Leader)
		s.elect(p.Leader, term, voters)
		s.dropMessages()
	}
	for i, log := range p.Logs {
		id, edit := raft.NodeID(i+1), raft.Edit{Term: &terms[i], Commit: p.givenCommit(i)}
		if voters.Has(id) && terms[i] != terms[p.Leader-1] {
			edit.Vote = new(raft.None)
		}
		s.editNode(id, edit, log)
	}
	for _, id := range p.Crashed.IDs() {
		s.apply(sim.Action{Do: sim.Crash, Node: id})
	}
	s.down, s.commands, s.run.Start = p.Crashed, MaxEntries, s.cluster.Seq()
	return s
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
	var term raft.Term
	nodes := raft.FirstNodes(s.run.Config.Nodes)
	for _, id := range nodes.IDs() {
		term = max(term, s.cluster.Observe(id).CurrentTerm)
	}
	s.raiseTerm(node, term+1)
	voters := (nodes &^ s.down).Without(node).IDs()
	for _, voter := range voters {
		s.deliver(raft.RequestVote, node, voter)
	}
	for _, voter := range voters {
		s.deliver(raft.RequestVoteReply, voter, node)
	}
	if s.cluster.Observe(node).Role != raft.Leader {
		s.failf("%s did not win term %d", node, term+1)
	}
}
