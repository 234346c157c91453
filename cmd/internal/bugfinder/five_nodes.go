package bugfinder

import "raftplay/raft"

// fiveNodesShare is the fraction of the budget that is reserved for playing the schedules for three nodes on five.
const fiveNodesShare = 0.15

// runOnFiveNodes plays the schedules for three nodes on five. It gets half of the budget that is left, if that is more than its share.
func (s *search) runOnFiveNodes() {
	s.beginReservedPhase(FiveNodes, max(fiveNodesShare, (1-s.spent())/2), s.countSchedules())
	defer s.endPhase()
	for i, t := range s.applicableSchedules() {
		if t.nodes != 3 || t.needs&^(elections|replication|persistence|snapshots|reads) != 0 {
			continue
		}
		if !s.hasBudget() {
			return
		}
		r := s.start(5, s.opts.Seed+uint64(i))
		if r == nil {
			continue
		}
		s.result.Schedules++
		r.hasAllies = true
		t.play(r)
		last := r.lastID
		r.performOnAll(doDeliver, func(m message) bool { return m.held })
		r.performOnAll(doDeliver, func(m message) bool { return m.id > last })
		for _, ending := range r.endings(t) { // Any rule may be at fault, so only findings and suspicious steps count against a rule.
			s.collectFindings(ending)
			s.inspect(ending)
		}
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
