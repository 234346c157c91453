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

	// needsDeviation is true if the goal requires a step in which disabling Rule changed the node's behavior.
	needsDeviation bool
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
			isOtherLeader := func(other *nodeState) bool {
				return other != nil && other.id != cur.id && isLeader(other)
			}
			return isLeader(cur) && !isLeader(prev) && slices.ContainsFunc(nodes, isOtherLeader)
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
			if !isLeader(cur) {
				return false
			}
			for i := int(prev.observed.CommitIndex) + 1; i <= cur.committedLength(); i++ {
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
	{Name: invariant.CommittedIsStored.String(),
		Description: invariant.CommittedIsStored.Statement(),
		checkGlobal: violatesCommittedIsStored},
	{Name: invariant.MatchIsStored.String(),
		Description: invariant.MatchIsStored.Statement(),
		checkGlobal: violatesMatchIsStored},
	{Name: invariant.NextAboveMatch.String(),
		Description: invariant.NextAboveMatch.Statement(),
		checkLocal:  violatesNextAboveMatch},
}, ruleEffectGoals...)

// TransitionGoalByName returns the transition goal with the given name. The error for an unknown
// name lists the valid names.
func TransitionGoalByName(name string) (*TransitionGoal, error) {
	names := make([]string, len(TransitionGoals))
	for i, goal := range TransitionGoals {
		if goal.Name == name {
			return goal, nil
		}
		names[i] = goal.Name
	}
	return nil, fmt.Errorf("unknown transition goal %q (expected one of: %s)", name, strings.Join(names, ", "))
}

// WrapTransitionGoals wraps each transition goal in a [Goal].
func WrapTransitionGoals(transitions ...*TransitionGoal) (goals []Goal) {
	for _, goal := range transitions {
		goals = append(goals, Goal{Name: goal.Name, Transition: goal})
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
	for i, goal := range TransitionGoals {
		if goal.needsDeviation && !slices.Contains(deviated, goal.Rule) {
			continue
		}
		if goal.hasLocalCondition() && (goal.checkLocal == nil || goal.checkLocal(prev, cur, m)) {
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
func globalTransitionOutcomes(
	local, wanted outcomeSet, nodes nodeStates, prev, cur *nodeState, hist *history,
) outcomeSet {
	outcomes := local
	for i, goal := range TransitionGoals {
		bit := outcomeSet(1) << (firstTransitionBit + i)
		if goal.checkGlobal == nil || wanted&bit == 0 {
			continue
		}

		holdsLocally := local&bit != 0 || !goal.hasLocalCondition()
		if holdsLocally && goal.checkGlobal(nodes, prev, cur, hist) {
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
	if h.conflict.log != nil && h.conflict.log.hasPrefix(p) {
		return true
	}
	return slices.ContainsFunc(h.commits, func(c commitRecord) bool { return c.log.hasPrefix(p) })
}

// violatesCommittedIsStored reports whether a step commits an entry that is not stored on a
// majority ([invariant.CommittedIsStored]). A majority of the node's configuration is enough, as is a
// majority of any configuration that a log has held since that entry.
func violatesCommittedIsStored(nodes nodeStates, prev, cur *nodeState, _ *history) bool {
	index := cur.committedLength()
	if index <= int(prev.observed.CommitIndex) {
		return false
	}

	committed := cur.log.prefixOfLength(index)
	var replicas raft.NodeSet
	for _, other := range nodes {
		if other != nil && other.log.hasPrefix(committed) {
			replicas = replicas.With(other.id)
		}
	}

	if cur.observed.Configuration.IsQuorum(replicas) {
		return false
	}
	for _, other := range nodes {
		if other != nil && other.log.isQuorumSince(index, replicas) {
			return false
		}
	}
	return true
}

// isQuorumSince reports whether replicas is a quorum of the configuration that is in effect at index in the log p,
// or of a later one.
func (p *logPrefix) isQuorumSince(index int, replicas raft.NodeSet) bool {
	for entry := p; entry != nil; entry = entry.parent {
		hasConfig := entry.config.Voters != 0
		if !hasConfig {
			continue
		}
		if entry.config.IsQuorum(replicas) {
			return true
		}
		if entry.length <= index {
			break // This configuration is in effect at index, so earlier ones do not count.
		}
	}
	return false
}

// violatesNextAboveMatch reports whether a step of a leader violates [invariant.NextAboveMatch].
func violatesNextAboveMatch(prev, cur *nodeState, _ *raft.Message) bool {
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
}

// violatesMatchIsStored reports whether a step violates [invariant.MatchIsStored]. Either a leader
// raises matchIndex too far, or a follower deletes entries below its matchIndex.
func violatesMatchIsStored(nodes nodeStates, prev, cur *nodeState, _ *history) bool {
	deletesEntries := commonPrefixLength(prev, cur) < prev.log.length
	if deletesEntries {
		for _, leader := range nodes {
			if leader != nil && isLeader(leader) && hasWrongMatchIndex(leader, cur) {
				return true
			}
		}
	}

	if !isLeader(cur) {
		return false
	}
	for _, follower := range nodes {
		if follower == nil {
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
	if follower.observed.CurrentTerm > leader.observed.CurrentTerm {
		return false
	}
	match := int(leader.observed.Progress[follower.id].MatchIndex)
	return match > leader.log.length || !follower.log.hasPrefix(leader.log.prefixOfLength(match))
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
	// On a slow disk, the node may have stopped campaigning by the time that its own vote is flushed.
	durable := cur.durableVote()
	oldDurable := prev.durableVote()
	storesOwnVote := durable.candidate == cur.id && durable.term != oldDurable.term
	campaigns := cur.observed.Role == raft.Candidate || cur.observed.Role == raft.Leader
	hasUnflushedVote := durable != cur.currentVote() || oldDurable != prev.currentVote()
	if storesOwnVote && (campaigns || hasUnflushedVote) {
		cast = append(cast, durable)
	}

	for i := range sent {
		if m := &sent[i]; m.Type == raft.RequestVoteReply && m.OK {
			cast = append(cast, vote{term: m.Term, voter: m.From, candidate: m.To})
		}
	}
	return cast
}

// durableVote returns the term and vote that would survive a crash of the node.
func (s *nodeState) durableVote() vote {
	if disk := s.observed.Disk; disk.Writes > 0 {
		return vote{term: disk.Term, voter: s.id, candidate: disk.VotedFor}
	}
	return s.currentVote()
}

// currentVote returns the term and vote that the node has in memory.
func (s *nodeState) currentVote() vote {
	return vote{term: s.observed.CurrentTerm, voter: s.id, candidate: s.observed.VotedFor}
}

// becomesLeader reports whether a step makes the node the leader of a term that it did not lead
// before.
func becomesLeader(prev, cur *nodeState) bool {
	if cur.observed.Role != raft.Leader {
		return false
	}
	return prev.observed.Role != raft.Leader || prev.observed.CurrentTerm != cur.observed.CurrentTerm
}

// recordVotes returns the history with a step's votes added, and the voting lemmas that the step
// violates.
func (h *history) recordVotes(cast []vote, prev, cur *nodeState) (after history, outcomes outcomeSet) {
	after = *h
	for _, v := range cast {
		at, isRepeat := slices.BinarySearchFunc(after.votes, v, compareVotes)
		if isRepeat {
			continue
		}
		if after.hasVotedIn(v.voter, v.term) {
			outcomes |= oneVoteGoal.outcomeBit()
		}
		after.votes = slices.Insert(slices.Clip(after.votes), at, v) // Clipping keeps the votes of h unchanged.
	}

	if becomesLeader(prev, cur) && !after.isElectedByMajority(prev, cur) {
		outcomes |= electedByMajorityGoal.outcomeBit()
	}
	return after, outcomes
}

// compareVotes orders votes by term, voter and candidate.
func compareVotes(a, b vote) int {
	return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(a.voter, b.voter), cmp.Compare(a.candidate, b.candidate))
}

// hasVotedIn reports whether voter has voted for any candidate in term.
func (h *history) hasVotedIn(voter raft.NodeID, term raft.Term) bool {
	return slices.ContainsFunc(h.votes, func(v vote) bool { return v.term == term && v.voter == voter })
}

// isElectedByMajority reports whether a quorum has voted for the node that becomes leader in a step from prev to cur.
func (h *history) isElectedByMajority(prev, cur *nodeState) bool {
	term := cur.observed.CurrentTerm
	var voters raft.NodeSet
	for _, v := range h.votes {
		if v.term == term && v.candidate == cur.id {
			voters = voters.With(v.voter)
		}
	}

	// The leader's own vote may not have been flushed yet, or, with KeepsOldVote, is never recorded.
	campaigned := prev.observed.Role == raft.Candidate && prev.observed.CurrentTerm == term
	hasUnrecordedVote := campaigned && !h.hasVotedIn(cur.id, term)
	if cur.observed.Disk.Writes > 0 || hasUnrecordedVote {
		voters = voters.With(cur.id)
	}
	return cur.observed.Configuration.IsQuorum(voters)
}

// The transition goals that [history.recordVotes] detects.
var (
	oneVoteGoal = &TransitionGoal{
		Name:        invariant.OneVote.String(),
		Description: invariant.OneVote.Statement(),
		needsVotes:  true,
	}
	electedByMajorityGoal = &TransitionGoal{
		Name:        invariant.ElectedByMajority.String(),
		Description: invariant.ElectedByMajority.Statement(),
		needsVotes:  true,
	}
)
