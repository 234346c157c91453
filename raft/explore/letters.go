package explore

import (
	"math/bits"

	"raftplay/raft"
)

// terms are the highest one in which any server is, and that of all but one, who is in it.
type terms struct {
	highest, rest raft.Term
	at            int
}

func termsOf(now moment) (t terms) {
	for i, s := range now {
		switch {
		case s == nil:
		case s.term > t.highest:
			t = terms{s.term, t.highest, i}
		default:
			t.rest = max(t.rest, s.term)
		}
	}
	return t
}

// lastTerm returns the last term that a server can be in, once the i-th one has become another one.
func (x *expander) lastTerm(i int, is *server, after used) raft.Term {
	last := raft.Term(x.bounds.Terms)
	if !x.settles || after.count(timeout) < x.allowed[timeout] {
		return last
	}
	highest := x.terms.highest
	if i == x.terms.at {
		highest = x.terms.rest
	}
	return min(last, max(highest, is.term))
}

// isDead reports whether a letter can make no difference any more, whenever it arrives: the receiver ignores it, or tells
// the sender of a term that this one knows.
func (x *expander) isDead(l *letter, from, to *server, last raft.Term) bool {
	if to == nil || l.term > to.term || to.reducer == nil { // a later term is news, whoever is asked
		return false
	}
	says := x.says(to, l)
	return says&ignores != 0 || says&rejects != 0 && from != nil && from.term >= last
}

// opinion is what a server in one state makes of a letter: its number, that of the letter, and in the lowest bits the answer.
type opinion uint64

const (
	ignores opinion = 1 << iota
	rejects
	isAsked // so none is 0
)

// says returns what a server makes of a letter. It is asked again and again.
func (x *expander) says(to *server, l *letter) opinion {
	about := opinion(to.number)<<32 | opinion(l.number)<<8 | isAsked
	known := &x.opinions[(to.number*0x9e3779b1^l.number*0x85ebca6b)>>19]
	if *known&^(ignores|rejects) != about {
		if to.reducer.Ignores(l.msg) {
			about |= ignores
		}
		if to.reducer.Rejects(l.msg) {
			about |= rejects
		}
		*known = about
	}
	return *known
}

// server returns one that is there once the i-th has become another one; nil for a client, and for one that is to come.
func (x *expander) server(id raft.NodeID, is *server) *server {
	switch {
	case id == is.id:
		return is
	case int(id) <= len(x.now):
		return x.now[id-1]
	}
	return nil
}

// mail is the places of those letters under way that go to somebody, and of those that come from there: of the first 64, there are hardly
// more.
type mail struct{ to, from uint64 }

// sortMail finds out everybody's mail.
func (x *expander) sortMail() {
	clear(x.mail[:])
	for at, l := range x.under {
		x.mail[l.to].to |= 1 << at
		x.mail[l.from].from |= 1 << at
	}
}

// bury takes out of the sums the letters that are dead now that the i-th server has become another one. It returns their
// places, which are among the first 64.
func (x *expander) bury(i int, is *server, k int, last raft.Term) (buried uint64) {
	was, concerned := x.now[i], x.mail[is.id].to
	switch {
	case last != x.lastTerm(i, was, x.used):
		concerned = 1<<len(x.under) - 1
	case was.term == is.term && was.role == is.role:
		return 0
	case is.term >= last:
		concerned |= x.mail[is.id].from
	}
	if k >= 0 {
		concerned &^= 1 << k
	}
	for ; concerned != 0; concerned &= concerned - 1 {
		at := bits.TrailingZeros64(concerned)
		if l := x.under[at]; x.isDead(l, x.server(l.from, is), x.server(l.to, is), last) {
			take(x.changed(), x.world.sumsOfLetter(l))
			buried |= 1 << at
		}
	}
	return buried
}

// unheard returns the places of those letters that are dead as soon as a server sends them.
func (x *expander) unheard(from *server, sent []*letter, last raft.Term) (unsent uint64) {
	for at, l := range sent {
		if x.isDead(l, from, x.now[l.to-1], last) {
			unsent |= 1 << at
		}
	}
	return unsent
}

// isIdle reports whether the i-th server has taken a step that need not be tried: it has changed nothing, and nobody
// hears of it.
func (x *expander) isIdle(did *fact, i int) bool {
	if !x.skips || !did.rests {
		return false
	}
	if len(did.sent) == 0 {
		return true
	}
	return x.buries && x.unheard(did.next, did.sent, x.lastTerm(i, did.next, x.used)) == 1<<len(did.sent)-1
}
