package explore

import (
	"math/bits"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// change is what a move makes of the state: one server is another one, one letter is gone, others are sent.
type change struct {
	move move
	used used
	past *history
	is   *server // nil if all stay as they are

	arrives raft.NodeSet // new ones, as they begin

	gone   int    // the place of the letter, negative if there is none
	buried uint64 // and of others that no longer make a difference
	sent   []*letter
	unsent uint64 // which of them nobody hears

	by turn // how often letters were under way before is added later
}

// send tries a move that only puts a letter under way, and brings new servers.
func (x *expander) send(m move, l *letter, past *history, arrives raft.NodeSet, after used) {
	for id := arrives.Next(raft.None); id != raft.None; id = arrives.Next(id) {
		add(x.changed(), x.world.sumsOf(x.world.roots[id-1]))
	}
	if known, again := x.meet(past, x.sumsOfLetter(l, x.ahead(x.under, l)), after); !again {
		x.keep(known, &change{move: m, used: after, past: past, arrives: arrives, gone: -1, sent: l.alone})
	}
}

// pass tries a move in which no server does anything. The k-th letter is gone, if k is not negative.
func (x *expander) pass(m move, k int, after used) {
	if k >= 0 {
		x.remove(k)
	}
	if known, again := x.meet(x.past, x.nothing, after); !again {
		x.keep(known, &change{move: m, used: after, past: x.past, gone: k})
	}
}

// try tries a move in which the i-th server takes a step. The k-th letter is gone, if k is not negative.
func (x *expander) try(m move, i int, did *fact, k int, after used) {
	if did.beyond {
		x.cut = true
		return
	}
	past := x.past
	if !did.harmless {
		var broken Broken
		if past, broken = x.judge(i, did); broken&x.breaks != 0 {
			x.out.found = append(x.out.found, found{goals: x.reachedBy(broken, nil), way: way{x.state.at, m}})
		}
	}
	if !x.isInTurn(i, did, k) {
		return
	}
	if x.strays && did.departs && after.count(stray) < most {
		after = after.with(stray)
	}
	if did.sums == nil {
		did.sums = x.sumsOf(did.step, x.now[i], k)
	}
	var buried, unsent uint64
	if x.inOrder {
		x.replace(k, did.sent)
	} else if x.buries {
		last := x.lastTerm(i, did.next, after)
		buried, unsent = x.bury(i, did.next, k, last), x.unheard(did.next, did.sent, last)
		for rest := unsent; rest != 0; rest &= rest - 1 {
			take(x.changed(), x.world.sumsOfLetter(did.sent[bits.TrailingZeros64(rest)]))
		}
	}
	if known, again := x.meet(past, did.sums, after); !again {
		x.keep(known, &change{m, after, past, did.next, 0, k, buried, did.sent, unsent, x.turnOf(i, did)})
	}
}

// sumsOf returns what a step adds to a state's sums: the server as it is now takes the place of that which was. Unless
// letters keep their order, what it sends takes that of the k-th letter, if it has handled that.
func (x *expander) sumsOf(did *step, was *server, k int) []sum {
	if known := did.sums.Load(); known != nil {
		return *known
	}
	sums := slices.Clone(x.world.sumsOf(did.next))
	take(sums, x.world.sumsOf(was))
	if !x.inOrder {
		if k >= 0 {
			take(sums, x.world.sumsOfLetter(x.under[k]))
		}
		for _, l := range did.sent {
			add(sums, x.world.sumsOfLetter(l))
		}
	}
	did.sums.Store(&sums)
	return sums
}

// changed returns the sums of the state that is tried, to change them. Most moves need not: their step says it all.
func (x *expander) changed() []sum {
	if !x.differs {
		x.differs = true
		copy(x.sums, x.base)
	}
	return x.sums
}

// meet ends a move. It returns the sum by which the state after it is known, and whether that one was met lately.
func (x *expander) meet(past *history, adds []sum, after used) (known sum, again bool) {
	if past != x.past {
		take(x.changed(), x.past.sums)
		add(x.changed(), past.sums)
	}
	sums := x.base
	if x.differs {
		sums, x.differs = x.sums, false
	}
	x.moves++
	known = least(sums, adds, after)
	return known, x.lately.meets(known)
}

// keep adds to the yield the state that comes of a change, which is known by a sum.
func (x *expander) keep(known sum, c *change) {
	out, part, by := x.out, known.part(), way{x.state.at, c.move}
	begin := len(out.states)
	out.states = x.pack(out.states, c)
	out.successors = append(out.successors, successor{by, uint16(len(out.states) - begin), uint8(part)})
	out.sums[part] = append(out.sums[part], known)
	if x.looks && !x.visited[part].has(known) {
		if so := x.reachedBy(0, x.look(out.states[begin:])); so != 0 {
			out.found = append(out.found, found{so, by, known})
		}
	}
}

// pack adds the state that comes of a change, which has no number yet.
func (x *expander) pack(out packed, c *change) packed {
	c.by.old = len(x.state.letters) - bits.OnesCount64(c.buried)
	if c.gone >= 0 {
		c.by.old--
	}
	out = out.fix(0).fixTwo(uint64(c.used)).turn(c.by).put(c.past.number)
	for j, n := range x.state.servers {
		if id := raft.NodeID(j + 1); c.is != nil && c.is.id == id {
			n = c.is.number + 1
		} else if c.arrives.Has(id) {
			n = x.world.roots[j].number + 1
		}
		out = out.put(n)
	}
	out = out.put(uint32(c.by.old + len(c.sent) - bits.OnesCount64(c.unsent)))
	out = x.state.lettersBut(out, c.gone, c.buried)
	for j, l := range c.sent {
		if c.unsent&(1<<j) == 0 {
			out = out.put(l.number)
		}
	}
	return out
}

// look returns what can be seen of a successor. The next call changes it.
func (x *expander) look(is packed) *trace.State {
	x.seen.unpack(is, x.size)
	servers, letters := x.world.servers.get(), x.world.letters.get()
	for i, n := range x.seen.servers {
		if n == 0 {
			x.view.Nodes[i+1] = trace.NodeState{}
			continue
		}
		s := servers[n-1]
		x.view.Nodes[s.id] = trace.NodeState{Visible: *s.seen.Visible, Up: s.up, Log: s.seen.Log, StateMachine: s.seen.Pairs, Answered: s.seen.Answered}
	}
	for _, n := range x.seen.letters {
		m := letters[n].msg
		x.view.Nodes[m.To].Inbox.Push(trace.Packet{Message: trace.Message{Message: m}})
	}
	return x.view
}
