package explore

import "raftplay/raft"

// Two servers take a step each, and neither knows of the other's: then it makes no difference who was first. So one order
// is enough, that in which the ranks of the steps go up. This is what sleep sets are for, and it needs none: a state knows
// only the last step on the way by which it was found first.
//
// Nothing is lost. Let a state be n moves away, and take any move that leads to it from one that is n-1 away. If that move
// is left out, then another one leads to it whose rank is higher, from another state as far away: the step before, taken
// last. That one may be left out, too, but ranks cannot go up for ever. A step has the same rank whatever the names of the
// servers, so this holds where they change places. What a step breaks is judged all the same. But where something is
// broken it matters what came first, and people see one way rather than another: so this is for searches in which all rules
// are on, and nothing is to break.

// turn is the last step on the way to a state, as far as others can change places with it.
type turn struct {
	rank uint32
	node raft.NodeID // that took it; none if it has to stay where it is
	old  int         // how many of the letters under way were there before: they come first
}

// rank returns the rank of a step, by the server that takes it and by what makes it do so.
func (x *expander) rank(s *server, in input) (rank uint32) {
	var letter []sum
	what := in.what()
	if what >= firstLetter {
		letter, what = x.world.sumsOfLetter(x.letters[what-firstLetter]), firstLetter
	} else if what >= transfers {
		what = transfers // whoever the other one is
	}
	for i, sum := range x.world.sumsOf(s) {
		step := uint64(what)
		if letter != nil {
			step = letter[i].first
		}
		rank += uint32(raft.Mix(sum.first, step))
	}
	return rank
}

// isInTurn reports whether a step of the i-th server, which may handle the k-th letter, has to be tried after the last one.
func (x *expander) isInTurn(i int, did *fact, k int) bool {
	by := &x.state.by
	return by.node == raft.None || did.rank >= by.rank || int(by.node) == i+1 || k >= by.old || x.mayRest(did)
}

// turnOf returns the step of the i-th server as those that follow it see it, but for the letters.
func (x *expander) turnOf(i int, did *fact) turn {
	if !x.orders || x.mayRest(did) {
		return turn{}
	}
	return turn{rank: did.rank, node: raft.NodeID(i + 1)}
}

// mayRest reports whether a step is one that is not tried where nobody hears what it sends: elsewhere others cannot count on
// it.
func (x *expander) mayRest(did *fact) bool { return x.skips && x.buries && did.rests }
