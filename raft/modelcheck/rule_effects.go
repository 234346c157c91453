package modelcheck

import (
	"iter"

	"raftplay/raft"
)

// ruleEffectGoals are transition goals that show the effect of disabling a liveness rule. Disabling
// such a rule violates no invariant, but can stall the cluster.
var ruleEffectGoals = []*TransitionGoal{
	{Name: "a rejected candidate resets an election timer", Rule: raft.RuleStrictTimerReset, needsDeviation: true,
		Description: "A node rejects a candidate but still resets its election timer, so a node that could win waits for a candidate that cannot.",
		checkLocal:  func(_, _ *nodeState, m *raft.Message) bool { return hasType(m, raft.RequestVote) }},
	{Name: "a deposed leader ignores a higher term", Rule: raft.RuleCheckReplyTerm, needsDeviation: true,
		Description: "A leader sees a higher term in a reply but does not step down, so its clients wait in vain.",
		checkLocal:  func(_, cur *nodeState, _ *raft.Message) bool { return isLeader(cur) }},
	{Name: "a pre-vote rejection omits the current term", Rule: raft.RuleTermInPreVoteReply, needsDeviation: true,
		Description: "A node requests pre-votes for a stale term. The rejection does not carry the current term, so the node will repeat the same request."},
	{Name: "a follower keeps a log that conflicts with a snapshot",
		Rule: raft.RuleSnapshotDiscardsLog, needsDeviation: true,
		Description: "A follower receives a snapshot that conflicts with its log but keeps the log, so it rejects all later entries."},
	{Name: "a new voter blocks commits", Rule: raft.RuleLearnerCatchUp, needsDeviation: true,
		Description: "A new node becomes a voter while too few of the others are running to form a majority. Nothing can be committed until it catches up.",
		checkGlobal: func(nodes nodeStates, _, cur *nodeState, _ *history) bool {
			var running, withLog raft.NodeSet
			for _, s := range nodes {
				if s != nil && s.up {
					running = running.With(s.id)
					if s.log.length > 0 {
						withLog = withLog.With(s.id)
					}
				}
			}
			return cur.observed.Configuration.IsQuorum(running) && !cur.observed.Configuration.IsQuorum(withLog)
		}},
	{Name: "a leader steps down for a candidate that cannot win", Rule: raft.RuleTransferCatchUp,
		Description: "A leader steps down because of a candidate with an outdated log, and then rejects that candidate. The cluster has no leader.",
		checkLocal: func(prev, cur *nodeState, m *raft.Message) bool {
			return hasType(m, raft.RequestVote) && losesLeadership(prev, cur) && cur.observed.VotedFor != m.From
		}},
	{Name: "new commands delay a leadership transfer", Rule: raft.RuleTransferBlocksCommands, needsDeviation: true,
		Description: "A leader accepts a command while the target of a leadership transfer is catching up, so the target falls further behind.",
		checkLocal: func(prev, _ *nodeState, m *raft.Message) bool {
			to := prev.observed.TransferTarget
			isTargetBehind := to != raft.None && int(prev.observed.Progress[to].MatchIndex) < prev.log.length
			return hasType(m, raft.ClientRequest) && isTargetBehind
		}},
	{Name: "a stale TimeoutNow deposes the current leader", Rule: raft.RuleIgnoresOldTimeoutNow, needsDeviation: true,
		Description: "A node starts an election because of a TimeoutNow from a former leader, although another node is now the leader.",
		checkGlobal: func(nodes nodeStates, prev, _ *nodeState, _ *history) bool {
			for _, s := range nodes {
				if s == nil || s.id == prev.id {
					continue
				}
				if isLeader(s) && s.observed.CurrentTerm >= prev.observed.CurrentTerm {
					return true
				}
			}
			return false
		}},
}

// RuleEffectGoal finds the first liveness rule that is disabled in rules, and returns the search
// goal that demonstrates the resulting problem. It returns nil if no such rule is disabled.
func RuleEffectGoal(rules raft.Rules) *TransitionGoal {
	for _, goal := range ruleEffectGoals {
		if goal.Rule.Rule().DeviatesIn(rules) {
			return goal
		}
	}
	return nil
}

// isDeviation reports whether a note records that a node deviated from Raft.
func isDeviation(n raft.Note) bool { return n.Code.Kind().Flags&raft.Deviates != 0 }

// deviatedRules returns the rules for which notes contains a deviation note.
func deviatedRules(notes iter.Seq[raft.Note]) (rules []raft.RuleID) {
	for n := range notes {
		if !isDeviation(n) {
			continue
		}
		for _, rule := range raft.RuleList {
			if rule.DeviationNote() == n.Code {
				rules = append(rules, rule.ID)
			}
		}
	}
	return rules
}
