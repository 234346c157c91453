package bugfinder

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"raftplay/raft"
	"raftplay/raft/external"
	"raftplay/raft/nodeproto"
)

const (
	// roundMs is the most time that passes on each node's clock in one round of the liveness check, unless the
	// nodes are silent or have long timeouts. Messages arrive before the next node's clock advances.
	roundMs = 50

	// These are the limits in the tests of [MIT].
	courseElectionLimitMs = 5_000
	courseCommitLimitMs   = 10_000

	retryMs = 2_000 // retryMs is the time after which a client proposes another command.

	// A cluster is stuck after stuckMs without progress, or after half of that time if it has also taken stuckSteps steps. In
	// addition, its timers must have sent messages in stuckRounds rounds since the last progress, or the nodes must have been
	// silent for the whole wait. Outside the MIT lab, nodes with clocks may stay silent for silenceMs.
	stuckMs     = 20_000
	stuckSteps  = 3_000
	stuckRounds = 20
	silenceMs   = 600_000
	// repeatImpatience divides the wait for a cluster that repeats one failing exchange. The replay of a finding waits in full.
	repeatImpatience = 4

	// loopDepth is the length at which a chain of messages that makes no progress counts as a loop.
	loopDepth = 6
	// maxLivenessSteps is the number of steps without progress that ends the check if timers flood the network.
	maxLivenessSteps = 20_000
)

// These are the orders in which a liveness check can advance clocks and deliver messages. The order is the check's
// [Move.Amount], and seeds its random choices.
const (
	fineOrder      = 1 // fineOrder uses short rounds, for nodes whose timeouts are shorter than roundMs.
	unorderedOrder = 2 // unorderedOrder also reorders the messages on each link.
	lastOrder      = 3
)

// livenessCheck is the state of one attempt to let a cluster recover. Its times are in milliseconds since it began.
type livenessCheck struct {
	*run
	move      Move
	connected raft.NodeSet
	rng       *rand.Rand

	now, electedAt, proposedAt, sentAt int64
	rounds                             int
	isCutShort                         bool // isCutShort is true if the check has recognized a stall before its full wait.
	proposedTerm                       uint64
	firstIndex, termIndex              uint64 // These are the indexes of the first command of the check and of proposedTerm.

	// The following fields describe the last progress, and what has happened since then.
	progressAt                            int64
	progressStep, busyRounds, loopedSteps int
	milestones                            map[milestone]bool
	depths                                map[int]int // depths holds the length of the chain of messages that led to each step.
	earlierCommands                       int
}

// milestone is an index that a node has applied, or the prevLogIndex of a request that it has received. Only the
// indexes before the first new command count, so progress cannot go on forever.
type milestone struct {
	node      raft.NodeID
	index     uint64
	isApplied bool
}

// checkLiveness drops the messages in flight, and restarts and reconnects every node except absent,
// which may be None. It then runs the nodes on a common clock until each has applied a new command,
// or until there is a leader if replication is not implemented. It reports whether that happened,
// and records a problem if not. It replaces r with a run in another order if only that one recovers.
func (r *run) checkLiveness(absent raft.NodeID) bool { return r.checkRecovery(Move{Node: absent}) }

// checkRecovery is like [run.checkLiveness], but leaves out all nodes that move makes unreachable.
func (r *run) checkRecovery(move Move) bool {
	r.endsEarly, r.knownStalls = r.search.isCalibrated, r.search.stalls
	other := r.clone()
	if r.heal(move) {
		return true
	}
	if p := r.findStall(); p == nil || slices.ContainsFunc(r.knownStalls, func(q *problem) bool { return q.kind == p.kind }) {
		return false // A second attempt would rarely be worth its cost, and [search.recurs] guards every finding.
	}
	if other.impatience, move.Amount = 4, fineOrder; !other.heal(move) {
		return false
	}
	other.impatience = r.impatience
	*r = *other
	return true
}

// findStall returns the problem of a liveness check in which the cluster did not recover, or nil.
func (r *run) findStall() *problem {
	if n := len(r.oracle.problems); n > 0 && r.oracle.problems[n-1].isStall() {
		return &r.oracle.problems[n-1]
	}
	return nil
}

// canDoWithout reports whether the other nodes are a majority that must make progress while the absent ones are unreachable.
func (r *run) canDoWithout(absent raft.NodeSet) bool {
	if absent&^r.all != 0 || r.all.Len() <= 2*absent.Len() {
		return false
	}
	return !r.isReconfigured || r.mustProgress(r.all&^absent)
}

// heal performs the liveness check of [run.checkLiveness] in the one order that move selects.
func (r *run) heal(move Move) bool {
	if !r.isActive() {
		return false
	}
	if absent := move.unreachable(); absent != 0 && !r.canDoWithout(absent) {
		return false
	}
	clear(r.snapshotIntervals[:]) // A schedule records the whole check as one move, which takes no snapshots.
	move.ID, move.Do = len(r.steps)+1, doHeal
	c := &livenessCheck{run: r, move: move, connected: r.all &^ move.unreachable(),
		rng:        rand.New(rand.NewPCG(r.cluster.Config().Seed, uint64(move.Amount))),
		milestones: map[milestone]bool{}, depths: map[int]int{}, earlierCommands: r.commands}
	r.performOnAll(doDrop, func(message) bool { return true })
	ids := c.connected.IDs()
	for _, id := range ids {
		r.perform(Move{Do: doRestart, Node: id})
	}
	c.rng.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	for c.progressStep = len(r.steps); r.isActive() && !c.isStuck() && !c.isFlooded(); {
		c.playRound(ids)
		if c.electedAt > 0 && (!r.search.result.Features.Replication || r.laggingNodes(c.connected, move.ID) == 0) {
			c.checkSpeed()
			return r.isActive()
		}
		c.isCutShort = r.endsEarly && c.rounds%8 == 0 && c.recognizesStall()
	}
	r.tick(nodeproto.ProbeMs, ids...) // The replies say where the goroutines wait.
	if r.isActive() && r.mustProgress(c.connected) {
		c.reportStall()
	}
	return false
}

// slowness returns the factor by which the nodes' timeouts stretch the durations of the check.
func (s *search) slowness() int64 { return max(1, s.firstElectionMs/2000) }

func (c *livenessCheck) isStuck() bool { return c.isCutShort || c.hasWaited(max(1, c.impatience)) }

// recognizesStall reports whether the cluster repeats an exchange that cannot succeed, or is in a stall that the search has
// already seen. It may use the views of messages, because a finding must also survive the full wait.
func (c *livenessCheck) recognizesStall() bool {
	if !c.hasWaited(shrinkImpatience) {
		return false
	}
	if len(c.knownStalls) > 0 {
		c.tick(nodeproto.ProbeMs, c.connected.IDs()...)
	}
	e := c.explainStall()
	isKnown := slices.ContainsFunc(c.knownStalls, func(p *problem) bool { return p.stall.cause == e.cause })
	if isKnown && e.cause != "" {
		return true
	}
	seemsHopeless := isKnown || e.isFutile
	return seemsHopeless && c.hasWaited(repeatImpatience)
}

// hasWaited reports whether the cluster has made no progress for the usual wait divided by impatience.
func (c *livenessCheck) hasWaited(impatience int) bool {
	s, divisor := c.search, int64(impatience)
	idle, patience, rounds := c.now-c.progressAt, max(stuckMs*s.slowness(), 4*s.opts.CommitLimit.Milliseconds())/divisor, stuckRounds
	if len(c.milestones) == 0 { // The messages may have no views, so allow for a leader that repairs one entry per heartbeat.
		rounds += 3 * c.earlierCommands
	}
	silence := patience
	if s.canTick && s.opts.Course != MIT {
		silence = max(patience, silenceMs/divisor)
	}
	if int64(len(c.steps)-c.progressStep) >= stuckSteps/divisor {
		patience /= 2
	}
	if idle < patience {
		return false
	}
	return c.busyRounds >= rounds || c.now-c.sentAt >= silence
}

func (c *livenessCheck) isFlooded() bool {
	return len(c.steps)-c.progressStep >= maxLivenessSteps/max(1, c.impatience)
}

// isLivelocked reports whether loops of messages have taken more steps than the repair of a whole log needs.
func (c *livenessCheck) isLivelocked() bool { return c.loopedSteps > maxDeliveries+4*c.earlierCommands }

// playRound advances the clocks of the nodes in the given order, and lets a client propose a command.
func (c *livenessCheck) playRound(ids []raft.NodeID) {
	ms := roundMs * c.search.slowness()
	if c.move.Amount == fineOrder {
		ms = min(max(c.now/50, 2*nodeproto.ProbeMs), ms*2/5)
	}
	if c.search.canTick { // The jitter keeps timers from always expiring at the same point of a round.
		ms = min(max(ms, (c.now-c.sentAt)/16), silenceMs)
		ms -= c.rng.Int64N(ms/4 + 1)
	}
	c.now += ms
	c.rounds++
	before, used := c.lastID, map[pattern]bool{}
	for i, id := range ids {
		if c.search.canTick {
			c.tick(ms, id)
		} else if c.isLeader(id) {
			c.fireTimer(id)
		} else if c.currentLeader(c.connected) == raft.None && c.rounds%len(ids) == i { // The nodes take turns to start an election.
			c.fireTimer(id)
		}
		c.deliverAll(used)
	}
	if c.lastID > before {
		c.sentAt = c.now
		c.busyRounds++
	}
	c.performOnAll(doDrop, func(m message) bool { return !c.connected.Has(m.ref.From) || !c.connected.Has(m.to) })
	leader, isDue := c.currentLeader(c.connected), c.now-c.proposedAt >= retryMs*c.search.slowness()
	if leader != raft.None {
		c.electedAt = cmp.Or(c.electedAt, c.now)
	} else if i := slices.IndexFunc(ids, c.isLeader); i >= 0 && isDue {
		leader = ids[i] // It may lead a majority, although another node has a later term.
	}
	if leader == raft.None {
		return
	}
	hasProposedInTerm := c.proposedAt > 0 && c.term(leader) == c.proposedTerm
	if hasProposedInTerm && !isDue {
		return
	}
	if c.term(leader) != c.proposedTerm {
		c.termIndex = 0
	}
	c.proposedAt, c.proposedTerm = c.now, c.term(leader)
	accepted := c.oracle.ProposalCount()
	c.perform(Move{Do: doPropose, Node: leader}) // The leader may reject the command, for example during a transfer.
	if c.oracle.ProposalCount() > accepted && c.replies[leader].Accepted != nil {
		c.firstIndex, c.termIndex = cmp.Or(c.firstIndex, c.oracle.LastAccepted), cmp.Or(c.termIndex, c.oracle.LastAccepted)
	}
	c.deliverAll(used)
}

// deliverAll delivers the messages between connected nodes in a random order, including those that the nodes send as
// a result. In a livelock, timers must get their chance to end the loop, so a message of the loop waits for the next
// round if one like it has been delivered in this round. used holds the patterns of those messages.
func (c *livenessCheck) deliverAll(used map[pattern]bool) {
	for c.isActive() && !c.isFlooded() {
		if len(c.steps) > 0 {
			c.noteProgress(&c.steps[len(c.steps)-1])
		}
		var ready []int
		for i, m := range c.inFlight {
			isThrottled := c.depths[m.ref.Origin] >= loopDepth && c.isLivelocked() && used[c.patternOf(m, c.term(m.to))]
			if c.connected.Has(m.ref.From) && c.connected.Has(m.to) && !isThrottled {
				ready = append(ready, i)
			}
		}
		if len(ready) == 0 {
			return
		}
		i := ready[c.rng.IntN(len(ready))]
		if link := c.inFlight[i].link(); c.move.Amount != unorderedOrder {
			i = ready[slices.IndexFunc(ready, func(j int) bool { return c.inFlight[j].link() == link })]
		}
		if m := c.inFlight[i]; c.depths[m.ref.Origin] >= loopDepth {
			p := c.patternOf(m, c.term(m.to))
			for _, j := range ready { // The newest copy goes first, because a node may ignore a message that is late.
				if c.isLivelocked() && c.patternOf(c.inFlight[j], c.term(m.to)) == p {
					i = j
				}
			}
			used[p] = true
			c.loopedSteps++
		}
		m := c.inFlight[i]
		c.performOnMessage(doDeliver, i)
		c.depths[len(c.steps)] = c.depths[m.ref.Origin] + 1
	}
}

func (m message) link() [2]raft.NodeID { return [2]raft.NodeID{m.ref.From, m.to} }

// noteProgress restarts the wait for a stall if s reached a new milestone. It may use the view of a message, because
// that can only delay a verdict.
func (c *livenessCheck) noteProgress(s *step) {
	bound := uint64(2*c.earlierCommands + 10) // The bound allows for no-ops, and holds even if the leader reports wrong indexes.
	reach := func(m milestone) {
		if !c.milestones[m] && m.index < min(cmp.Or(c.firstIndex, bound), bound) {
			c.milestones[m] = true
			c.progressAt, c.progressStep, c.busyRounds, c.loopedSteps = c.now, s.ID, 0, 0
			clear(c.depths)
		}
	}
	if prev := s.received().PrevLogIndex; prev != nil && s.ID >= c.move.ID {
		reach(milestone{s.node, *prev, false})
	}
	if s.after != nil && len(s.after.Applied) > 0 {
		reach(milestone{s.node, c.oracle.Nodes[s.node].Applied, true})
	}
}

// recurs reports whether the liveness problem p, which ends the schedule, also occurs in all the other orders of clocks and
// deliveries. It also varies the nodes' seed. It keeps the original seed if that seed selects delays, or if a new seed would
// change the steps before the liveness check.
func (s *search) recurs(schedule Schedule, p *problem) bool {
	moves, last := schedule.Moves[:len(schedule.Moves)-1], schedule.Moves[len(schedule.Moves)-1]
	prepare := func(seed uint64) *run { return s.rerun(Schedule{schedule.Nodes, seed, moves}, false) }
	base := prepare(schedule.Seed)
	if base == nil {
		return false
	}
	for last.Amount = fineOrder; last.Amount <= lastOrder; last.Amount++ {
		r := base.clone()
		if last.Amount != fineOrder && schedule.Seed&external.DelaysSeedBit == 0 {
			if other := prepare(schedule.Seed ^ uint64(last.Amount)); other != nil && other.isActive() && isSameSituation(base, other) {
				r = other
			}
		}
		r.endsEarly = true
		r.heal(last)
		s.recordFailure(r.err)
		if !r.oracle.ended && !slices.ContainsFunc(r.oracle.problems, func(q problem) bool { return q.isLiveness() && rank(q.severity) >= rank(p.severity) }) {
			return false
		}
	}
	return true
}

// isSameSituation reports whether the nodes of two runs have sent similar messages and reached the same states in every step.
func isSameSituation(a, b *run) bool {
	return slices.EqualFunc(a.steps, b.steps, func(s, t step) bool {
		x, y := valueOf(s.after), valueOf(t.after)
		hasSameState := termOf(&x) == termOf(&y) && isLeader(&x) == isLeader(&y)
		hasSimilarOutput := len(x.Applied) == len(y.Applied) && len(x.Messages) == len(y.Messages)
		return s.Move == t.Move && hasSameState && hasSimilarOutput
	})
}

// checkSpeed compares the times of the first election and of the commit with the limits, if there are any.
func (c *livenessCheck) checkSpeed() {
	s := c.search
	if !s.isCalibrated && c.move.ID == 1 {
		s.firstElectionMs = cmp.Or(s.firstElectionMs, c.electedAt)
	}
	electionLimit, commitLimit, source := s.opts.CommitLimit.Milliseconds(), s.opts.CommitLimit.Milliseconds(), "the limit is"
	if commitLimit == 0 && s.opts.Course == MIT {
		electionLimit, commitLimit, source = courseElectionLimitMs, courseCommitLimitMs, "the course's tests allow"
	}
	switch p := (problem{kind: SlowProgress, severity: Warning, step: len(c.steps), livenessMove: c.move}); {
	case !s.canTick || commitLimit == 0 || c.isReconfigured: // A removed node can delay an election (§6).
	case c.electedAt > electionLimit:
		c.oracle.add(p, "Electing a leader took %g s, and %s %g s.", float64(c.electedAt)/1000, source, float64(electionLimit)/1000)
	case c.now > commitLimit:
		p.stall = c.explainSlowRepair()
		c.oracle.add(p, "Applying a command on every node took %g s, and %s %g s.", float64(c.now)/1000, source, float64(commitLimit)/1000)
	}
}

// currentLeader returns the leader among the nodes if none of its members has a later term, or None.
func (r *run) currentLeader(nodes raft.NodeSet) (leader raft.NodeID) {
	var term uint64
	nodes = r.members(nodes)
	for id := nodes.Next(raft.None); id != raft.None; id = nodes.Next(id) {
		if r.term(id) > term {
			leader, term = raft.None, r.term(id)
		}
		if r.term(id) == term && r.isLeader(id) {
			leader = id
		}
	}
	return leader
}

// laggingNodes returns the members that have not applied any command that was proposed in or after
// the step with the number since.
func (r *run) laggingNodes(nodes raft.NodeSet, since int) raft.NodeSet {
	nodes = r.members(nodes)
	for index, entry := range r.oracle.AppliedEntries() {
		if r.oracle.Proposal(entry.Command).Step < since {
			continue
		}
		for _, id := range nodes.IDs() {
			if r.oracle.Nodes[id].Applied >= index {
				nodes = nodes.Without(id)
			}
		}
	}
	return nodes
}
