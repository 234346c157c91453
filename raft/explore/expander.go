package explore

import (
	"context"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// expander finds out what can happen in one state after the other. Each goroutine has its own.
type expander struct {
	*search
	servers   []*server // all that were known when the round began, by their numbers
	letters   []*letter
	histories []*history

	state   state
	used    used
	time    input // of all that happens now
	past    *history
	now     moment
	under   []*letter
	mail    [raft.Client + raft.MaxClients]mail // by whose it is
	terms   terms
	logs    uint64 // what all servers hold
	base    []sum  // of the state, by renaming
	sums    []sum  // of the one that is tried, if more than a step makes them differ
	differs bool

	nothing []sum // what is added where there is no step

	behind []sum // of a letter that follows another one

	facts    []facts           // found out before, by the server's number
	pasts    [1 << 10]*history // remembered lately
	opinions [1 << 13]opinion  // asked for lately
	lately   lately
	out      *yield
	seen     state        // the successor that is looked at
	view     *trace.State // and what can be seen of it
	moves    int
	cut      bool // a bound has kept something from happening
}

// expander returns one that knows all that the search has met.
func (s *search) expander() *expander {
	names := len(s.world.order)
	x := &expander{search: s, out: &yield{}, now: apart[*server](s.size), under: apart[*letter](0),
		base: apart[sum](names), sums: apart[sum](names), nothing: apart[sum](names)}
	x.state.servers, x.state.letters = apart[uint32](0), apart[uint32](0)
	x.view = trace.NewState(s.size)
	x.learn()
	return x
}

// apart returns a slice with room behind it. Short ones would lie next to those of another worker, and processors that write to the
// same 64 bytes wait for each other.
func apart[T any](length int) []T { return make([]T, length, length+64) }

// learn has the expander know all that the search has met.
func (x *expander) learn() {
	x.servers, x.letters, x.histories = x.world.servers.get(), x.world.letters.get(), x.world.histories.get()
	x.facts = append(x.facts, make([]facts, len(x.servers)-len(x.facts))...)
}

// expandAll finds out what comes of a piece, until ctx is done.
func (x *expander) expandAll(ctx context.Context, states packed, to *yield) {
	to.empty()
	x.out = to
	for len(states) > 0 {
		if x.pause(); ctx.Err() != nil {
			return
		}
		states = x.read(states)
		x.expand()
	}
}

// read takes a state out of memory, and returns those behind it.
func (x *expander) read(from packed) (rest packed) {
	rest = x.state.unpack(from, x.size)
	x.used, x.past = x.state.used, x.histories[x.state.past]
	x.time = input(x.used.count(wait)) << timeShift
	copy(x.base, x.past.sums)
	x.logs = 0
	for i, n := range x.state.servers {
		if x.now[i] = nil; n > 0 {
			x.now[i] = x.servers[n-1]
			x.logs += x.now[i].holds
			add(x.base, x.world.sumsOf(x.now[i]))
		}
	}
	x.under = x.under[:0]
	for _, n := range x.state.letters {
		l := x.letters[n]
		add(x.base, x.sumsOfLetter(l, x.ahead(x.under, l)))
		x.under = append(x.under, l)
	}
	if x.buries {
		x.terms = termsOf(x.now)
		x.sortMail()
	}
	return rest
}

// sumOf returns the sum by which a state is known.
func (x *expander) sumOf(is packed) sum {
	x.read(is)
	return least(x.base, x.nothing, x.used)
}

// step returns what comes of the i-th server and an input. The next call can change it.
func (x *expander) step(i int, in input) *fact {
	in |= x.time
	known := &x.facts[x.state.servers[i]-1]
	if did := known.find(in); did != nil {
		return did
	}
	x.pause() // to find it out takes as long as many moves
	did := x.world.step(x.now[i], in)
	return known.add(fact{in: in, rank: x.rank(x.now[i], in), step: did, rests: did.next == x.now[i],
		harmless: did.broken&x.breaks == 0 && !did.judged && !x.among && !x.counts && !x.talks,
		beyond:   int(did.next.term) > x.bounds.Terms || did.next.log.length > x.bounds.Log})
}
