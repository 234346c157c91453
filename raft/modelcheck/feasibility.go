package modelcheck

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// Obstacle explains why a search cannot reach its goal.
type Obstacle struct {
	Heading string `json:"heading,omitempty"` // a short sentence without a period, or "" if the goal cannot be reached
	Reason  string `json:"reason"`            // one or more sentences
	// Fix says how to change the budget, bounds or rules, in one or more sentences. It is empty if
	// Raft can never reach the goal.
	Fix string `json:"fix,omitempty"`
}

// FindObstacle returns the reason why no trace within the budget and bounds can reach the goal,
// without searching. It compares what the goal requires with upper limits on what the budget can
// produce. A nil result means only that it found no such reason. The result is also nil for
// several goals, for invalid options and for another implementation.
func FindObstacle(opts Options) *Obstacle {
	initial := opts.Start.Journal().Last()
	if len(opts.Goals) != 1 {
		return nil
	}
	isValid := validateRun(opts.Start, opts.Budget) == nil &&
		opts.Budget.validate() == nil &&
		opts.Bounds.validate(initial) == nil
	if !isValid {
		return nil
	}
	start := summarizeStart(opts.Start)
	if !start.unmodified {
		return nil
	}

	goal := opts.Goals[0]
	needs := needsOf(goal)
	mayHaveRequests := len(opts.Budget.Commands) > 0 || start.hasPastRequests || start.mayActOutsideBudget
	if needs.responses > 0 && !mayHaveRequests {
		return &Obstacle{
			Reason: "The goal needs a response to a client, but the budget has no client requests.",
			Fix:    `Add a client request such as "set x 1".`,
		}
	}

	if goal.Holds != nil && goal.Holds(initial) {
		return nil // The initial state already meets the remaining requirements.
	}
	if reason := start.findImpossibleLog(needs.Logs); reason != "" {
		return &Obstacle{Reason: reason}
	}
	return start.findFixableObstacle(goal, opts.Budget, opts.Bounds.toAbsolute(initial))
}

// findFixableObstacle returns an obstacle that lists everything in the rules, the budget and the absolute bounds
// that keeps a search from reaching the goal. It returns nil if it finds nothing.
func (s *startSummary) findFixableObstacle(goal Goal, budget Budget, bounds Bounds) *Obstacle {
	var reasons, fixes []string
	add := func(reason, fix string) {
		reasons = append(reasons, reason)
		fixes = append(fixes, fix)
	}

	if t := goal.Transition; t != nil && t.needsDeviation {
		if rule := t.Rule.Rule(); rule.IsEnabled(s.rules) {
			add(fmt.Sprintf("The goal needs a node that breaks the rule “%s”, but that rule is on.", rule.Title),
				"Turn off that rule.")
		}
	}

	needs := needsOf(goal)
	if needs.read && !s.hasPastRequests && hasOnlySetCommands(budget.Commands) {
		add("Only a request that reads a value can violate linearizability, but the budget has none.",
			`Add client requests such as "set x 1" and "get x".`)
	}
	if s.hasOnlyCountedEffects(budget) {
		s.findBudgetShortfalls(needs, budget, add)
		s.findBoundShortfalls(needs, bounds, add)
	}

	if reasons == nil {
		return nil
	}
	return &Obstacle{Reason: strings.Join(reasons, " "), Fix: strings.Join(fixes, " ")}
}

// ListUnsafeRules returns the safety rules that are off in run. It reports false if something else may violate an
// invariant, namely another implementation, a dialect rule, an override or a state that was set by hand.
func ListUnsafeRules(run *sim.Run) (off []raft.Rule, isOnlyCause bool) {
	rules := run.Config().Rules
	isOnlyCause = summarizeStart(run).unmodified
	for _, rule := range raft.RuleList {
		if rule.Kind == raft.Safety && !rule.IsEnabled(rules) {
			off = append(off, rule)
		}
		if rule.Kind == raft.Dialect && rule.IsEnabled(rules) {
			isOnlyCause = false
		}
	}
	return off, isOnlyCause
}

// hasOnlySetCommands reports whether every command is a plain write, whose result does not depend on the state machine.
func hasOnlySetCommands(commands []string) bool {
	return !slices.ContainsFunc(commands, func(command string) bool { return !strings.HasPrefix(command, "set ") })
}

// goalNeeds extends the requirements of a state with those that only an event can have.
type goalNeeds struct {
	invariant.Requirements
	election   bool // a node wins an election
	command    bool // some log holds a client command
	read       bool // a client reads a value
	membership bool // the configuration changes
	responses  int  // clients receive at least this many responses
}

// needsOf returns what every trace to the goal must contain.
func needsOf(g Goal) goalNeeds {
	switch {
	case g.Transition != nil:
		return g.Transition.needs
	case g.Holds == nil && g.Invariant == invariant.Linearizability:
		return goalNeeds{read: true}
	}
	needs := goalNeeds{Requirements: g.Requires}
	for _, pattern := range g.EventCondition.Responses {
		needs.responses = max(needs.responses, len(pattern.Matches))
	}
	return needs
}

// startSummary describes the state in which a search starts. Its numbers may be too high but never
// too low, so that an obstacle that is derived from them is real.
type startSummary struct {
	rules             raft.Rules
	nodes             int
	term, index       int // the highest term and log index in any node or in-flight message
	baseTerm, baseLog int // the values that [Bounds] are relative to
	candidates        int // nodes whose election or pre-vote needs no further timeout
	requests          int // client requests in flight

	members raft.NodeSet // the members of any node's configuration

	unmodified  bool // whether every node runs package raft with the same rules, and no state was set by hand
	followsRaft bool // whether all safety rules are on
	// mayActOutsideBudget is true if something other than a budgeted step may start an election or
	// create an entry, such as a membership change, a transfer, an unflushed write or a client that
	// sends requests by itself.
	mayActOutsideBudget                              bool
	hasLeader, hasDown, hasSnapshot, hasPastRequests bool
}

// summarizeStart describes the end of run, where a search would start.
func summarizeStart(run *sim.Run) *startSummary {
	config := run.Config()
	state := run.Journal().Last()
	nodes := state.Nodes[1:] // Node IDs start at 1.
	clients := run.Cluster().DetachClients()
	term, index := MaxTermAndIndex(state)
	hasOverrides := config.Overrides != sim.Config{}.Overrides
	s := &startSummary{
		rules:               config.Rules,
		nodes:               len(nodes),
		term:                term,
		index:               index,
		baseTerm:            term,
		baseLog:             index,
		unmodified:          config.Capabilities().Rules && !hasOverrides,
		followsRaft:         true,
		mayActOutsideBudget: clients.MayReact(),
	}

	for _, rule := range raft.RuleList {
		if rule.Kind == raft.Safety && !rule.IsEnabled(config.Rules) {
			s.followsRaft = false
		}
		if rule.Kind == raft.Dialect && rule.IsEnabled(config.Rules) {
			s.mayActOutsideBudget = true
		}
	}
	for n := 1; n <= run.ActionCount(); n++ {
		s.addAction(run.Action(n))
	}
	for i := range nodes {
		s.addNode(&nodes[i])
	}
	return s
}

// addAction adds an action of the starting run to the summary.
func (s *startSummary) addAction(a sim.Action) {
	switch a.Do {
	case sim.EditNode, sim.Wipe, sim.Override, sim.ForceConfiguration:
		s.unmodified = false
	case sim.Transfer, sim.Join, sim.Leave:
		s.mayActOutsideBudget = true
	case sim.Request:
		s.hasPastRequests = true
		if raft.IsMembershipCommand(a.Command) {
			s.mayActOutsideBudget = true
		}
	}
}

// addNode adds a node and its inbox to the summary.
func (s *startSummary) addNode(n *trace.NodeState) {
	if n.Role == raft.Candidate || n.Role == raft.PreCandidate {
		s.candidates++
	}
	s.members |= n.Configuration.Members()
	s.hasLeader = s.hasLeader || n.Role == raft.Leader
	s.hasDown = s.hasDown || !n.Up
	s.hasSnapshot = s.hasSnapshot || n.Log.SnapshotIndex > 0
	s.mayActOutsideBudget = s.mayActOutsideBudget || n.Disk.Writes > 0

	for _, p := range n.Inbox.All() {
		m := p.Message.Message
		s.term = max(s.term, int(m.Term))
		s.index = max(s.index, int(m.PrevLogIndex)+len(m.Entries))
		if m.Type == raft.ClientRequest {
			s.requests++
		}
	}
}

// hasOnlyCountedEffects reports whether every new term needs an election timeout, and every new
// entry is a no-op or a client request.
func (s *startSummary) hasOnlyCountedEffects(b Budget) bool {
	return !s.mayActOutsideBudget && b.Transfers == 0 && !slices.ContainsFunc(b.Commands, raft.IsMembershipCommand)
}

// findImpossibleLog returns the reason why Raft can never produce one of the logs, or "" if it
// finds no such reason.
func (s *startSummary) findImpossibleLog(logs []invariant.RequiredLog) string {
	if !s.followsRaft || s.mayActOutsideBudget {
		return ""
	}

	for _, log := range logs {
		for i, term := range log.Terms {
			if term == 0 {
				return fmt.Sprintf("Entry %d has term 0, but the first term with a leader is term 1.", i+1)
			}
			if i > 0 && term < log.Terms[i-1] {
				const format = "Entry %d has term %d and follows an entry of term %d, " +
					"but terms never decrease along a log, " +
					"because a leader's term is at least as high as that of any entry in its log (§5.3)."
				return fmt.Sprintf(format, i+1, term, log.Terms[i-1])
			}
		}
	}
	return ""
}

// minTimeouts returns a lower bound on the election timeouts that the goal needs.
func (s *startSummary) minTimeouts(needs goalNeeds) int {
	elections := int(needs.Term) - s.term // Each election raises the highest term by at most one.

	needsNewEntries := s.followsRaft && int(needs.Index) > s.index
	needsLeader := needs.Leader || needsNewEntries // Only a leader creates entries.
	if needs.election || (needsLeader && !s.hasLeader) {
		elections = max(elections, 1)
	}

	// The current candidates have already timed out.
	return max(0, elections-s.candidates)
}

// minRequests returns a lower bound on the new entries that must come from client requests, given
// the number of election timeouts. Each election adds at most one no-op entry.
func (s *startSummary) minRequests(needs goalNeeds, timeouts int) (n int) {
	if s.followsRaft {
		n = int(needs.Index) - s.index
		if s.rules.LeaderNoOp {
			n -= timeouts + s.candidates
		}
		for _, log := range needs.Logs {
			n = max(n, countRepeatedTerms(log.Terms, s.index))
		}
	}

	if needs.command && !s.hasPastRequests {
		n = max(n, 1)
	}
	return max(0, n-s.requests) // The requests that are already in flight need no budget.
}

// countRepeatedTerms counts the entries after the given log index that have the same term as the preceding entry.
// A no-op is the first entry of its term, so each of them must be a command.
func countRepeatedTerms(terms []raft.Term, after int) int {
	repeats := 0
	for i := max(1, after); i < len(terms); i++ {
		if terms[i] == terms[i-1] {
			repeats++
		}
	}
	return repeats
}

// maxRequests returns an upper bound on the client requests that the budget adds to those in flight.
func (s *startSummary) maxRequests(b Budget) int {
	requests := len(b.Commands) + b.Retries
	if requests+s.requests > 0 {
		requests += b.Duplicates // A duplicated request adds another entry.
	}
	if s.rules.Sessions && requests > 0 {
		requests++ // The client may register a session first.
	}
	return requests
}

// findBudgetShortfalls calls add for each part of the budget that is too small for the goal. The budget must
// satisfy hasOnlyCountedEffects, so it has no membership change.
func (s *startSummary) findBudgetShortfalls(needs goalNeeds, b Budget, add func(reason, fix string)) {
	timeouts := s.minTimeouts(needs)
	if timeouts > b.Timeouts {
		fix := fmt.Sprintf("Raise the budget for timeouts to %d.", timeouts)
		add(describeShortfall(timeouts, "election timeout", b.Timeouts, fix))
	}

	requests := s.minRequests(needs, max(timeouts, b.Timeouts))
	if allowed := s.maxRequests(b); requests > allowed {
		missing := english.Plural(requests-allowed, "client request", "client requests")
		fix := fmt.Sprintf(`Add %s, such as "set x 1".`, missing)
		add(describeShortfall(requests, "client request", allowed, fix))
	}

	mayHaveSnapshot := b.Snapshots != 0 || s.hasSnapshot || s.rules.SnapshotAfter != 0
	if needs.Snapshot && !mayHaveSnapshot && s.followsRaft {
		add(describeShortfall(1, "snapshot", b.Snapshots, "Raise the budget for snapshots to 1."))
	}
	if needs.Down && b.Crashes == 0 && !s.hasDown {
		add(describeShortfall(1, "crash", b.Crashes, "Raise the budget for crashes to 1."))
	}
	if needs.membership {
		add("The goal needs a membership change, but the budget has no such request.",
			fmt.Sprintf("Add a client request such as %q.", s.membershipCommand()))
	}
}

// describeShortfall explains that a goal needs more steps of the kind noun than the budget allows. The fix is
// usualFix, unless no budget can be large enough.
func describeShortfall(needed int, noun string, allowed int, usualFix string) (reason, fix string) {
	count := func(n int) string { return english.Plural(n, noun, "") }

	reason = fmt.Sprintf("The goal needs at least %s, but the budget allows %d.", count(needed), allowed)
	if needed <= maxBudget {
		return reason, usualFix
	}
	return reason, fmt.Sprintf("A budget allows at most %s, so start the search from a later state.", count(maxBudget))
}

// findBoundShortfalls calls add for each of the absolute bounds that is too low for the goal. The fixes
// give relative bounds, as [Bounds] does.
func (s *startSummary) findBoundShortfalls(needs goalNeeds, bounds Bounds, add func(reason, fix string)) {
	if term := int(needs.Term); term > max(bounds.Terms, s.term) {
		add(fmt.Sprintf("The goal needs term %d, but the bounds stop at term %d.", term, bounds.Terms),
			fmt.Sprintf("Raise the bound on new terms to %d.", term-s.baseTerm))
	}

	if index := int(needs.Index); index > max(bounds.Log, s.index) && s.followsRaft {
		fix := fmt.Sprintf("Raise the bound on new log entries to %d.", index-s.baseLog)
		if index > MaxLogLength {
			fix = fmt.Sprintf("Choose a lower index, because the model checker supports logs of at most %d entries.",
				MaxLogLength)
		}
		add(fmt.Sprintf("The goal needs entry %d, but the bounds stop at entry %d.", index, bounds.Log), fix)
	}
}

// membershipCommand returns a command that changes the cluster's configuration.
func (s *startSummary) membershipCommand() string {
	if s.nodes == 1 {
		return "join N-2"
	}
	return "leave " + raft.NodeID(s.nodes).String()
}
