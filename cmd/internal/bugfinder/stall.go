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
	// hasLostEntry is true if a follower keeps rejecting an entry that it has applied or acknowledged, which an earlier step may have removed.
	hasLostEntry bool
	// election is the number of the step in which the final leader won, if that was early in the check, and otherwise 0.
	election  int
	rejection int // rejection is the number of a step in which a leader rejected a command during an unfinished transfer, or 0.
}

func (c *livenessCheck) explainStall() *stall {
	defer func(steps []step) { c.steps = steps }(c.steps)
	h := newHistory(c.steps, c.all)
	c.steps = h.steps // The explanation numbers entries from 1.
	e := &stall{lagging: c.laggingNodes(c.connected, c.move.ID)}
	if leader := c.currentLeader(c.connected); leader != raft.None {
		if won := c.oracle.Leader(c.term(leader)).Step; won >= c.move.ID && won < (c.move.ID+len(c.steps))/2 {
			e.election = won
		}
	}
	c.findCycle(e)
	repeated := c.blameCycle(h, e)
	e.diagnosis, e.isFutile = cmp.Or(c.blameWait(), repeated, c.blameTransfer(e), c.blameCommit(e)), repeated.cause != ""
	if e.cause == "" && !c.isReconfigured {
		e.diagnosis = h.blameElections(c.progressStep)
	}
	return e
}

// reportStall records the problem of a cluster that is stuck or flooded.
func (c *livenessCheck) reportStall() {
	e, wait := c.explainStall(), fmt.Sprintf("in %d rounds of timeouts", c.rounds)
	if c.search.canTick {
		wait = fmt.Sprintf("within %d s", c.now/1000)
	}
	hasLed := slices.ContainsFunc(c.steps[c.move.ID-1:], func(s step) bool { return s.after != nil && isLeader(s.after) })
	unobserved := c.connected
	for _, s := range c.steps[(c.progressStep+len(c.steps))/2:] {
		if s.after != nil && s.after.State.Role != "" {
			unobserved = unobserved.Without(s.node)
		}
	}
	switch p := (problem{kind: NoCommit, severity: Violation, step: len(c.steps), livenessMove: c.move, stall: e}); {
	case !c.isStuck():
		p.severity = Warning
		c.oracle.add(p, "The nodes exchanged thousands of messages, but did not all apply a new command.")
	case unobserved != 0 && c.proposedAt == 0:
		p.severity = Warning
		c.oracle.add(p, "%s stopped reporting a role, so Raftplay could not observe whether a leader was elected.", unobserved)
	case e.lagging != c.members(c.connected):
		c.oracle.add(p, "%s did not catch up %s, although the network was reliable.", e.lagging, wait)
	case c.proposedAt > 0 && c.search.result.Features.Replication:
		c.oracle.add(p, "No node applied a new command %s, although a majority was connected.", wait)
	case hasLed:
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

func (c *livenessCheck) patternOf(m message, receiverTerm uint64) pattern {
	v, request := view(m.Message), m
	if origin := &c.steps[m.ref.Origin-1]; origin.Do == doDeliver && valueOf(m.Message).Reply {
		request = origin.message
	}
	// Requests for different new commands count as the same.
	return pattern{m.link(), valueOf(m.Message).Name + v.Type, valueOf(v.OK), m.claimedTerm() == receiverTerm,
		min(valueOf(view(request.Message).PrevLogIndex), c.firstIndex-1)}
}

// traffic describes the deliveries since the last progress of a liveness check.
type traffic struct {
	deliveries []*step
	counts     map[pattern]int
	loops      map[pattern]bool // loops holds the patterns that cause their own repeats while no time passes on any node.
}

// patternDeliveredIn returns the pattern of the message that s delivers.
func (c *livenessCheck) patternDeliveredIn(s *step) pattern {
	return c.patternOf(s.message, termOf(s.before))
}

// recentTraffic returns the deliveries since the last progress. If only some nodes lag, it follows the messages of the first of them.
func (c *livenessCheck) recentTraffic(lagging raft.NodeSet) traffic {
	recent := traffic{counts: map[pattern]int{}, loops: map[pattern]bool{}}
	focus, waited := lagging.Next(raft.None), c.progressStep
	for i := c.progressStep; i < len(c.steps); i++ {
		s := &c.steps[i]
		isDelivery := s.Do == doDeliver && s.after != nil
		if !isDelivery || s.after.ElapsedMs > 0 {
			waited = s.ID
		}
		isFollowed := lagging == c.connected || s.Node == focus || s.Message.From == focus
		if !isDelivery || !isFollowed {
			continue
		}
		p := c.patternDeliveredIn(s)
		recent.deliveries = append(recent.deliveries, s)
		recent.counts[p]++
		for t := c.trigger(s); t != nil && t.ID > waited && !recent.loops[p]; t = c.trigger(t) {
			recent.loops[p] = c.patternDeliveredIn(t) == p
		}
	}
	return recent
}

// isOrphanReply reports whether s delivers a reply to a request that none of the steps with the given numbers delivers.
func (s *step) isOrphanReply(steps []int) bool {
	return valueOf(s.message.Message).Reply && !slices.Contains(steps, s.Message.Origin)
}

// findRepeating returns the number of one step for each delivery that keeps recurring. hasRequest is true if one of them
// delivers a request from the receiver's own term.
func (c *livenessCheck) findRepeating(recent traffic) (repeating []int, hasRequest bool) {
	seen := map[pattern]bool{}
	for _, s := range recent.deliveries[len(recent.deliveries)/2:] {
		p := c.patternDeliveredIn(s)
		if recent.counts[p] < minRepeats || seen[p] || s.isOrphanReply(repeating) {
			continue
		}
		repeating, seen[p] = append(repeating, s.ID), true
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
	repeats, isLoop := len(recent.deliveries), false
	for _, id := range repeating {
		s := &c.steps[id-1]
		p := c.patternDeliveredIn(s)
		isRelevant := p.sameTerm || showsOtherTerms
		if isRelevant && !s.isOrphanReply(e.cycle) && len(e.cycle) < maxCycleSteps {
			e.cycle, repeats, isLoop = append(e.cycle, id), min(repeats, recent.counts[p]), isLoop || recent.loops[p]
		}
	}
	switch {
	case len(e.cycle) > 0:
		e.summary = fmt.Sprintf("This exchange repeats at least %d times without progress.", repeats)
		if isLoop && c.isLivelocked() {
			e.summary += " It also repeats without waiting for a timer (a livelock), so Raftplay delays some of its copies to let timers fire."
		}
	case c.search.canTick && c.now-c.sentAt >= retryMs:
		e.summary = fmt.Sprintf("No node sends a message in the last %d s.", (c.now-c.sentAt)/1000)
	default:
		e.summary = "The check ends without further progress."
	}
}

// isAsleep reports whether a goroutine of the node waits for a duration that is too long to be intended.
func isAsleep(reply *nodeproto.Reply) bool {
	return slices.ContainsFunc(reply.Waiting, func(w nodeproto.Wait) bool { return w.DurationMs >= longWaitMs })
}

// lastActivity returns the first of the steps of node id since it last reported its role, and the last step in which it sent a
// request. Either may be nil.
func (c *livenessCheck) lastActivity(id raft.NodeID) (blocked, sent *step) {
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
		if slices.ContainsFunc(s.after.Messages, func(m nodeproto.Message) bool { return !m.Reply }) {
			sent = s
		}
	}
	return blocked, sent
}

// blameWait looks for a node that is blocked while it holds a lock, or that sleeps when it should send requests.
func (c *livenessCheck) blameWait() diagnosis {
	hasLeader := slices.ContainsFunc(c.connected.IDs(), c.isLeader)
	for _, id := range c.connected.IDs() {
		blocked, sent := c.lastActivity(id)
		waits := c.replies[id].Waiting
		if blocked != nil && slices.ContainsFunc(waits, func(w nodeproto.Wait) bool { return w.HoldsLock && w.WaitedMs >= retryMs }) {
			return blameCause(blocked, BlocksWithLock, "stopped responding in this step, and one of its goroutines is blocked while it holds a lock.")
		}
		shouldSendRequests := !hasLeader || c.isLeader(id)
		if !shouldSendRequests || !isAsleep(c.replies[id]) {
			continue
		}
		longest := slices.MaxFunc(waits, func(a, b nodeproto.Wait) int { return cmp.Compare(a.DurationMs, b.DurationMs) })
		text := fmt.Sprintf("and one of its goroutines waits for %v.", (time.Duration(longest.DurationMs) * time.Millisecond).Round(time.Second))
		if sent == nil {
			return diagnosis{step: c.move.ID, cause: LongTimeout, text: fmt.Sprintf("%s never sent a request, %s", id, text)}
		} else if sent.ID < (c.progressStep+len(c.steps))/2 {
			return blameCause(sent, LongTimeout, "sent no request after this step, %s", text)
		}
	}
	return diagnosis{}
}

// blameTransfer looks for a leadership transfer that the current leader has neither completed nor aborted (diss. §3.10).
func (c *livenessCheck) blameTransfer(e *stall) diagnosis {
	leader := c.currentLeader(c.connected)
	var transfer *step
	var rejected, accepted []int
	for i := range c.steps {
		switch s := &c.steps[i]; {
		case leader == raft.None || s.node != leader || termOf(s.before) != c.term(leader):
		case s.Do == doTransfer:
			transfer, rejected, accepted = s, nil, nil
		case s.Do == doPropose && c.oracle.Proposal(s.request.Command).Step > 0:
			accepted = append(accepted, s.ID)
		case s.Do == doPropose && s.ID >= c.move.ID:
			rejected = append(rejected, s.ID)
		}
	}
	switch {
	case transfer == nil || !e.lagging.Has(leader):
	case len(rejected) > 1 && len(accepted) == 0:
		e.rejection = rejected[1] // A correct leader may reject the first, and the later ones would follow the exchange that repeats.
		return blameCause(transfer, AbortsTransfer, "never completed or aborted this transfer to %s, and rejected %d commands in a row.", transfer.To, len(rejected))
	case slices.ContainsFunc(c.replies[leader].Variables, func(v nodeproto.Variable) bool {
		return strings.HasSuffix(strings.ToLower(v.Name), "transferee") && v.Value == fmt.Sprint(int(transfer.To))
	}):
		return blameCause(transfer, AbortsTransfer, "never completed or aborted this transfer, and still had %s as its target at the end.", transfer.To)
	}
	return diagnosis{}
}

// blameCommit looks for the step that should have made a node commit or apply the current leader's first new command.
func (c *livenessCheck) blameCommit(e *stall) diagnosis {
	carries := func(s *step) bool {
		v := s.received()
		return s.message.term == c.proposedTerm && v.PrevLogIndex != nil && *v.PrevLogIndex+uint64(len(v.Entries)) >= c.termIndex
	}
	var acknowledged raft.NodeSet
	for i := c.move.ID - 1; i < len(c.steps) && c.termIndex > 0; i++ {
		s := &c.steps[i]
		if s.Do != doDeliver || s.after == nil {
			continue
		}
		if !e.lagging.Has(s.node) || c.term(s.node) != c.proposedTerm {
			continue
		}
		v := s.received()
		if ok, _ := s.answer(); ok && carries(s) && valueOf(v.LeaderCommit) >= c.termIndex {
			return blameCause(s, AppliesCommitted, "learned that index %d is committed, but never applied it.", c.termIndex)
		}
		request := c.trigger(s)
		acknowledgesCommand := request != nil && carries(request) && valueOf(v.OK)
		if !acknowledgesCommand || !c.isLeader(s.node) {
			continue
		}
		if acknowledged = acknowledged.With(s.Message.From); 2*(acknowledged.Len()+1) > c.all.Len() && !c.isReconfigured {
			return blameCause(s, AppliesCommitted, "learned that a majority stores index %d from its own term, but never applied it.", c.termIndex)
		}
	}
	return diagnosis{}
}

// explainSlowRepair returns an explanation if a follower spent most of a slow check rejecting requests, and otherwise nil.
func (c *livenessCheck) explainSlowRepair() *stall {
	h := newHistory(c.steps, c.all)
	steps := h.steps
	for _, id := range c.connected.IDs() {
		var rejections []*step
		for i := c.move.ID - 1; i < len(steps); i++ {
			if s := &steps[i]; s.node == id && s.isMismatch() {
				rejections = append(rejections, s)
			}
		}
		if n := len(rejections); n >= stuckRounds && 2*(rejections[n-1].ID-rejections[0].ID) > len(steps)-c.move.ID {
			s, prev := rejections[0], func(i int) uint64 { return *rejections[i].message.View.PrevLogIndex }
			e := &stall{cycle: []int{s.ID, rejections[1].ID}, summary: fmt.Sprintf("%s rejects a total of %d requests before its log is repaired.", id, n)}
			if reply := h.replyTo(s); reply != nil {
				e.diagnosis = blameCause(reply, LogBacktracking,
					"needed %d rejections to back up from prevLogIndex %d to %d, so its log backtracking is too slow.",
					n, prev(0), prev(n-1))
			}
			return e
		}
	}
	return nil
}

// describeStall appends the steps of the failed liveness check p: its start, the faulty step, the exchange that repeats and its end.
func (r *run) describeStall(p *problem, described []Step, normalized []step) []Step {
	add := func(s Step, action int) {
		s.Number, s.Action, s.Event = len(described)+1, action, r.steps[action-1].event
		described = append(described, s)
	}
	text := "The messages in flight are lost. From now on, all nodes run and the network is reliable."
	if m := p.livenessMove; m.Node != raft.None {
		absent := m.Node.String() + " is"
		if m.To != raft.None {
			absent = fmt.Sprintf("%s and %s are", m.Node, m.To)
		}
		text = fmt.Sprintf("The messages in flight are lost. From now on, %s unreachable, and the other nodes run on a reliable network.", absent)
	}
	if p.stall == nil {
		add(Step{Text: text}, p.step)
		return described
	}
	add(Step{Text: text}, p.livenessMove.ID)
	for _, id := range slices.Compact(slices.Sorted(slices.Values(append([]int{p.stall.step, p.stall.rejection}, p.stall.cycle...)))) {
		if id > p.livenessMove.ID {
			s, prefix := &r.steps[id-1], ""
			followsStart := described[len(described)-1].Node == raft.None
			startsCycle := len(p.stall.cycle) > 0 && id == p.stall.cycle[0]
			if followsStart || startsCycle || id == p.stall.rejection {
				prefix = "Later, "
			}
			text = prefix + describeStep(&normalized[id-1]) + map[bool]string{true: " It rejects that command."}[id == p.stall.rejection]
			add(Step{Text: text + describePauses(s), Private: describePauses(s), Node: s.node, Request: s.request,
				Before: s.before, After: s.after, Message: s.message.id, Received: s.message.Message, Repeats: slices.Contains(p.stall.cycle, id)}, id)
		}
	}
	add(Step{Text: p.stall.summary}, p.step)
	return described
}

// finalStates returns the state of each connected node at the end of r, if p is a stall, or of the node that deadlocked.
func (r *run) finalStates(p *problem) (states []FinalState) {
	ids := (r.all &^ p.livenessMove.unreachable()).IDs()
	if p.kind == Deadlock {
		ids = []raft.NodeID{r.steps[p.step-1].node}
	} else if p.kind != NoLeader && p.kind != NoCommit {
		return nil
	}
	for _, id := range ids {
		var debug []string
		for _, s := range r.steps {
			if s.node == id {
				debug = append(debug, s.after.Debug...)
			}
		}
		states = append(states, FinalState{id, r.replies[id], r.oracle.Nodes[id].Applied, debug[max(0, len(debug)-maxFinalLines):]})
	}
	return states
}
