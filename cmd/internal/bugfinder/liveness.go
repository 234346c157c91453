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

	msPerSecond = 1_000

	retryMs = 2_000 // retryMs is the time after which a client proposes another command.

	// A cluster is stuck after stuckMs without progress, or after half of that time if it has also taken
	// stuckSteps steps. In addition, its timers must have sent messages in stuckRounds rounds since the last
	// progress, or the nodes must have been silent for the whole wait. Outside the MIT lab, nodes with clocks may
	// stay silent for silenceMs.
	stuckMs     = 20_000
	stuckSteps  = 3_000
	stuckRounds = 20
	silenceMs   = 600_000
	// repeatImpatience divides the wait for a cluster that repeats one failing exchange. The replay of
	// a finding waits in full.
	repeatImpatience = 4
	// retryImpatience divides the wait in the second attempt of a liveness check.
	retryImpatience = 4
	// recognitionRounds is the number of rounds between two attempts to recognize a stall before the full wait.
	recognitionRounds = 8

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
	// isCutShort is true if the check has recognized a stall before its full wait.
	isCutShort   bool
	proposedTerm uint64
	// These are the indexes of the first command of the check and of proposedTerm.
	firstIndex, termIndex uint64

	// The following fields describe the last progress, and what has happened since then.
	progressAt                            int64
	progressStep, busyRounds, loopedSteps int
	milestones                            map[milestone]bool
	// depths holds the length of the chain of messages that led to each step.
	depths          map[int]int
	earlierCommands int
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
	// After calibration, a check may give up as soon as it recognizes a stall.
	r.endsEarly = r.search.isCalibrated
	r.knownStalls = r.search.stalls

	retry := r.clone() // A second attempt must start from the state before the first.
	if recovered := r.heal(move); recovered {
		return true
	}

	p := r.findStall()
	if p == nil {
		return false
	}
	isKnownKind := slices.ContainsFunc(r.knownStalls, func(known *problem) bool { return known.kind == p.kind })
	if isKnownKind {
		return false // A second attempt would rarely be worth its cost, and [search.recurs] guards every finding.
	}

	// Nodes with short timeouts may recover in shorter rounds. If they do, that run replaces r.
	retry.impatience = retryImpatience
	move.Amount = fineOrder
	if recovered := retry.heal(move); !recovered {
		return false
	}
	retry.impatience = r.impatience
	*r = *retry
	return true
}

// findStall returns the problem of a liveness check in which the cluster did not recover, or nil.
func (r *run) findStall() *problem {
	if n := len(r.oracle.problems); n > 0 && r.oracle.problems[n-1].isStall() {
		return &r.oracle.problems[n-1]
	}
	return nil
}

// canDoWithout reports whether the other nodes are a majority that must make progress while the
// absent ones are unreachable.
func (r *run) canDoWithout(absent raft.NodeSet) bool {
	if absent&^r.all != 0 || r.all.Len() <= 2*absent.Len() {
		return false
	}
	return !r.isReconfigured || r.mustProgress(r.all&^absent)
}

// heal performs the liveness check of [run.checkLiveness] in the one order that move selects.
// It reports whether the cluster recovered.
func (r *run) heal(move Move) bool {
	if !r.isActive() {
		return false
	}
	if absent := move.unreachable(); absent != 0 && !r.canDoWithout(absent) {
		return false
	}

	clear(r.snapshotIntervals[:]) // A schedule records the whole check as one move, which takes no snapshots.
	c := newLivenessCheck(r, move)

	r.performOnAll(doDrop, func(message) bool { return true })
	ids := c.connected.IDs()
	for _, id := range ids {
		r.perform(Move{Do: doRestart, Node: id}) // This does nothing to a node that is running.
	}

	c.rng.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return c.playRounds(ids)
}

// newLivenessCheck returns the check for move, which begins with the next step of r.
func newLivenessCheck(r *run, move Move) *livenessCheck {
	move.ID = len(r.steps) + 1
	move.Do = doHeal
	return &livenessCheck{
		run:             r,
		move:            move,
		connected:       r.all &^ move.unreachable(),
		rng:             rand.New(rand.NewPCG(r.cluster.Config().Seed, uint64(move.Amount))),
		milestones:      map[milestone]bool{},
		depths:          map[int]int{},
		earlierCommands: r.commands,
	}
}

// playRounds runs the nodes in the given order until the cluster recovers or stalls, and reports whether it recovered.
// It records a problem for a stall or a slow recovery.
func (c *livenessCheck) playRounds(ids []raft.NodeID) bool {
	c.progressStep = len(c.steps)
	for c.isActive() && !c.isStuck() && !c.isFlooded() {
		c.playRound(ids)
		if c.hasRecovered() {
			c.checkSpeed()
			return c.isActive()
		}
		if c.endsEarly && c.rounds%recognitionRounds == 0 {
			c.isCutShort = c.recognizesStall()
		}
	}

	c.tick(nodeproto.ProbeMs, ids...) // The replies say where the goroutines wait.
	if c.isActive() && c.mustProgress(c.connected) {
		c.reportStall()
	}
	return false
}

// hasRecovered reports whether a leader was elected and, if the nodes replicate, each of them
// has applied a new command.
func (c *livenessCheck) hasRecovered() bool {
	if c.electedAt == 0 {
		return false
	}
	return !c.search.result.Features.Replication || c.laggingNodes(c.connected, c.move.ID) == 0
}

// slowness returns the factor by which the nodes' timeouts stretch the durations of the check.
func (s *search) slowness() int64 { return max(1, s.firstElectionMs/2000) }

func (c *livenessCheck) isStuck() bool { return c.isCutShort || c.hasWaited(max(1, c.impatience)) }

// recognizesStall reports whether the cluster repeats an exchange that cannot succeed, or is in a stall that the search
// has already seen. It may use the views of messages, because a finding must also survive the full wait.
func (c *livenessCheck) recognizesStall() bool {
	if !c.hasWaited(shrinkImpatience) {
		return false
	}

	if len(c.knownStalls) > 0 {
		c.tick(nodeproto.ProbeMs, c.connected.IDs()...) // The replies say where the goroutines wait.
	}
	current := c.explainStall()
	isKnown := slices.ContainsFunc(c.knownStalls, func(p *problem) bool { return p.stall.cause == current.cause })
	if isKnown && current.cause != "" {
		return true
	}

	// Weaker evidence needs a longer wait.
	seemsHopeless := isKnown || current.isFutile
	return seemsHopeless && c.hasWaited(repeatImpatience)
}

// hasWaited reports whether the cluster has made no progress for the usual wait divided by impatience.
func (c *livenessCheck) hasWaited(impatience int) bool {
	const roundsPerCommand = 3

	s := c.search
	divisor := int64(impatience)
	waitMs := s.usualWaitMs() / divisor

	// A cluster that has taken many steps in vain gets half of the time.
	minIdleMs := waitMs
	if int64(len(c.steps)-c.progressStep) >= stuckSteps/divisor {
		minIdleMs /= 2
	}
	if c.now-c.progressAt < minIdleMs {
		return false
	}

	// The nodes must also have either tried often enough, or stopped trying.
	minBusyRounds := stuckRounds
	if len(c.milestones) == 0 {
		// The messages may have no views, so allow for a leader that repairs one entry per heartbeat.
		minBusyRounds += roundsPerCommand * c.earlierCommands
	}
	minSilentMs := waitMs
	if mayHaveLongTimeouts := s.canTick && s.opts.Course != MIT; mayHaveLongTimeouts {
		minSilentMs = max(waitMs, silenceMs/divisor)
	}
	return c.busyRounds >= minBusyRounds || c.now-c.sentAt >= minSilentMs
}

// usualWaitMs returns the time without progress after which a full liveness check considers a cluster stuck.
func (s *search) usualWaitMs() int64 {
	const commitLimitsPerWait = 4
	return max(stuckMs*s.slowness(), commitLimitsPerWait*s.opts.CommitLimit.Milliseconds())
}

func (c *livenessCheck) isFlooded() bool {
	return len(c.steps)-c.progressStep >= maxLivenessSteps/max(1, c.impatience)
}

// isLivelocked reports whether loops of messages have taken more steps than the repair of a whole log needs.
func (c *livenessCheck) isLivelocked() bool { return c.loopedSteps > maxDeliveries+4*c.earlierCommands }

// playRound advances the clocks of the nodes in the given order, and lets a client propose a command.
func (c *livenessCheck) playRound(ids []raft.NodeID) {
	ms := c.pickRoundMs()
	c.now += ms
	c.rounds++

	lastOldID := c.lastID
	used := map[pattern]bool{} // used lets deliverAll throttle a loop of messages during this round.
	for i, id := range ids {
		hasTurn := c.rounds%len(ids) == i
		c.advanceClock(id, ms, hasTurn)
		c.deliverAll(used)
	}

	if hasSentMessages := c.lastID > lastOldID; hasSentMessages {
		c.sentAt = c.now
		c.busyRounds++
	}
	c.performOnAll(doDrop, func(m message) bool { return !c.canDeliver(m) })

	if c.electedAt == 0 && c.currentLeader(c.connected) != raft.None {
		c.electedAt = c.now
	}
	if leader := c.nextProposalTarget(ids); leader != raft.None {
		c.proposeTo(leader)
		c.deliverAll(used)
	}
}

// advanceClock lets ms milliseconds pass for a node. If the nodes have no clocks, it fires a leader's heartbeat timer
// instead. Such nodes take turns to start an election while there is no leader, and hasTurn says whether this one may.
func (c *livenessCheck) advanceClock(id raft.NodeID, ms int64, hasTurn bool) {
	switch {
	case c.search.canTick:
		c.tick(ms, id)
	case c.isLeader(id), hasTurn && c.currentLeader(c.connected) == raft.None:
		c.fireTimer(id)
	}
}

// canDeliver reports whether both the sender and the receiver of m are connected.
func (c *livenessCheck) canDeliver(m message) bool {
	return c.connected.Has(m.ref.From) && c.connected.Has(m.to)
}

// pickRoundMs returns the duration of the next round, which is partly random if the nodes have clocks.
func (c *livenessCheck) pickRoundMs() int64 {
	ms := roundMs * c.search.slowness()
	if c.move.Amount == fineOrder {
		// Fine rounds grow with the time so far. They stay longer than a probe, and well below a usual round.
		const percentOfElapsed = 2
		const maxPercentOfUsual = 40
		const shortestMs = 2 * nodeproto.ProbeMs
		longestMs := ms * maxPercentOfUsual / 100
		ms = min(max(c.now*percentOfElapsed/100, shortestMs), longestMs)
	}
	if !c.search.canTick {
		return ms
	}

	// The rounds grow while the nodes are silent, so that even a long timeout takes few of them.
	const silenceDivisor = 16
	sinceLastMessageMs := c.now - c.sentAt
	ms = min(max(ms, sinceLastMessageMs/silenceDivisor), silenceMs)

	// The jitter keeps timers from always expiring at the same point of a round.
	maxJitterMs := ms / 4
	return ms - c.rng.Int64N(maxJitterMs+1)
}

// nextProposalTarget returns the node among ids to which the client proposes a command now, or None. The client
// proposes once to each new leader, and again whenever a retry is due.
func (c *livenessCheck) nextProposalTarget(ids []raft.NodeID) raft.NodeID {
	isRetryDue := c.now-c.proposedAt >= retryMs*c.search.slowness()

	if leader := c.currentLeader(c.connected); leader != raft.None {
		hasProposedInTerm := c.proposedAt > 0 && c.term(leader) == c.proposedTerm
		if hasProposedInTerm && !isRetryDue {
			return raft.None
		}
		return leader
	}

	// A node may lead a majority, although another node has a later term.
	if i := slices.IndexFunc(ids, c.isLeader); i >= 0 && isRetryDue {
		return ids[i]
	}
	return raft.None
}

// proposeTo gives leader a command, and records its index if it is the first of the check or of the leader's term.
func (c *livenessCheck) proposeTo(leader raft.NodeID) {
	if c.term(leader) != c.proposedTerm {
		c.proposedTerm = c.term(leader)
		c.termIndex = 0
	}
	c.proposedAt = c.now

	// The leader may reject the command, for example during a transfer.
	countBefore := c.oracle.ProposalCount()
	c.perform(Move{Do: doPropose, Node: leader})
	isAccepted := c.oracle.ProposalCount() > countBefore && c.replies[leader].Accepted != nil
	if isAccepted {
		c.firstIndex = cmp.Or(c.firstIndex, c.oracle.LastAccepted)
		c.termIndex = cmp.Or(c.termIndex, c.oracle.LastAccepted)
	}
}

// deliverAll delivers the messages between connected nodes in a random order, including those that the nodes send as
// a result.
//
// In a livelock, timers must get their chance to end the loop. Each kind of message in the loop is therefore delivered
// only once per round. used holds the patterns of those that this round has delivered, and deliverAll adds to it.
func (c *livenessCheck) deliverAll(used map[pattern]bool) {
	for c.isActive() && !c.isFlooded() {
		if len(c.steps) > 0 {
			c.noteProgress(c.lastStep())
		}
		ready := c.readyMessages(used)
		if len(ready) == 0 {
			return
		}

		i := c.pickMessage(ready)
		if picked := c.inFlight[i]; c.isInLoop(picked) {
			if c.isLivelocked() {
				i = c.newestCopy(i, ready) // A node may ignore a message that is late.
			}
			used[c.patternOf(picked, c.term(picked.to))] = true
			c.loopedSteps++
		}

		// The delivery extends the chain of messages that led to the sending step.
		origin := c.inFlight[i].ref.Origin
		c.performOnMessage(doDeliver, i)
		c.depths[len(c.steps)] = c.depths[origin] + 1
	}
}

// isInLoop reports whether m follows a long chain of messages that has made no progress.
func (c *livenessCheck) isInLoop(m message) bool { return c.depths[m.ref.Origin] >= loopDepth }

// readyMessages returns the positions in c.inFlight of the messages that can be delivered now. In a livelock, it omits
// the messages of the loop whose patterns are in used.
func (c *livenessCheck) readyMessages(used map[pattern]bool) (ready []int) {
	for i, m := range c.inFlight {
		isThrottled := c.isInLoop(m) && c.isLivelocked() && used[c.patternOf(m, c.term(m.to))]
		if c.canDeliver(m) && !isThrottled {
			ready = append(ready, i)
		}
	}
	return ready
}

// pickMessage returns a random element of ready, which holds positions in c.inFlight. Unless the check reorders
// messages, the result is the oldest ready message on its link.
func (c *livenessCheck) pickMessage(ready []int) int {
	picked := ready[c.rng.IntN(len(ready))]
	if c.move.Amount == unorderedOrder {
		return picked
	}

	link := c.inFlight[picked].link()
	oldest := slices.IndexFunc(ready, func(i int) bool { return c.inFlight[i].link() == link })
	return ready[oldest]
}

// newestCopy returns the last of the ready messages that has the same pattern as original. The arguments and the result
// are positions in c.inFlight.
func (c *livenessCheck) newestCopy(original int, ready []int) int {
	receiverTerm := c.term(c.inFlight[original].to)
	want := c.patternOf(c.inFlight[original], receiverTerm)
	for _, i := range slices.Backward(ready) {
		if c.patternOf(c.inFlight[i], receiverTerm) == want {
			return i
		}
	}
	return original
}

func (m message) link() [2]raft.NodeID { return [2]raft.NodeID{m.ref.From, m.to} }

// noteProgress restarts the wait for a stall if s reached a new milestone. It may use the view of a message, because
// that can only delay a verdict.
func (c *livenessCheck) noteProgress(s *step) {
	if prev := s.received().PrevLogIndex; prev != nil && s.ID >= c.move.ID {
		c.reachMilestone(s, milestone{node: s.node, index: *prev})
	}
	if s.after != nil && len(s.after.Applied) > 0 {
		c.reachMilestone(s, milestone{node: s.node, index: c.oracle.Nodes[s.node].Applied, isApplied: true})
	}
}

// reachMilestone records the step s as the last progress if m is new, and its index precedes the check's first command.
func (c *livenessCheck) reachMilestone(s *step, m milestone) {
	// This bound allows for no-ops, and holds even if the leader reports wrong indexes.
	const entriesPerCommand = 2
	const spareEntries = 10
	bound := uint64(entriesPerCommand*c.earlierCommands + spareEntries)
	if c.firstIndex > 0 {
		bound = min(bound, c.firstIndex)
	}
	if c.milestones[m] || m.index >= bound {
		return
	}

	c.milestones[m] = true
	c.progressAt = c.now
	c.progressStep = s.ID

	// The evidence of a stall counts only from the last progress.
	c.busyRounds = 0
	c.loopedSteps = 0
	clear(c.depths)
}

// recurs reports whether the liveness problem p, which ends the schedule, also occurs in all the other orders of clocks
// and deliveries. It also varies the nodes' seed. It keeps the original seed if that seed selects delays, or if a new
// seed would change the steps before the liveness check.
func (s *search) recurs(schedule Schedule, p *problem) bool {
	last := len(schedule.Moves) - 1
	playUntilCheck := func(seed uint64) *run {
		return s.rerun(Schedule{Nodes: schedule.Nodes, Seed: seed, Moves: schedule.Moves[:last]}, exactMessages)
	}
	base := playUntilCheck(schedule.Seed)
	if base == nil {
		return false
	}

	hasDelays := schedule.Seed&external.DelaysSeedBit != 0
	isAsSevere := func(q problem) bool { return q.isLiveness() && rank(q.severity) >= rank(p.severity) }
	for order := int64(fineOrder); order <= lastOrder; order++ {
		// Vary the seed too, provided that it leads to the same situation.
		r := base.clone()
		if order != fineOrder && !hasDelays {
			reseeded := playUntilCheck(schedule.Seed ^ uint64(order))
			if reseeded != nil && reseeded.isActive() && isSameSituation(base, reseeded) {
				r = reseeded
			}
		}

		// The last move is the liveness check, whose Amount selects the order.
		check := schedule.Moves[last]
		check.Amount = order
		r.endsEarly = true
		r.heal(check)
		s.recordFailure(r.err)

		hasFailed := r.oracle.ended || slices.ContainsFunc(r.oracle.problems, isAsSevere)
		if !hasFailed {
			return false
		}
	}
	return true
}

// isSameSituation reports whether the nodes of two runs have sent similar messages and reached the
// same states in every step.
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
	isFirstElection := !s.isCalibrated && c.move.ID == 1
	if isFirstElection { // Its duration scales the waits of later checks.
		s.firstElectionMs = cmp.Or(s.firstElectionMs, c.electedAt)
	}

	electionLimitMs, commitLimitMs, source := s.timeLimits()
	if !s.canTick || commitLimitMs == 0 {
		return
	}
	if c.isReconfigured {
		return // A removed node can delay an election (§6).
	}

	seconds := func(ms int64) float64 { return float64(ms) / msPerSecond }
	p := problem{kind: SlowProgress, severity: Warning, step: len(c.steps), livenessMove: c.move}
	switch {
	case c.electedAt > electionLimitMs:
		c.oracle.add(p, "Electing a leader took %g s, and %s %g s.",
			seconds(c.electedAt), source, seconds(electionLimitMs))
	case c.now > commitLimitMs:
		p.stall = c.explainSlowRepair()
		c.oracle.add(p, "Applying a command on every node took %g s, and %s %g s.",
			seconds(c.now), source, seconds(commitLimitMs))
	}
}

// timeLimits returns the limits for an election and a commit, or 0 for none. source introduces a limit in a warning.
func (s *search) timeLimits() (electionMs, commitMs int64, source string) {
	limitMs := s.opts.CommitLimit.Milliseconds()
	if limitMs == 0 && s.opts.Course == MIT {
		return courseElectionLimitMs, courseCommitLimitMs, "the course's tests allow"
	}
	return limitMs, limitMs, "the limit is"
}

// currentLeader returns the leader among the nodes if none of its members has a later term, or None.
func (r *run) currentLeader(nodes raft.NodeSet) (leader raft.NodeID) {
	var term uint64
	nodes = r.members(nodes)
	for id := nodes.Next(raft.None); id != raft.None; id = nodes.Next(id) {
		if r.term(id) > term {
			term = r.term(id)
			leader = raft.None // Any leader so far is from an earlier term.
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
