package modelcheck

import (
	"raftplay/raft/engine"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

// Reduction is a bit set of state-space reductions. A reduction lets the search visit fewer states,
// while it still reaches the same goals at the same depths.
type Reduction uint8

// These are the state-space reductions. A search applies each one only if it is sound for the goals
// and the configuration.
const (
	// Symmetry merges states that differ only by a permutation of interchangeable node IDs.
	Symmetry Reduction = 1 << iota
	// NoOpSteps skips a step that leaves the node unchanged and sends nothing, because omitting it
	// loses no behavior. The reduction is off with FIFO delivery, where an undelivered message
	// would block later messages on its link.
	NoOpSteps
	// DeadFields clears the parts of a node's state that cannot affect its future behavior.
	DeadFields
	// DeadMessages removes in-flight messages that can no longer have an effect. Except for
	// responses to clients, it requires DeadFields.
	DeadMessages
	// LateRequests sends a client request only directly before its delivery or before the next
	// request, because sending it earlier adds no behavior.
	LateRequests
	// PooledMessages starts a second, smaller search once the main search has grown large. The second search
	// treats states that differ only in the messages between nodes as one state. If it proves that no goal is
	// reachable, the main search stops early. It requires DeadMessages.
	PooledMessages
)

// allowsReduction reports whether the options leave reduction r enabled.
func (opts *Options) allowsReduction(r Reduction) bool {
	return !opts.NoReductions && opts.DisabledReductions&r == 0
}

// selectReductions enables the reductions that cannot change the result. For example, a condition
// can depend on dead fields or messages, and a node with overridden rules may react to them.
func (s *search) selectReductions(opts Options, c sim.Config, operations *operationHistory) {
	if !c.Capabilities().Rules {
		// Another implementation may treat node IDs unequally, and its payloads cannot be permuted. Its
		// fingerprint may also omit timers, so a step that seems to change nothing may matter.
		opts.NoReductions = true
	}
	s.selectNodeReductions(&opts, c)
	s.selectClientReductions(&opts, operations)

	// Once the timeout budget is spent, no new term can begin, unless a node can start an election
	// by another route. The conditions below exclude those routes.
	mayHandOverLeadership := c.Rules.NodesRequestMembership || c.Rules.OnlyFollowersSnapshot
	mayTransfer := s.budget[stepTransfer] != 0 || mayHandOverLeadership
	s.onlyTimeoutsStartTerms = !c.Rules.PreVote && !mayTransfer && !mayStartTermWithoutTimeout(s.table.initial)

	s.table.permutations = nodePermutations(s.nodeCount, c, opts.Budget.Commands)
	nodeIDsMatter := s.observes(invariant.NodeNames) || s.clientsReact || mayHandOverLeadership
	if !opts.allowsReduction(Symmetry) || nodeIDsMatter {
		s.table.permutations = s.table.permutations[:1] // Keep only the identity.
	}
}

// selectNodeReductions decides on NoOpSteps, DeadFields, and DeadMessages for the messages to nodes.
func (s *search) selectNodeReductions(opts *Options, c sim.Config) {
	// Even a delivery that changes no node can unblock a FIFO link or reach a goal.
	everyDeliveryMatters := opts.InOrder || s.observes(invariant.PendingMessages) || s.goalsDependOnNoOps
	s.skipsNoOps = opts.allowsReduction(NoOpSteps) && !everyDeliveryMatters

	// A field is dead, and can be cleared, only if neither the cluster nor a goal reads it.
	hasOverrides := c.Overrides != sim.Config{}.Overrides || hasOverrideAction(opts.Start)
	clusterReadsDeadFields := hasOverrides || c.Clients.Timeout != 0
	goalsReadDeadFields := s.observes(invariant.Notes) || s.tracksVotes
	hasDeadFields := opts.allowsReduction(DeadFields) && !goalsReadDeadFields && !clusterReadsDeadFields
	s.table.clearsDeadFields = hasDeadFields && !s.observes(invariant.KnownLeader)

	// A dead message can change dead fields, but never a node's known leader, so it can be removed
	// even if a goal reads that field.
	s.dropsDeadMessages = opts.allowsReduction(DeadMessages) && hasDeadFields && !everyDeliveryMatters
}

// selectClientReductions decides on LateRequests, and on DeadMessages for the responses to clients.
func (s *search) selectClientReductions(opts *Options, operations *operationHistory) {
	everyResponseMatters := opts.InOrder || s.goalsReadResponses || s.clientsReact
	s.dropsDeadResponses = opts.allowsReduction(DeadMessages) && s.tracksClient && !everyResponseMatters

	sendTimeMatters := s.observes(invariant.PendingMessages) || !s.canPostponeRequests(operations)
	s.postponesRequests = opts.allowsReduction(LateRequests) && !sendTimeMatters
}

// observes reports whether a state predicate depends on any of the aspects.
func (s *search) observes(aspects invariant.Aspects) bool { return s.observedAspects&aspects != 0 }

// hasOverrideAction reports whether an action of run overrides a node's settings.
func hasOverrideAction(run *sim.Run) bool {
	for n := 1; n <= run.ActionCount(); n++ {
		if run.Action(n).Do == sim.Override {
			return true
		}
	}
	return false
}

// reduceNode clears the node's dead fields if that reduction is enabled. It returns the node as an
// [engine.Reducer], or nil if the node does not implement that interface.
func (t *internTable) reduceNode(node engine.Node) engine.Reducer {
	r, ok := node.(engine.Reducer)
	if ok && t.clearsDeadFields {
		r.Reduce()
	}
	return r
}
