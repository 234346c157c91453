package modelcheck

import (
	"fmt"
	"slices"

	"raftplay/raft"
)

// FitBudget returns opts.Budget, raised to cover both hint and the steps that the goals are known
// to need. If the starting run cannot be searched with that budget, FitBudget tries again without
// hint, and finally returns opts.Budget unchanged. The result may still be too small, because most
// goals have no known requirements.
func FitBudget(opts Options, hint Budget) Budget {
	start := summarizeStart(opts.Start)
	for _, b := range []Budget{opts.Budget.raisedTo(hint), opts.Budget} {
		for _, goal := range opts.Goals {
			if len(opts.Goals) == 1 || goal.Holds != nil { // A search for any violation gets no extra requests, although linearizability needs them.
				b = start.fitGoal(b, needsOf(goal))
			}
		}
		if validateRun(opts.Start, b) == nil {
			return b
		}
	}
	return opts.Budget
}

// raisedTo returns the larger of each count in b and other, and the commands of other if it has any.
func (b Budget) raisedTo(other Budget) Budget {
	counts := other.CountsByName()
	for name, n := range b.CountsByName() {
		*n = max(*n, *counts[name])
	}
	if len(other.Commands) > 0 {
		b.Commands = other.Commands
	}
	return b
}

// fitGoal returns b, raised to cover the needs of one goal.
func (s *startSummary) fitGoal(b Budget, needs goalNeeds) Budget {
	campaigns := 0 // Each leader and candidate has timed out.
	for _, role := range []raft.Role{raft.Leader, raft.Candidate, raft.PreCandidate} {
		campaigns += needs.CountRole(role.String(), s.nodes)
	}
	wanted := Budget{Timeouts: min(maxBudget, max(s.minTimeouts(needs), needs.Winners.Len(), campaigns))}
	if needs.Down || len(needs.Logs) > 1 { // Logs that diverge often need a leader that restarts and campaigns again.
		wanted.Crashes = max(1, needs.CountRole("down", s.nodes))
	}
	if needs.Snapshot {
		wanted.Snapshots = 1
	}
	if needs.Snapshot || needs.Index > 0 && len(needs.Logs) == 0 {
		wanted.Heartbeats = 1 // A follower learns about a commit or a snapshot from the leader's next message.
	}
	if needs.read && s.rules.LeaseReads {
		wanted.Heartbeats = 1 // A heartbeat starts or renews the lease.
	}
	b = b.raisedTo(wanted)
	commands := needs.Commands
	switch {
	case needs.read && !slices.ContainsFunc(b.Commands, func(c string) bool { return !isSetCommand(c) }):
		commands = []string{"set x 1", "get x"}
	case needs.membership && !slices.ContainsFunc(b.Commands, raft.IsMembershipCommand):
		commands = []string{s.membershipCommand()}
	case !slices.ContainsFunc(b.Commands, raft.IsMembershipCommand):
		commands = slices.Concat(commands, s.listMembershipChanges(needs))
	}
	if len(commands) > 0 {
		b.Commands = slices.Clone(commands)
	}
	// Assume a single election, because a trace with fewer elections is much easier to find.
	requests := s.minRequests(needs, max(s.minTimeouts(needs), 1-int(boolToBit(s.hasLeader))))
	if !s.hasPastRequests { // Otherwise the responses may belong to requests of the starting run.
		requests = max(requests, needs.responses)
	}
	limit := maxBudget - int(boolToBit(s.rules.Sessions)) // Registering a session takes one request.
	if s.rules.Sessions && needs.Logs != nil && len(commands) == 0 {
		// Only the terms matter, and any other write would first have to wait for a committed session.
		b.Commands = slices.Repeat([]string{raft.Register}, min(requests, limit))
	}
	for len(b.Commands) < min(requests, limit) {
		b.Commands = append(slices.Clip(b.Commands), fmt.Sprintf("set x %d", len(b.Commands)+1))
	}
	b.Commands = b.Commands[:min(len(b.Commands), limit)]
	return b
}

// listMembershipChanges returns the commands that demote the learners that a goal needs, and that remove the
// nodes that it does not list as members.
func (s *startSummary) listMembershipChanges(needs goalNeeds) (commands []string) {
	learners, count := needs.Learners&s.members, min(needs.CountRole("learner", s.nodes), s.members.Len()-1)
	for _, id := range slices.Backward((s.members &^ needs.Members &^ needs.Winners).IDs()) {
		if learners.Len() < count {
			learners = learners.With(id)
		}
	}
	for _, id := range s.members.IDs() {
		if learners.Has(id) {
			commands = append(commands, "demote "+id.String())
		} else if needs.Members != 0 && !needs.Members.Has(id) {
			commands = append(commands, "leave "+id.String())
		}
	}
	return commands
}

// FitBounds returns opts.Bounds, with the term and log bounds raised so that they allow an election
// for each timeout and transfer in the budget, an entry for each election and request, and the term
// and index that the goals need. A bound of 0 stays unlimited.
func FitBounds(opts Options) Bounds {
	b, elections := opts.Bounds, opts.Budget.Timeouts+opts.Budget.Transfers
	terms, log := elections, elections+len(opts.Budget.Commands)+opts.Budget.Retries+opts.Budget.Duplicates
	baseTerm, baseLog := MaxTermAndIndex(opts.Start.Journal().Last())
	for _, goal := range opts.Goals {
		terms, log = max(terms, int(goal.Requires.Term)-baseTerm), max(log, int(goal.Requires.Index)-baseLog)
	}
	if b.Terms > 0 {
		b.Terms = max(b.Terms, min(terms, unbounded))
	}
	if b.Log > 0 {
		b.Log = max(b.Log, min(log, MaxLogLength))
	}
	return b
}
