package finder

import (
	"fmt"
	"slices"

	"raftplay/raft"
)

// variation is a targeted schedule with one change. The schedule's compound moves adapt to the change, so the
// run usually still reaches a situation that is close to the original one.
type variation struct {
	targetedSchedule
	// base is the run without the insertion. It keeps the nodes' replies cached, so the common steps are cheap.
	base   *run
	after  int        // after is the number of steps that precede the insertion.
	insert func(*run) // insert is nil if the variation only has more nodes than base.
	rank   int        // A variation with a lower rank runs earlier.
}

// insertions lists the kinds of moves that a variation can insert. Each function returns the insertions that
// are worth trying after the step s, which all act on the node that took the step. Acting on another node would
// be much the same as doing so after that node's own latest step.
var insertions = []func(base *run, s *step) []func(*run){
	func(base *run, s *step) []func(*run) {
		return onlyIf(base.search.result.Features.Persistence && s.Do != doRestart, func(r *run) { r.reboot(s.node) })
	},
	func(base *run, s *step) []func(*run) {
		hasApplied := slices.ContainsFunc(base.steps[:s.ID], func(t step) bool { return t.node == s.node && len(t.after.Applied) > 0 })
		return onlyIf(base.search.result.Features.Snapshots && hasApplied && s.Do != doSnapshot, func(r *run) { r.snapshot(s.node) })
	},
	func(_ *run, s *step) []func(*run) { // The step's messages arrive twice, with the copies at once or late.
		duplicate := func(r *run) { r.performOnAll(doDuplicate, func(m message) bool { return m.ref.Origin == s.ID }) }
		return onlyIf(len(s.after.Messages) > 0, func(r *run) { r.delayed(func() { duplicate(r) }) }, duplicate)
	},
	func(_ *run, s *step) []func(*run) { // A timer fires, and its messages arrive late.
		return onlyIf(true, func(r *run) { r.delayed(func() { r.fireTimer(s.node) }) })
	},
	func(base *run, s *step) (inserts []func(*run)) { // A timer fires, and one peer answers at once or late.
		for _, peer := range base.all.Without(s.node).IDs() {
			request := func(r *run) filter {
				start, linked := r.lastID, between(s.node, peer)
				r.fireTimer(s.node)
				return func(m message) bool { return linked(m) && m.id > start }
			}
			inserts = append(inserts, func(r *run) { r.deliverUntil(request(r), maxDeliveries, nil) }, func(r *run) {
				sent := request(r)
				r.delayed(func() { r.performOnAll(doDeliver, sent) })
			})
		}
		return inserts
	},
	func(base *run, s *step) []func(*run) {
		return onlyIf(base.search.result.Features.Replication && isLeader(s.after) && s.Do != doPropose, func(r *run) { r.propose(s.node, 1) })
	},
}

func onlyIf(applies bool, inserts ...func(*run)) []func(*run) {
	if !applies {
		return nil
	}
	return inserts
}

// addVariations queues the variations of t, which the run base has played. Within each kind, later steps rank
// first, because they are closest to the schedule's situation.
func (s *search) addVariations(t targetedSchedule, base *run) {
	e, stride := s.evidenceFor(t), 1
	add := func(rank, after int, insert func(*run)) {
		e.variations = append(e.variations, variation{t, base, after, insert, stride*(rank+1) - 1})
	}
	if base.hasAllies {
		stride = 4 // Runs on five nodes cost more, and show few bugs that runs on three do not.
	} else if t.nodes == 3 && t.needs&^(elections|replication|persistence|snapshots|reads) == 0 {
		add(0, 0, nil)
	}
	for _, kind := range insertions {
		rank := 0
		for i := len(base.steps) - 1; i >= 0; i-- {
			if step := &base.steps[i]; step.node != raft.None && step.Do != doCrash {
				for _, insert := range kind(base, step) {
					add(rank, step.ID, insert)
					rank++
				}
			}
		}
	}
	for i, id := range base.all.IDs() { // The cluster has a past, so that indexes and terms do not start at 1.
		add(2*i, 0, func(r *run) { r.electAndCommit(2, id, r.all.Without(id).IDs()...) })
	}
	slices.SortStableFunc(e.variations, func(a, b variation) int { return a.rank - b.rank })
}

// runVariations plays variations until its share of the budget is spent. It always continues with the rule
// that has had the fewest steps, so that every rule gets an equal share.
func (s *search) runVariations() {
	played := 0
	s.beginPhase(Variations, s.spent()+variationShare*(randomShare-s.spent()), func() string { return fmt.Sprintf("%d schedules", played) })
	defer s.endPhase()
	for ; s.hasBudget(); played++ {
		rules := slices.DeleteFunc(slices.Clone(s.evidence), func(e *evidence) bool { return len(e.variations) == 0 })
		if len(rules) == 0 {
			return
		}
		e := slices.MinFunc(rules, func(a, b *evidence) int { return a.steps - b.steps })
		v, first := e.variations[0], s.result.Steps
		e.variations = e.variations[1:]
		endings := s.playVariation(v)
		e.steps += s.result.Steps - first
		for _, ending := range endings { // Any rule may be at fault, so only the findings count against a rule.
			s.collectFindings(ending)
		}
	}
}

// playVariation returns the finished runs of v.
func (s *search) playVariation(v variation) []*run {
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
	r.insertIfDue()
	v.play(r)
	if r.insert = nil; v.insert == nil {
		s.addVariations(v.targetedSchedule, r.clone())
	}
	last := r.lastID
	r.performOnAll(doDeliver, func(m message) bool { return m.held })
	r.performOnAll(doDeliver, func(m message) bool { return m.id > last })
	return r.endings(v.targetedSchedule)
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
