package bugfinder

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// This file explains failed liveness checks. Like a diagnosis, an explanation may rely on the views of messages.

const (
	maxCycleSteps = 6      // maxCycleSteps limits the steps that a finding shows of an exchange that repeats.
	minRepeats    = 3      // minRepeats is the number of times that a message must occur to be part of that exchange.
	longWaitMs    = 60_000 // longWaitMs is a sleep or a timeout that is too long to be intended.
	maxFinalLines = 5      // maxFinalLines limits [FinalState.Debug].
)

// stall explains a failed liveness check.
type stall struct {
	diagnosis
	// repeating holds the number of one step for each delivery that keeps recurring.
	repeating []int
	cycle     []int  // cycle holds the numbers of the steps that show the exchange that repeats.
	summary   string // summary says how the check went on after those steps.
	lagging   raft.NodeSet
	isFutile  bool // isFutile is true if a step of the cycle should have made progress.
	// hasLostEntry is true if a follower keeps rejecting an entry that it has applied or acknowledged, which an
	// earlier step may have removed.
	hasLostEntry bool
	// election is the number of the step in which the final leader won, if that was early in
	// the check, and otherwise 0.
	election int
	// rejection is the number of a step in which a leader rejected a command during an unfinished transfer, or 0.
	rejection int
}

// explainStall returns an explanation of why the cluster has made no progress so far.
func (c *livenessCheck) explainStall() *stall {
	// The explanation numbers entries from 1, so the normalized steps stand in for the real ones meanwhile.
	original := c.steps
	defer func() { c.steps = original }()
	h := newHistory(original, c.all)
	c.steps = h.steps

	e := &stall{lagging: c.laggingNodes(c.connected, c.move.ID), election: c.earlyElection()}
	c.findCycle(e)
	cycleMistake := c.blameCycle(h, e)
	e.isFutile = cycleMistake.cause != ""

	// The first diagnosis in this order wins.
	e.diagnosis = cmp.Or(c.blameWait(), cycleMistake, c.blameTransfer(e), c.blameCommit(e))
	if e.cause == "" && !c.isReconfigured {
		e.diagnosis = h.blameElections(c.progressStep)
	}
	return e
}

// earlyElection returns the number of the step in which the current leader won, if that was in the first half of the
// check, and otherwise 0.
func (c *livenessCheck) earlyElection() int {
	leader := c.currentLeader(c.connected)
	if leader == raft.None {
		return 0
	}

	won := c.oracle.Leader(c.term(leader)).Step
	middle := (c.move.ID + len(c.steps)) / 2
	if won < c.move.ID || won >= middle {
		return 0
	}
	return won
}

// middleOfStall returns the number of the step halfway between the last progress and now.
func (c *livenessCheck) middleOfStall() int { return (c.progressStep + len(c.steps)) / 2 }

// unobservedNodes returns the connected nodes that have not reported a role in the second half of the stall.
func (c *livenessCheck) unobservedNodes() raft.NodeSet {
	unobserved := c.connected
	for _, s := range c.steps[c.middleOfStall():] {
		if s.after != nil && s.after.State.Role != "" {
			unobserved = unobserved.Without(s.node)
		}
	}
	return unobserved
}

// showsLeader reports whether a node is a leader after any of the steps.
func showsLeader(steps []step) bool {
	return slices.ContainsFunc(steps, func(s step) bool { return s.after != nil && isLeader(s.after) })
}

// reportStall records the problem of a cluster that is stuck or flooded.
func (c *livenessCheck) reportStall() {
	e := c.explainStall()
	p := problem{kind: NoCommit, severity: Violation, step: len(c.steps), livenessMove: c.move, stall: e}

	wait := fmt.Sprintf("in %d rounds of timeouts", c.rounds)
	if c.search.canTick {
		wait = fmt.Sprintf("within %d s", c.now/msPerSecond)
	}
	unobserved := c.unobservedNodes()
	hasProposed := c.proposedAt > 0
	stepsOfCheck := c.steps[c.move.ID-1:]

	// The first two cases do not prove a stall, so they are only warnings.
	switch {
	case !c.isStuck(): // A flood ended the check before its full wait.
		p.severity = Warning
		c.oracle.add(p, "The nodes exchanged thousands of messages, but did not all apply a new command.")
	case unobserved != 0 && !hasProposed:
		p.severity = Warning
		c.oracle.add(p, "%s stopped reporting a role, so Raftplay could not observe whether a leader was elected.",
			unobserved)
	case e.lagging != c.members(c.connected): // Some nodes have applied a new command.
		c.oracle.add(p, "%s did not catch up %s, although the network was reliable.", e.lagging, wait)
	case hasProposed && c.search.result.Features.Replication:
		c.oracle.add(p, "No node applied a new command %s, although a majority was connected.", wait)
	case showsLeader(stepsOfCheck):
		p.kind = NoLeader
		c.oracle.add(p, "The nodes did not agree on a leader %s, although a majority was connected.", wait)
	default:
		p.kind = NoLeader
		c.oracle.add(p, "No leader was elected %s, although a majority was connected.", wait)
	}
}

// trigger returns the delivery in which a node sent the message of s, or nil if it sent that message on its own.
func (r *run) trigger(s *step) *step {
	if origin := &r.steps[s.Message.Origin-1]; origin.Do == doDeliver {
		return origin
	}
	return nil
}

// pattern holds what the deliveries that count as repeats of each other have in common.
type pattern struct {
	link         [2]raft.NodeID
	name         string
	ok, sameTerm bool
	index        uint64
}

// patternOf returns the pattern of delivering m to a node that is in receiverTerm.
func (c *livenessCheck) patternOf(m message, receiverTerm uint64) pattern {
	// A reply takes the index of its request.
	request := m
	if origin := &c.steps[m.ref.Origin-1]; origin.Do == doDeliver && valueOf(m.Message).Reply {
		request = origin.message
	}
	index := valueOf(view(request.Message).PrevLogIndex)
	if c.firstIndex > 0 { // Requests for different new commands count as the same.
		index = min(index, c.firstIndex-1)
	}

	v := view(m.Message)
	return pattern{
		link:     m.link(),
		name:     valueOf(m.Message).Name + v.Type,
		ok:       valueOf(v.OK),
		sameTerm: m.claimedTerm() == receiverTerm,
		index:    index,
	}
}

// traffic describes the deliveries since the last progress of a liveness check.
type traffic struct {
	deliveries []*step
	counts     map[pattern]int
	// loops holds the patterns that cause their own repeats while no time passes on any node.
	loops map[pattern]bool
}

// patternDeliveredIn returns the pattern of the message that s delivers.
func (c *livenessCheck) patternDeliveredIn(s *step) pattern {
	return c.patternOf(s.message, termOf(s.before))
}

// recentTraffic returns the deliveries since the last progress. If only some nodes lag, it follows the
// messages of the first of them.
func (c *livenessCheck) recentTraffic(lagging raft.NodeSet) traffic {
	recent := traffic{counts: map[pattern]int{}, loops: map[pattern]bool{}}
	focus := lagging.Next(raft.None)
	lastWait := c.progressStep // lastWait is the number of the last step that was not an instant delivery.

	for i := c.progressStep; i < len(c.steps); i++ {
		s := &c.steps[i]
		isDelivery := s.Do == doDeliver && s.after != nil
		if !isDelivery || s.after.ElapsedMs > 0 {
			lastWait = s.ID
		}
		isFollowed := lagging == c.connected || s.Node == focus || s.Message.From == focus
		if !isDelivery || !isFollowed {
			continue
		}

		p := c.patternDeliveredIn(s)
		recent.deliveries = append(recent.deliveries, s)
		recent.counts[p]++
		if !recent.loops[p] {
			recent.loops[p] = c.isTriggeredBy(s, p, lastWait)
		}
	}
	return recent
}

// isTriggeredBy reports whether the chain of deliveries that led to s has one with the pattern p after the
// step with the number since.
func (c *livenessCheck) isTriggeredBy(s *step, p pattern, since int) bool {
	for cause := c.trigger(s); cause != nil && cause.ID > since; cause = c.trigger(cause) {
		if c.patternDeliveredIn(cause) == p {
			return true
		}
	}
	return false
}

// isOrphanReply reports whether s delivers a reply to a request that none of the steps with the given numbers delivers.
func (s *step) isOrphanReply(steps []int) bool {
	return valueOf(s.message.Message).Reply && !slices.Contains(steps, s.Message.Origin)
}

// findRepeating returns the number of one step for each delivery that keeps recurring. hasRequest is true if one of
// them delivers a request from the receiver's own term.
func (c *livenessCheck) findRepeating(recent traffic) (repeating []int, hasRequest bool) {
	seen := map[pattern]bool{}
	laterHalf := recent.deliveries[len(recent.deliveries)/2:]
	for _, s := range laterHalf {
		p := c.patternDeliveredIn(s)
		if recent.counts[p] < minRepeats || seen[p] || s.isOrphanReply(repeating) {
			continue
		}

		seen[p] = true
		repeating = append(repeating, s.ID)
		if p.sameTerm && !valueOf(s.message.Message).Reply {
			hasRequest = true
		}
	}
	return repeating, hasRequest
}

// findCycle records in e the deliveries that keep recurring, the ones among them that a finding shows, and a summary.
func (c *livenessCheck) findCycle(e *stall) {
	recent := c.recentTraffic(e.lagging)
	repeating, hasRequest := c.findRepeating(recent)
	e.repeating = repeating

	// The elections that a lagging node starts are usually a consequence of an exchange within one term.
	showsOtherTerms := !hasRequest || c.proposedAt == 0
	for _, id := range repeating {
		s := &c.steps[id-1]
		isRelevant := showsOtherTerms || c.patternDeliveredIn(s).sameTerm
		if isRelevant && !s.isOrphanReply(e.cycle) && len(e.cycle) < maxCycleSteps {
			e.cycle = append(e.cycle, id)
		}
	}

	silentMs := c.now - c.sentAt
	switch {
	case len(e.cycle) > 0:
		e.summary = c.summarizeCycle(e.cycle, recent)
	case c.search.canTick && silentMs >= retryMs:
		e.summary = fmt.Sprintf("No node sends a message in the last %d s.", silentMs/msPerSecond)
	default:
		e.summary = "The check ends without further progress."
	}
}

// summarizeCycle says how the deliveries in cycle, which holds step numbers, repeat in the recent traffic.
func (c *livenessCheck) summarizeCycle(cycle []int, recent traffic) string {
	repeats := len(recent.deliveries)
	isLoop := false
	for _, id := range cycle {
		p := c.patternDeliveredIn(&c.steps[id-1])
		repeats = min(repeats, recent.counts[p])
		isLoop = isLoop || recent.loops[p]
	}

	summary := fmt.Sprintf("This exchange repeats at least %d times without progress.", repeats)
	if isLoop && c.isLivelocked() {
		summary += " It also repeats without waiting for a timer (a livelock), so Raftplay delays some of its copies to let timers fire."
	}
	return summary
}

// isAsleep reports whether a goroutine of the node waits for a duration that is too long to be intended.
func isAsleep(reply *nodeproto.Reply) bool {
	return slices.ContainsFunc(reply.Waiting, func(w nodeproto.Wait) bool { return w.DurationMs >= longWaitMs })
}

// lastActivity returns two steps of the node id. blocked is the step in which it stopped reporting its role, or nil if
// it still reports it. sent is the last step in which it sent a request, or nil.
func (c *livenessCheck) lastActivity(id raft.NodeID) (blocked, sent *step) {
	isRequest := func(m nodeproto.Message) bool { return !m.Reply }
	for i := range c.steps {
		s := &c.steps[i]
		if s.node != id || s.Do == doCrash {
			continue
		}

		if s.after.State.Role != "" {
			blocked = nil
		} else if blocked == nil {
			blocked = s
		}
		if slices.ContainsFunc(s.after.Messages, isRequest) {
			sent = s
		}
	}
	return blocked, sent
}

// blameWait looks for a node that is blocked while it holds a lock, or that sleeps when it should send requests.
func (c *livenessCheck) blameWait() diagnosis {
	hasLeader := slices.ContainsFunc(c.connected.IDs(), c.isLeader)
	holdsLockForLong := func(w nodeproto.Wait) bool { return w.HoldsLock && w.WaitedMs >= retryMs }

	for _, id := range c.connected.IDs() {
		blocked, lastRequest := c.lastActivity(id)
		waits := c.replies[id].Waiting
		if blocked != nil && slices.ContainsFunc(waits, holdsLockForLong) {
			return blameCause(blocked, BlocksWithLock,
				"stopped responding in this step, and one of its goroutines is blocked while it holds a lock.")
		}

		// A follower may sleep for as long as there is a leader.
		shouldSendRequests := !hasLeader || c.isLeader(id)
		if !shouldSendRequests || !isAsleep(c.replies[id]) {
			continue
		}
		sleep := fmt.Sprintf("and one of its goroutines waits for %v.", longestWait(waits))
		if lastRequest == nil { // No step of the node is to blame, so the diagnosis points to the start of the check.
			text := fmt.Sprintf("%s never sent a request, %s", id, sleep)
			return diagnosis{step: c.move.ID, cause: LongTimeout, text: text}
		}
		if lastRequest.ID < c.middleOfStall() {
			return blameCause(lastRequest, LongTimeout, "sent no request after this step, %s", sleep)
		}
	}
	return diagnosis{}
}

// longestWait returns the longest duration among waits, which must not be empty, rounded to seconds.
func longestWait(waits []nodeproto.Wait) time.Duration {
	longest := slices.MaxFunc(waits, func(a, b nodeproto.Wait) int { return cmp.Compare(a.DurationMs, b.DurationMs) })
	return (time.Duration(longest.DurationMs) * time.Millisecond).Round(time.Second)
}

// blameTransfer looks for a leadership transfer that the current leader has neither completed nor aborted (diss.
// §3.10). If the leader keeps rejecting commands, it also sets e.rejection.
func (c *livenessCheck) blameTransfer(e *stall) diagnosis {
	leader := c.currentLeader(c.connected)
	if leader == raft.None || !e.lagging.Has(leader) {
		return diagnosis{}
	}
	transfer, rejected, hasAccepted := c.lastTransfer(leader)
	if transfer == nil {
		return diagnosis{}
	}

	if len(rejected) > 1 && !hasAccepted {
		// The finding shows the second rejected command. Even a correct leader may reject the first one, and a later
		// one would be listed after the exchange that repeats.
		e.rejection = rejected[1]
		return blameCause(transfer, AbortsTransfer,
			"never completed or aborted this transfer to %s, and rejected %d commands in a row.",
			transfer.To, len(rejected))
	}

	// etcd and TinyKV keep the target's ID in the variable leadTransferee.
	namesTarget := func(v nodeproto.Variable) bool {
		return strings.HasSuffix(strings.ToLower(v.Name), "transferee") && v.Value == fmt.Sprint(int(transfer.To))
	}
	if slices.ContainsFunc(c.replies[leader].Variables, namesTarget) {
		return blameCause(transfer, AbortsTransfer,
			"never completed or aborted this transfer, and still had %s as its target at the end.", transfer.To)
	}
	return diagnosis{}
}

// lastTransfer returns the last step that asked leader for a transfer in its current term, or nil. rejected holds
// the numbers of the later steps in which it rejected a command of the check, and hasAccepted is true if it has
// since accepted any command.
func (c *livenessCheck) lastTransfer(leader raft.NodeID) (transfer *step, rejected []int, hasAccepted bool) {
	for i := range c.steps {
		s := &c.steps[i]
		if s.node != leader || termOf(s.before) != c.term(leader) {
			continue
		}

		switch s.Do {
		case doTransfer:
			transfer = s
			rejected = nil
			hasAccepted = false
		case doPropose:
			if c.oracle.Proposal(s.request.Command).Step > 0 {
				hasAccepted = true
			} else if s.ID >= c.move.ID {
				rejected = append(rejected, s.ID)
			}
		}
	}
	return transfer, rejected, hasAccepted
}

// blameCommit looks for the step that should have made a node commit or apply the current leader's first new command.
func (c *livenessCheck) blameCommit(e *stall) diagnosis {
	if c.termIndex == 0 {
		return diagnosis{} // The leader has accepted no command.
	}

	var acknowledged raft.NodeSet
	for i := c.move.ID - 1; i < len(c.steps); i++ {
		s := &c.steps[i]
		isDelivery := s.Do == doDeliver && s.after != nil
		lagsInLeadersTerm := e.lagging.Has(s.node) && c.term(s.node) == c.proposedTerm
		if !isDelivery || !lagsInLeadersTerm {
			continue
		}

		// A follower must apply the command once an accepted request both covers and commits it.
		v := s.received()
		isAccepted, _ := s.answer()
		if isAccepted && c.coversNewCommand(s) && valueOf(v.LeaderCommit) >= c.termIndex {
			return blameCause(s, AppliesCommitted, "learned that index %d is committed, but never applied it.",
				c.termIndex)
		}

		// The leader must apply it once a majority, which includes the leader, stores it.
		request := c.trigger(s)
		acknowledgesCommand := request != nil && c.coversNewCommand(request) && valueOf(v.OK)
		if !acknowledgesCommand || !c.isLeader(s.node) {
			continue
		}
		acknowledged = acknowledged.With(s.Message.From)
		if !c.isReconfigured && c.isMajority(acknowledged.IDs()) {
			return blameCause(s, AppliesCommitted,
				"learned that a majority stores index %d from its own term, but never applied it.", c.termIndex)
		}
	}
	return diagnosis{}
}

// coversNewCommand reports whether s delivers a request of the current leader that reaches its first new command.
func (c *livenessCheck) coversNewCommand(s *step) bool {
	v := s.received()
	return s.message.term == c.proposedTerm && v.PrevLogIndex != nil && endOfRequest(v) >= c.termIndex
}

// explainSlowRepair returns an explanation if a follower spent most of a slow check rejecting
// requests, and otherwise nil.
func (c *livenessCheck) explainSlowRepair() *stall {
	h := newHistory(c.steps, c.all)
	checkLength := len(h.steps) - c.move.ID
	for _, id := range c.connected.IDs() {
		rejections := findMismatches(h.steps[c.move.ID-1:], id)
		if len(rejections) < stuckRounds {
			continue
		}

		repairLength := rejections[len(rejections)-1].ID - rejections[0].ID
		if takesMostOfCheck := 2*repairLength > checkLength; takesMostOfCheck {
			return h.explainRejections(rejections)
		}
	}
	return nil
}

// findMismatches returns the steps in which follower rejects a request that does not match its log.
func findMismatches(steps []step, follower raft.NodeID) (rejections []*step) {
	for i := range steps {
		if s := &steps[i]; s.node == follower && s.isMismatch() {
			rejections = append(rejections, s)
		}
	}
	return rejections
}

// explainRejections blames a slow repair on the leader's log backtracking. rejections holds at least two steps in which
// one follower rejects a request.
func (h *history) explainRejections(rejections []*step) *stall {
	count := len(rejections)
	first, last := rejections[0], rejections[count-1]
	e := &stall{
		cycle:   []int{first.ID, rejections[1].ID},
		summary: fmt.Sprintf("%s rejects a total of %d requests before its log is repaired.", first.node, count),
	}

	if reply := h.replyTo(first); reply != nil {
		e.diagnosis = blameCause(reply, LogBacktracking,
			"needed %d rejections to back up from prevLogIndex %d to %d, so its log backtracking is too slow.",
			count, first.prevLogIndex(), last.prevLogIndex())
	}
	return e
}

// describeStall appends the steps of the failed liveness check p: its start, the faulty step, the exchange that repeats
// and its end. normalized holds the steps of r with their entries numbered from 1.
func (r *run) describeStall(p *problem, described []Step, normalized []step) []Step {
	add := func(s Step, id int) {
		s.Number = len(described) + 1
		s.Action = id
		s.Event = r.steps[id-1].event
		described = append(described, s)
	}

	start := Step{Text: describeLivenessStart(p.livenessMove)}
	if p.stall == nil { // Without an explanation, one step stands for the whole check.
		add(start, p.step)
		return described
	}
	add(start, p.livenessMove.ID)

	for _, id := range p.stall.stepsToShow(p.livenessMove.ID) {
		followsStart := described[len(described)-1].Node == raft.None
		text := p.stall.describeShownStep(&normalized[id-1], followsStart)
		next := r.steps[id-1].export(text)
		next.Repeats = slices.Contains(p.stall.cycle, id)
		add(next, id)
	}

	add(Step{Text: p.stall.summary}, p.step)
	return described
}

// describeShownStep returns the text for one of the few steps of the stall that a finding shows. followsStart is true
// if s is listed right after the start of the check.
func (e *stall) describeShownStep(s *step, followsStart bool) string {
	startsCycle := len(e.cycle) > 0 && s.ID == e.cycle[0]
	rejectsCommand := s.ID == e.rejection

	text := describeStep(s)
	if followsStart || startsCycle || rejectsCommand {
		text = "Later, " + text
	}
	if rejectsCommand {
		text += " It rejects that command."
	}
	return text
}

// stepsToShow returns the distinct numbers, in order, of the steps after start that e refers to.
func (e *stall) stepsToShow(start int) []int {
	ids := append([]int{e.step, e.rejection}, e.cycle...)
	ids = slices.DeleteFunc(ids, func(id int) bool { return id <= start })
	slices.Sort(ids)
	return slices.Compact(ids)
}

// describeLivenessStart says how the liveness check m changes the network.
func describeLivenessStart(m Move) string {
	if m.Node == raft.None {
		return "The messages in flight are lost. From now on, all nodes run and the network is reliable."
	}

	absent := m.Node.String() + " is"
	if m.To != raft.None {
		absent = fmt.Sprintf("%s and %s are", m.Node, m.To)
	}
	return fmt.Sprintf(
		"The messages in flight are lost. From now on, %s unreachable, and the other nodes run on a reliable network.",
		absent)
}

// finalStates returns the state of each connected node at the end of r, if p is a stall, or of
// the node that deadlocked.
func (r *run) finalStates(p *problem) (states []FinalState) {
	var ids []raft.NodeID
	switch p.kind {
	case NoLeader, NoCommit:
		connected := r.all &^ p.livenessMove.unreachable()
		ids = connected.IDs()
	case Deadlock:
		ids = []raft.NodeID{r.steps[p.step-1].node}
	default:
		return nil
	}

	for _, id := range ids {
		var debug []string
		for _, s := range r.steps {
			if s.node == id {
				debug = append(debug, s.after.Debug...)
			}
		}
		states = append(states, FinalState{
			Node:    id,
			Reply:   r.replies[id],
			Applied: r.oracle.Nodes[id].Applied,
			Debug:   debug[max(0, len(debug)-maxFinalLines):],
		})
	}
	return states
}
