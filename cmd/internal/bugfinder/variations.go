package bugfinder

import (
	"fmt"
	"math"
	"slices"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// variation is a targeted schedule with one change. The schedule's compound moves adapt to the change, so the
// run usually still reaches a situation that is close to the original one.
type variation struct {
	targetedSchedule
	// base is the run without the insertion. It keeps the nodes' replies cached, so the common steps are cheap.
	base   *run
	after  int        // after is the number of steps that precede the insertion.
	insert func(*run) // insert is nil if the variation only has more nodes than base.
	// The variation with the lowest cost runs first. The cost is weight, multiplied by the number of steps in all targeted
	// schedules that have the same effect. effect belongs to the step before the insertion; if it is nil, the cost is weight.
	// Unusual steps thus come first, because they reach the code that other schedules rarely do.
	weight int
	effect *effect
}

// effect classifies a step by what it did to its node. It only orders the search, so it may rely on views.
type effect struct {
	do, message                                    string
	isStale, isAccepted, changesTerm, applies      bool
	wasLeader, isLeader, hasSnapshot, hasRestarted bool
}

const (
	// fiveNodesWeight is the weight of running a schedule on five nodes, and a factor in the weight of each insertion there.
	fiveNodesWeight = 6
	historyWeight   = 12 // historyWeight is the weight of starting from a cluster that has already committed entries.
)

// insertionsAfter calls add for each insertion that is possible after the step s. All of them act on the node that took
// the step, because acting on another node would be much the same as doing so after that node's latest step.
// hasApplied tells whether the node has entries to take a snapshot of.
func (r *run) insertionsAfter(s *step, hasApplied bool, add func(weight int, insert func(*run))) {
	id, features := s.node, r.search.result.Features
	if features.Persistence && s.Do != doRestart {
		add(1, func(r *run) { r.reboot(id) })
	}
	if features.Snapshots && hasApplied {
		add(1, func(r *run) { r.snapshot(id) })
	}
	if features.Replication && isLeader(s.after) && s.Do != doPropose {
		add(3, func(r *run) { r.propose(id, 1) })
	}
	if r.oracle.ReadCount() > 0 {
		add(3, func(r *run) { r.read(id) })
		add(3, func(r *run) { r.repeatRead(id, 1) })
	}
	peer := r.all.Without(id).Next(raft.None)
	if r.search.canTransfer && isLeader(s.after) {
		add(5, func(r *run) { r.transfer(id, peer) })
	}
	if r.isReconfigured && isLeader(s.after) {
		add(3, func(r *run) { r.reconfigure(id, "leave "+peer.String()) })
	}
	if len(s.after.Messages) > 0 { // The step's messages arrive twice, with the copies at once or at the end.
		duplicate := func(r *run) { r.performOnAll(doDuplicate, func(m message) bool { return m.ref.Origin == s.ID }) }
		add(4, duplicate)
		add(2, func(r *run) { r.holdSentDuring(func() { duplicate(r) }) })
	}
	add(3, func(r *run) { r.holdSentDuring(func() { r.fireTimer(id) }) })
	for _, peer := range r.all.Without(id).IDs() { // A timer fires, and one peer answers at once or at the end.
		add(5, func(r *run) { r.deliverUntil(r.fireTimerAmong(id, peer), maxDeliveries, nil) })
		add(5, func(r *run) {
			sent := r.fireTimerAmong(id, peer)
			r.holdSentDuring(func() { r.performOnAll(doDeliver, sent) })
		})
	}
}

// addVariations queues the variations of t. base is a run of t without changes.
func (s *search) addVariations(t targetedSchedule, base *run) {
	rule, factor, features, all := s.evidenceFor(t), 1, s.result.Features, base.all.IDs()
	add := func(weight, after int, e *effect, insert func(*run)) {
		rule.variations = append(rule.variations, variation{t, base, after, insert, factor * weight, e})
	}
	if base.hasAllies {
		factor = fiveNodesWeight
	} else if t.nodes == 3 && t.needs&^(elections|replication|persistence|snapshots|reads) == 0 {
		add(fiveNodesWeight, 0, nil, nil)
	}
	if features.Persistence && t.needs != elections { // The whole cluster restarts, with or without snapshots.
		add(3, len(base.steps), nil, func(r *run) { r.reboot(all...) })
		if features.Snapshots && base.oracle.AppliedCount() > 0 {
			add(2, len(base.steps), nil, func(r *run) { r.snapshot(all...); r.reboot(all...) })
		}
	}
	for _, id := range raft.FirstNodes(base.cluster.Config().Nodes).IDs() { // After these commits, the schedule's indexes and terms do not start at 1.
		add(historyWeight, 0, nil, func(r *run) { r.electAndCommit(2, id, r.all.Without(id).IDs()...) })
	}
	var applied, compacted, restarted raft.NodeSet
	for i := range base.steps {
		step := &base.steps[i]
		id, reply := step.node, step.after
		if id == raft.None || step.Do == doCrash {
			continue
		}
		e := effect{do: step.Do, message: step.Message.Type, isStale: step.Do == doDeliver && step.message.term < termOf(step.before),
			isAccepted:  valueOf(view(step.message.Message).OK) || slices.ContainsFunc(reply.Messages, func(m nodeproto.Message) bool { return valueOf(view(&m).OK) }),
			changesTerm: termOf(step.before) != termOf(reply), applies: len(reply.Applied) > 0,
			wasLeader: isLeader(step.before), isLeader: isLeader(reply), hasSnapshot: compacted.Has(id), hasRestarted: restarted.Has(id)}
		switch {
		case step.Do == doRestart:
			restarted = restarted.With(id)
		case step.Do == doSnapshot || e.message == "InstallSnapshot":
			applied, compacted = applied.Without(id), compacted.With(id)
		case e.applies:
			applied = applied.With(id)
		}
		if !base.hasAllies {
			s.effects[e]++
		}
		base.insertionsAfter(step, applied.Has(id), func(weight int, insert func(*run)) { add(weight, step.ID, &e, insert) })
	}
}

// takeVariation removes and returns the rule's selected variation with the lowest cost. Among equals, it prefers the last,
// which is closest to the situation of its schedule.
func (s *search) takeVariation(rule *evidence, isSelected func(variation) bool) variation {
	best, lowest := 0, math.MaxInt
	for i, v := range rule.variations {
		cost := v.weight
		if v.effect != nil {
			cost *= max(1, s.effects[*v.effect])
		}
		if cost <= lowest && isSelected(v) {
			best, lowest = i, cost
		}
	}
	v := rule.variations[best]
	rule.variations = slices.Delete(rule.variations, best, best+1)
	return v
}

// runOnFiveNodes plays the variations that only have more nodes than their schedules.
func (s *search) runOnFiveNodes() {
	s.beginReservedPhase(FiveNodes, fiveNodesShare, s.countSchedules())
	defer s.endPhase()
	s.playVariations(func(v variation) bool { return v.insert == nil })
}

// runVariations plays variations of all kinds.
func (s *search) runVariations() {
	s.beginPhase(Variations, variationShare, s.countSchedules())
	defer s.endPhase()
	s.playVariations(func(variation) bool { return true })
}

// countSchedules returns a function that says how many schedules have been played since this call.
func (s *search) countSchedules() func() string {
	first := s.result.Schedules
	return func() string { return fmt.Sprintf("%d schedules", s.result.Schedules-first) }
}

// playVariations plays the selected variations until the phase ends. It always continues with the rule
// that has had the fewest steps, so that every rule gets an equal share.
func (s *search) playVariations(isSelected func(variation) bool) {
	for s.hasBudget() {
		rules := slices.DeleteFunc(slices.Clone(s.evidence), func(e *evidence) bool { return !slices.ContainsFunc(e.variations, isSelected) })
		if len(rules) == 0 {
			return
		}
		e := slices.MinFunc(rules, func(a, b *evidence) int { return a.steps - b.steps })
		first := s.result.Steps
		v := s.takeVariation(e, isSelected)
		endings := s.playVariation(v)
		e.steps += s.result.Steps - first
		for _, ending := range endings { // Any rule may be at fault, so only findings and suspicious steps count against a rule.
			s.collectFindings(ending)
			s.inspect(ending)
		}
	}
}

// playVariation returns the finished runs of v.
func (s *search) playVariation(v variation) (endings []*run) {
	config := v.base.cluster.Config()
	if v.insert == nil {
		config.Nodes = 5
	}
	r := s.start(config.Nodes, config.Seed)
	if r == nil {
		return nil
	}
	s.result.Schedules++
	r.hasAllies, r.insertAfter, r.insert = config.Nodes > v.nodes, v.after, v.insert
	if v.effect != nil { // The rest of the schedule may repair the damage, so the node also tries to take over at once.
		r.insert = func(r *run) {
			v.insert(r)
			endings = append(endings, r.clone())
			endings[0].takeOver(v.base.steps[v.after-1].node)
		}
	}
	r.insertIfDue()
	v.play(r)
	if r.insert = nil; v.insert == nil {
		s.addVariations(v.targetedSchedule, r.clone())
	}
	last := r.lastID
	r.performOnAll(doDeliver, func(m message) bool { return m.held })
	r.performOnAll(doDeliver, func(m message) bool { return m.id > last })
	return append(endings, r.endings(v.targetedSchedule)...)
}

// insertIfDue makes the insertion of a variation once the run has enough steps.
func (r *run) insertIfDue() {
	if insert := r.insert; insert != nil && len(r.steps) >= r.insertAfter {
		r.insert = nil
		insert(r)
	}
}

// withAllies returns the peers of hub, plus the nodes that complete their majority when a schedule for three nodes
// runs on five. N-4 then goes with N-1 and N-5 with N-3, so that the majorities still overlap only in N-2.
func (r *run) withAllies(hub raft.NodeID, peers []raft.NodeID) []raft.NodeID {
	if !r.hasAllies {
		return peers
	}
	group := raft.SetOf(peers...).With(hub)
	if group.Has(n1) {
		group = group.With(n4)
	}
	if group.Has(n3) {
		group = group.With(n5)
	}
	return group.Without(hub).IDs()
}
