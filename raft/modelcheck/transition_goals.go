package modelcheck

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

// TransitionGoal is a goal that depends on the states both before and after a step, such as "a
// leader steps down". The search checks it on every step, even a step that leads to a visited
// state.
type TransitionGoal struct {
	Name        string // the phrase that selects this goal on the command line and in the API
	Description string // the full description, in complete sentences
	// Rule is the liveness rule that must be disabled for this goal to be reachable. It is zero
	// for other goals.
	Rule raft.RuleID

	needs goalNeeds // what every trace to this goal contains, as far as it is known

	needsDeviation bool // needsDeviation is true if the goal requires a step in which disabling Rule changed the node's behavior.
	needsVotes     bool // whether [history.recordVotes] detects this goal, from the votes cast so far
	// checkLocal tests the change of the stepping node and the message m that it handled, which may
	// be nil. checkGlobal also sees the other nodes and the history. A step must pass each check
	// that is set.
	checkLocal  func(prev, cur *nodeState, m *raft.Message) bool
	checkGlobal func(nodes nodeStates, prev, cur *nodeState, hist *history) bool
}

// TransitionGoals lists every transition goal. A goal that is named after a lemma of package invariant
// is reached when the lemma stops holding.
var TransitionGoals = append([]*TransitionGoal{
	{Name: "a command is removed", needs: goalNeeds{command: true},
		Description: "A client command is removed from a log, whether or not it was committed.",
		checkLocal: func(prev, cur *nodeState, _ *raft.Message) bool {
			return removesCommand(prev, cur, func(*logPrefix) bool { return true })
		}},
	{Name: "a committed command is removed", needs: goalNeeds{command: true},
		Description: "A committed client command is removed from a log, although the client may already have received its result.",
		checkGlobal: func(_ nodeStates, prev, cur *nodeState, hist *history) bool {
			return removesCommand(prev, cur, hist.hasCommitted)
		}},
	{Name: "two nodes lead at the same time", needs: goalNeeds{election: true},
		Description: "Two nodes are leaders at the same time, because the older leader has not yet learned that it was deposed.",
		checkGlobal: func(nodes nodeStates, prev, cur *nodeState, _ *history) bool {
			return isLeader(cur) && !isLeader(prev) &&
				slices.ContainsFunc(nodes, func(other *nodeState) bool { return other != nil && other.id != cur.id && isLeader(other) })
		}},
	{Name: "a leader is elected", needs: goalNeeds{election: true},
		Description: "A node becomes leader.",
		checkLocal:  func(prev, cur *nodeState, _ *raft.Message) bool { return isLeader(cur) && !isLeader(prev) }},
	{Name: "a leader steps down", needs: goalNeeds{Requirements: invariant.Requirements{Leader: true}},
		Description: "A leader becomes a follower without crashing.",
		checkLocal:  func(prev, cur *nodeState, _ *raft.Message) bool { return losesLeadership(prev, cur) && cur.up }},
	{Name: "a removed node deposes a leader", needs: goalNeeds{membership: true},
		Description: "A leader steps down because of a message from a node that is no longer a cluster member.",
		checkLocal: func(prev, cur *nodeState, m *raft.Message) bool {
			return m != nil && losesLeadership(prev, cur) && !prev.observed.Configuration.Members().Has(m.From)
		}},
	{Name: "a command is committed", needs: goalNeeds{command: true},
		Description: "A leader commits a client command.",
		checkLocal: func(prev, cur *nodeState, _ *raft.Message) bool {
			for i := int(prev.observed.CommitIndex) + 1; isLeader(cur) && i <= min(int(cur.observed.CommitIndex), cur.log.length); i++ {
				if cur.log.prefixOfLength(i).kind == raft.CommandEntry {
					return true
				}
			}
			return false
		}},
	{Name: "a snapshot is installed", needs: goalNeeds{Requirements: invariant.Requirements{Snapshot: true}},
		Description: "A node installs a snapshot that it received from a leader.",
		checkLocal: func(prev, cur *nodeState, m *raft.Message) bool {
			return hasType(m, raft.InstallSnapshot) && cur.observed.Log.SnapshotIndex > prev.observed.Log.SnapshotIndex
		}},
	{Name: "the membership changes", needs: goalNeeds{membership: true},
		Description: "A node switches to a different cluster configuration.",
		checkLocal: func(prev, cur *nodeState, _ *raft.Message) bool {
			return prev.observed.Configuration != cur.observed.Configuration
		}},
	oneVoteGoal, electedByMajorityGoal,
	{Name: invariant.CommittedIsStored.String(), Description: invariant.CommittedIsStored.Statement(), checkGlobal: violatesCommittedIsStored},
	{Name: invariant.MatchIsStored.String(), Description: invariant.MatchIsStored.Statement(), checkGlobal: violatesMatchIsStored},
	{Name: invariant.NextAboveMatch.String(), Description: invariant.NextAboveMatch.Statement(), checkLocal: func(prev, cur *nodeState, _ *raft.Message) bool {
		if !isLeader(cur) {
			return false
		}
		for id, p := range cur.observed.Progress {
			wasUpdated := p != prev.observed.Progress[id] && p != (raft.Progress{})
			if wasUpdated && p.NextIndex <= p.MatchIndex {
				return true
			}
		}
		return false
	}},
}, ruleEffectGoals...)

// TransitionGoalByName returns the transition goal with the given name. The error for an unknown
// name lists the valid names.
func TransitionGoalByName(name string) (*TransitionGoal, error) {
	names := make([]string, len(TransitionGoals))
	for i, h := range TransitionGoals {
		if names[i] = h.Name; h.Name == name {
			return h, nil
		}
	}
	return nil, fmt.Errorf("unknown transition goal %q (expected one of: %s)", name, strings.Join(names, ", "))
}

// WrapTransitionGoals wraps each transition goal in a [Goal].
func WrapTransitionGoals(transitions ...*TransitionGoal) (goals []Goal) {
	for _, h := range transitions {
		goals = append(goals, Goal{Name: h.Name, Transition: h})
	}
	return goals
}

// firstTransitionBit is the bit of TransitionGoals[0] in an outcomeSet. The lower bits are reserved
// for invariants.
const firstTransitionBit = 16

// outcomeBit returns the set that contains only this goal.
func (h *TransitionGoal) outcomeBit() outcomeSet {
	return 1 << (firstTransitionBit + slices.Index(TransitionGoals, h))
}

// localTransitionOutcomes returns the transition goals whose local checks pass for a step, given
// the message that the node handled and the notes that it recorded.
func localTransitionOutcomes(prev, cur *nodeState, m *raft.Message, notes iter.Seq[raft.Note]) (outcomes outcomeSet) {
	deviated := deviatedRules(notes)
	for i, h := range TransitionGoals {
		if h.needsDeviation && !slices.Contains(deviated, h.Rule) {
			continue
		}
		if h.hasLocalCondition() && (h.checkLocal == nil || h.checkLocal(prev, cur, m)) {
			outcomes |= 1 << (firstTransitionBit + i)
		}
	}
	return outcomes
}

// hasLocalCondition reports whether the goal has a condition on the node that takes the step.
func (h *TransitionGoal) hasLocalCondition() bool { return h.checkLocal != nil || h.needsDeviation }

// hasType reports whether a step handled a message of type t. m is nil for a step without a message.
func hasType(m *raft.Message, t raft.MessageType) bool { return m != nil && m.Type == t }

// losesLeadership reports whether a node was leader before a step, and is not after it.
func losesLeadership(prev, cur *nodeState) bool { return isLeader(prev) && !isLeader(cur) }

// globalTransitionOutcomes returns the transition goals that a step reaches. It starts from local,
// the goals that passed their single-node checks, and runs the cluster-wide checks of the goals in
// wanted. The slice nodes must already contain cur.
func globalTransitionOutcomes(local, wanted outcomeSet, nodes nodeStates, prev, cur *nodeState, hist *history) (outcomes outcomeSet) {
	outcomes = local
	for i, h := range TransitionGoals {
		bit := outcomeSet(1) << (firstTransitionBit + i)
		if h.checkGlobal == nil || wanted&bit == 0 {
			continue
		}
		holdsLocally := local&bit != 0 || !h.hasLocalCondition()
		if holdsLocally && h.checkGlobal(nodes, prev, cur, hist) {
			outcomes |= bit
		} else {
			outcomes &^= bit
		}
	}
	return outcomes
}

func isLeader(s *nodeState) bool { return s.up && s.observed.Role == raft.Leader }

// removesCommand reports whether a step removes a client command that satisfies match from the
// node's log.
func removesCommand(prev, cur *nodeState, match func(*logPrefix) bool) bool {
	for p := prev.log; p != nil && p.length > commonPrefixLength(prev, cur); p = p.parent {
		if p.kind == raft.CommandEntry && match(p) {
			return true
		}
	}
	return false
}

// commonPrefixLength returns the number of leading log entries that a step leaves unchanged.
func commonPrefixLength(prev, cur *nodeState) int {
	n := min(prev.log.length, cur.log.length)
	for n > 0 && prev.log.prefixOfLength(n) != cur.log.prefixOfLength(n) {
		n--
	}
	return n
}

// hasCommitted reports whether the last entry of p has been committed.
func (h *history) hasCommitted(p *logPrefix) bool {
	return slices.ContainsFunc(h.commits, func(c commitRecord) bool { return c.log.hasPrefix(p) }) || h.conflict.log != nil && h.conflict.log.hasPrefix(p)
}

// violatesCommittedIsStored reports whether a step commits an entry that is not stored on a
// majority ([invariant.CommittedIsStored]). A majority of the node's configuration is enough, as is a
// majority of any configuration that a log has held since that entry.
func violatesCommittedIsStored(nodes nodeStates, prev, cur *nodeState, _ *history) bool {
	index := min(int(cur.observed.CommitIndex), cur.log.length)
	if index <= int(prev.observed.CommitIndex) {
		return false
	}
	var replicas raft.NodeSet
	for _, other := range nodes {
		if other != nil && other.log.hasPrefix(cur.log.prefixOfLength(index)) {
			replicas = replicas.With(other.id)
		}
	}
	if cur.observed.Configuration.IsQuorum(replicas) {
		return false
	}
	for _, other := range nodes {
		if other == nil {
			continue
		}
		for p := other.log; p != nil; p = p.parent {
			if p.config.Voters != 0 && p.config.IsQuorum(replicas) {
				return false
			}
			if p.config.Voters != 0 && p.length <= index {
				break
			}
		}
	}
	return true
}

// violatesMatchIsStored reports whether a step violates [invariant.MatchIsStored]. Either a leader
// raises matchIndex too far, or a follower deletes entries below its matchIndex.
func violatesMatchIsStored(nodes nodeStates, prev, cur *nodeState, _ *history) bool {
	if commonPrefixLength(prev, cur) < prev.log.length {
		for _, leader := range nodes {
			if leader != nil && isLeader(leader) && hasWrongMatchIndex(leader, cur) {
				return true
			}
		}
	}
	for _, follower := range nodes {
		if follower == nil || !isLeader(cur) {
			continue
		}
		matchChanged := cur.observed.Progress[follower.id].MatchIndex != prev.observed.Progress[follower.id].MatchIndex
		if matchChanged && hasWrongMatchIndex(cur, follower) {
			return true
		}
	}
	return false
}

// hasWrongMatchIndex reports whether the leader's matchIndex for the follower covers entries that
// the follower does not store. A follower in a later term is exempt, because a newer leader may
// have overwritten those entries.
func hasWrongMatchIndex(leader, follower *nodeState) bool {
	match := int(leader.observed.Progress[follower.id].MatchIndex)
	return follower.observed.CurrentTerm <= leader.observed.CurrentTerm && (match > leader.log.length || !follower.log.hasPrefix(leader.log.prefixOfLength(match)))
}

// vote records that a node voted for a candidate in a term.
type vote struct {
	term             raft.Term
	voter, candidate raft.NodeID
}

// votesCast returns the votes that a node casts in one step. A vote for another node counts when
// the reply is sent, and a candidate's vote for itself counts once it is on disk. Package invariant
// counts votes in the same way.
func votesCast(prev, cur *nodeState, sent []raft.Message) (cast []vote) {
	campaigning := cur.observed.Role == raft.Candidate || cur.observed.Role == raft.Leader
	own, before := cur.durableVote(), prev.durableVote()
	flushed := own == vote{cur.observed.CurrentTerm, cur.id, cur.observed.VotedFor} && before == vote{prev.observed.CurrentTerm, cur.id, prev.observed.VotedFor}
	storesOwnVote := own.candidate == cur.id && own.term != before.term
	if storesOwnVote && (campaigning || !flushed) {
		cast = append(cast, own)
	}
	for i := range sent {
		if m := &sent[i]; m.Type == raft.RequestVoteReply && m.OK {
			cast = append(cast, vote{m.Term, m.From, m.To})
		}
	}
	return cast
}

// durableVote returns the term and vote that would survive a crash of the node.
func (s *nodeState) durableVote() vote {
	if disk := s.observed.Disk; disk.Writes > 0 {
		return vote{disk.Term, s.id, disk.VotedFor}
	}
	return vote{s.observed.CurrentTerm, s.id, s.observed.VotedFor}
}

// becomesLeader reports whether a step makes the node the leader of a term that it did not lead
// before.
func becomesLeader(prev, cur *nodeState) bool {
	return cur.observed.Role == raft.Leader && (prev.observed.Role != raft.Leader || prev.observed.CurrentTerm != cur.observed.CurrentTerm)
}

// recordVotes returns the history with a step's votes added, and the voting lemmas that the step
// violates.
func (h *history) recordVotes(cast []vote, prev, cur *nodeState) (after history, outcomes outcomeSet) {
	after = *h
	for _, b := range cast {
		at, known := slices.BinarySearchFunc(after.votes, b, func(one, other vote) int {
			return cmp.Or(cmp.Compare(one.term, other.term), cmp.Compare(one.voter, other.voter), cmp.Compare(one.candidate, other.candidate))
		})
		if known {
			continue
		}
		if slices.ContainsFunc(after.votes, func(other vote) bool { return other.term == b.term && other.voter == b.voter }) {
			outcomes |= oneVoteGoal.outcomeBit()
		}
		after.votes = slices.Insert(slices.Clip(after.votes), at, b)
	}
	if becomesLeader(prev, cur) {
		var votes raft.NodeSet
		for _, b := range after.votes {
			if b.term == cur.observed.CurrentTerm && b.candidate == cur.id {
				votes = votes.With(b.voter)
			}
		}
		term := cur.observed.CurrentTerm
		campaigned := prev.observed.Role == raft.Candidate && prev.observed.CurrentTerm == term
		hasUnrecordedVote := campaigned && !slices.ContainsFunc(after.votes, func(b vote) bool { return b.term == term && b.voter == cur.id })
		if cur.observed.Disk.Writes > 0 || hasUnrecordedVote {
			votes = votes.With(cur.id) // The leader's own vote may not have been flushed yet, or, with KeepsOldVote, is never recorded.
		}
		if !cur.observed.Configuration.IsQuorum(votes) {
			outcomes |= electedByMajorityGoal.outcomeBit()
		}
	}
	return after, outcomes
}

// The transition goals that [history.recordVotes] detects.
var (
	oneVoteGoal           = &TransitionGoal{Name: invariant.OneVote.String(), Description: invariant.OneVote.Statement(), needsVotes: true}
	electedByMajorityGoal = &TransitionGoal{Name: invariant.ElectedByMajority.String(), Description: invariant.ElectedByMajority.Statement(), needsVotes: true}
)
