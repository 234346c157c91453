package explore

import "raftplay/raft"

// chooser picks the states of one depth from which a search goes on, when there are too many to go on from all.
type chooser struct {
	seed  uint64
	width int // how many they are
}

// Each group has the same share of them: states to which no move has led that only a missing rule allows, one such move,
// two, and more.
const groups = 4

// choose returns the states that are kept, in their order. Those in which the servers are alike are of one sort, however
// the messages under way differ. Of each sort in a group about as many are kept, so that rare ones are not lost among
// the common ones.
func (c chooser) choose(s *search, all []packed) (kept []packed) {
	servers := s.world.servers.get()
	var sorts [groups]map[uint64]int
	for group := range sorts {
		sorts[group] = map[uint64]int{}
	}
	s.each(all, func(is *state, _ packed) { sorts[groupOf(is)][s.sortOf(servers, is)]++ })
	var quotas [groups]int
	for group := range sorts {
		quotas[group] = quotaOf(sorts[group], c.width/groups)
	}
	x := s.expander()
	s.each(all, func(is *state, words packed) {
		group, sort := groupOf(is), s.sortOf(servers, is)
		of := sorts[group]
		if c.draws(sort, c.width/groups, len(of)) && c.draws(x.sumOf(words).first, quotas[group], of[sort]) {
			s.spare.add(&kept, words)
		}
	})
	s.spare = append(s.spare, all...)
	return kept
}

// draws reports whether something is among so many that are kept of all.
func (c chooser) draws(what uint64, kept, all int) bool {
	return all <= kept || raft.Mix(what, c.seed)%uint64(all) < uint64(kept)
}

// quotaOf returns how many of each sort are kept, so that they are no more than width in all.
func quotaOf(sorts map[uint64]int, width int) int {
	low, high := 1, width
	for low < high {
		middle, kept := (low+high+1)/2, 0
		for _, n := range sorts {
			kept += min(n, middle)
		}
		if kept <= width {
			low = middle
		} else {
			high = middle - 1
		}
	}
	return low
}

func groupOf(is *state) int { return min(groups-1, is.used.count(stray)) }

// sortOf returns what states have in common whose servers have the same roles, logs with the same terms, and as many
// voters, whatever the names of the servers.
func (s *search) sortOf(servers []*server, is *state) (sort uint64) {
	for _, n := range is.servers {
		if n == 0 {
			continue
		}
		one, terms := servers[n-1], uint64(0)
		for p := one.log; p != nil; p = p.before {
			terms = terms<<8 ^ terms>>56 ^ uint64(p.term)
		}
		sort += raft.Mix(terms, uint64(one.seen.Configuration.Voters.Len())<<8|uint64(one.seen.Role)<<1|bit(one.up))
	}
	return sort
}

// each goes through states that lie in pieces, and lets others go first. The next one changes the state.
func (s *search) each(pieces []packed, do func(is *state, words packed)) {
	var is state
	for _, states := range pieces {
		s.pause()
		for len(states) > 0 {
			rest := is.unpack(states, s.size)
			do(&is, states[:len(states)-len(rest)])
			states = rest
		}
	}
}
