package explore

import "raftplay/raft"

// expand tries all that can happen next, in the order that the package promises.
func (x *expander) expand() {
	for k, l := range x.under {
		if x.isRepeated(k) {
			continue
		}
		isNext := !x.inOrder || !x.isOvertaking(k)
		if isNext && !x.paused.Has(l.to) {
			x.arrive(k, l)
		}
		if isNext && x.may(drop) {
			x.pass(drop.of(l.to, l.number), k, x.used.with(drop))
		}
		if x.may(duplicate) && !l.from.IsClient() {
			x.send(duplicate.of(l.to, l.number), l, x.past, 0, x.used.with(duplicate))
		}
	}
	for i, s := range x.now {
		if s != nil && !x.paused.Has(s.id) {
			x.byItself(i, s)
		}
	}
	x.request()
	if x.may(wait) {
		x.pass(wait.of(raft.None, 0), -1, x.used.with(wait))
	}
}

// may reports whether a kind of move is allowed once more.
func (x *expander) may(k kind) bool { return x.used.count(k) < x.allowed[k] }

// byItself tries what a server can do, or what can be done to it, without a message.
func (x *expander) byItself(i int, s *server) {
	if !s.up {
		x.try(restart.of(s.id, 0), i, x.step(i, starts), -1, x.used)
		return
	}
	if s.role != raft.Leader || s.seen.ElectionTimer {
		x.count(timeout, i, timesOut, 0)
	}
	if s.role == raft.Leader {
		x.count(heartbeat, i, beats, 0)
		for _, other := range x.now {
			if x.may(transfer) && other != nil && other != s && s.seen.Configuration.Voters.Has(other.id) {
				x.count(transfer, i, transfers+input(other.id), uint32(other.id))
			}
		}
	}
	for made := range s.writes + 1 {
		x.count(crash, i, crashes+made, uint32(made))
	}
	for which := range s.writes {
		if which == 0 || !x.inTurn {
			x.try(flush.of(s.id, uint32(which)), i, x.step(i, flushes+which), -1, x.used)
		}
	}
	if x.may(snapshot) && min(int(s.seen.LastApplied), s.log.length) > int(s.seen.Log.SnapshotIndex) {
		x.count(snapshot, i, compacts, 0)
	}
}

// request tries what the client can ask, and ask once more.
func (x *expander) request() {
	n := x.used.count(ask)
	if n < x.allowed[ask] && (!x.needs[n] || x.past.client.open) {
		past := x.past
		if x.talks {
			h := *x.past
			h.client = h.client.asks(x.requests[n][0].msg, x.recalls)
			past = x.remember(h)
		}
		for i, s := range x.now {
			if s != nil && !x.paused.Has(s.id) {
				l := x.requests[n][i]
				x.send(ask.of(s.id, l.number), l, past, x.arrives[n], x.used.with(ask))
			}
		}
	}
	if x.may(retry) {
		for _, sent := range x.requests[:n] {
			for i, s := range x.now {
				if s != nil && !x.paused.Has(s.id) {
					x.send(retry.of(s.id, sent[i].number), sent[i], x.past, 0, x.used.with(retry))
				}
			}
		}
	}
}

// arrive tries that the k-th letter arrives.
func (x *expander) arrive(k int, l *letter) {
	m, i := deliver.of(l.to, l.number), int(l.to)-1
	if s := x.now[i]; s == nil || !s.up || s.gone {
		x.pass(m, k, x.used) // it is lost
	} else if did := x.step(i, firstLetter+input(l.number)); !x.isIdle(did, i) || x.talks && len(did.told) > 0 {
		x.try(m, i, did, k, x.used)
	}
}

// count tries what may happen so often.
func (x *expander) count(k kind, i int, in input, about uint32) {
	if x.may(k) {
		if did := x.step(i, in); !x.isIdle(did, i) {
			x.try(k.of(x.now[i].id, about), i, did, -1, x.used.with(k))
		}
	}
}

// isRepeated reports whether the same letter lies before the k-th one.
func (x *expander) isRepeated(k int) bool {
	for _, l := range x.under[:k] {
		if l == x.under[k] {
			return true
		}
	}
	return false
}
