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
			// A search for any violation gets no extra requests, although linearizability needs them.
			if len(opts.Goals) == 1 || goal.Holds != nil {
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
	b = b.raisedTo(s.countNeededSteps(needs))
	commands := s.chooseCommands(b, needs)
	if len(commands) > 0 {
		b.Commands = slices.Clone(commands)
	}

	limit := maxBudget
	if s.rules.Sessions {
		limit-- // Registering a session takes one request.
	}
	requests := min(s.countNeededRequests(needs), limit)
	if s.rules.Sessions && needs.Logs != nil && len(commands) == 0 {
		// A required log specifies only the terms of its entries, so any command will do. Unlike a write, a
		// registration does not have to wait for a committed session.
		b.Commands = slices.Repeat([]string{raft.Register}, requests)
	}

	// Plain writes make up for any requests that are still missing.
	for len(b.Commands) < requests {
		write := fmt.Sprintf("set x %d", len(b.Commands)+1)
		b.Commands = append(slices.Clip(b.Commands), write)
	}
	b.Commands = b.Commands[:min(len(b.Commands), limit)]
	return b
}

// countNeededSteps returns a budget for the steps, other than client requests, that a goal is likely to need.
func (s *startSummary) countNeededSteps(needs goalNeeds) Budget {
	campaigns := 0 // Each leader and candidate has timed out.
	for _, role := range []raft.Role{raft.Leader, raft.Candidate, raft.PreCandidate} {
		campaigns += needs.CountRole(role.String(), s.nodes)
	}
	timeouts := max(s.minTimeouts(needs), needs.Winners.Len(), campaigns)
	wanted := Budget{Timeouts: min(maxBudget, timeouts)}

	// Logs that diverge often need a leader that restarts and campaigns again.
	if needs.Down || len(needs.Logs) > 1 {
		wanted.Crashes = max(1, needs.CountRole("down", s.nodes))
	}
	if needs.Snapshot {
		wanted.Snapshots = 1
	}

	mayNeedCommit := needs.Index > 0 && len(needs.Logs) == 0
	if needs.Snapshot || mayNeedCommit {
		wanted.Heartbeats = 1 // A follower learns about a commit or a snapshot from the leader's next message.
	}
	if needs.read && s.rules.LeaseReads {
		wanted.Heartbeats = 1 // A heartbeat starts or renews the lease.
	}
	return wanted
}

// chooseCommands returns the commands that should replace those of b for a goal. It returns none if b can keep its own.
func (s *startSummary) chooseCommands(b Budget, needs goalNeeds) []string {
	switch {
	case needs.read && hasOnlySetCommands(b.Commands):
		return []string{"set x 1", "get x"}
	case slices.ContainsFunc(b.Commands, raft.IsMembershipCommand):
		return needs.Commands
	case needs.membership:
		return []string{s.membershipCommand()}
	default:
		return slices.Concat(needs.Commands, s.listMembershipChanges(needs))
	}
}

// countNeededRequests returns the number of client requests that a goal is likely to need.
func (s *startSummary) countNeededRequests(needs goalNeeds) int {
	// Assume as few elections as possible, because such a trace is much easier to find.
	elections := s.minTimeouts(needs)
	if !s.hasLeader {
		elections = max(elections, 1)
	}

	requests := s.minRequests(needs, elections)
	if !s.hasPastRequests { // Otherwise the responses may belong to requests of the starting run.
		requests = max(requests, needs.responses)
	}
	return requests
}

// listMembershipChanges returns the commands that demote the learners that a goal needs, and that remove the
// nodes that it does not list as members.
func (s *startSummary) listMembershipChanges(needs goalNeeds) (commands []string) {
	learners := needs.Learners & s.members
	wantedLearners := min(needs.CountRole("learner", s.nodes), s.members.Len()-1) // One member must remain a voter.

	// If the goal needs more learners than it names, take the last members for which it has no other use.
	spare := s.members &^ needs.Members &^ needs.Winners
	for _, id := range slices.Backward(spare.IDs()) {
		if learners.Len() < wantedLearners {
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
	elections := opts.Budget.Timeouts + opts.Budget.Transfers
	requests := len(opts.Budget.Commands) + opts.Budget.Retries + opts.Budget.Duplicates
	terms := elections
	log := elections + requests

	// A goal's requirements are absolute, whereas the bounds are relative to the initial state.
	baseTerm, baseLog := MaxTermAndIndex(opts.Start.Journal().Last())
	for _, goal := range opts.Goals {
		terms = max(terms, int(goal.Requires.Term)-baseTerm)
		log = max(log, int(goal.Requires.Index)-baseLog)
	}

	b := opts.Bounds
	if b.Terms > 0 {
		b.Terms = max(b.Terms, min(terms, unbounded))
	}
	if b.Log > 0 {
		b.Log = max(b.Log, min(log, MaxLogLength))
	}
	return b
}
