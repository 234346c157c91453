package explore

import "raftplay/raft/check"

// judge returns the history after a step of the i-th server, and all that the step breaks or does.
func (x *expander) judge(i int, did *fact) (*history, Broken) {
	past, broken := x.past, did.broken
	was, is := x.now[i], did.next
	x.now[i] = is
	if x.among {
		broken = happensAmong(broken, x.breaks, x.now, was, is, past)
	}
	if x.counts && (len(did.ballots) > 0 || isElected(was, is)) {
		next, more := past.count(did.ballots, was, is)
		past, broken = x.remember(next), broken|more
	}
	if did.judged {
		v := x.verdictOn(did, was, past)
		past, broken = v.after, broken|v.broken
	}
	if x.talks && len(did.told) > 0 {
		h, more := *past, false
		for _, m := range did.told {
			if h.client, more = h.client.hears(m); more {
				broken |= 1 << check.Linearizable
			}
		}
		past = x.remember(h)
	}
	x.now[i] = was
	return past, broken
}

// verdict is what comes of a step for the invariants. It depends on the history and on the logs alone, and these are mostly the same
// when the step is taken next.
type verdict struct {
	before *history
	logs   uint64

	after  *history
	broken Broken
}

// verdictOn returns that on a step, which the server has taken already.
func (x *expander) verdictOn(did *fact, was *server, past *history) *verdict {
	if did.last == nil {
		did.last = &verdict{}
	}
	if did.last.before != past || did.last.logs != x.logs {
		next, broken := past.judge(x.now, was, did.next)
		*did.last = verdict{past, x.logs, x.remember(next), broken}
	}
	return did.last
}

// remember returns the history that is the same as this one, which came of that of the state.
func (x *expander) remember(h history) *history {
	if !h.became(x.past) {
		return x.past
	}
	h.self = h.print(x.world.order[0])
	known := &x.pasts[h.self[0]%uint64(len(x.pasts))]
	if *known == nil || (*known).self != h.self {
		*known = x.world.remember(h)
	}
	return *known
}
