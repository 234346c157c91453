package explore

import "raftplay/raft"

// isOvertaking reports whether an earlier letter goes the same way as the k-th one.
func (x *expander) isOvertaking(k int) bool { return x.ahead(x.under[:k], x.under[k]) != nil }

// ahead returns the last of some letters that goes the same way as another one, if they keep their order.
func (x *expander) ahead(letters []*letter, l *letter) *letter {
	if !x.inOrder {
		return nil
	}
	for i := len(letters) - 1; i >= 0; i-- {
		if letters[i].from == l.from && letters[i].to == l.to {
			return letters[i]
		}
	}
	return nil
}

// sumsOfLetter returns what a letter adds to the sums of a state behind another one that goes the same way, if there is one. The
// next call changes it.
func (x *expander) sumsOfLetter(l, ahead *letter) []sum {
	own := x.world.sumsOfLetter(l)
	if ahead == nil {
		return own
	}
	x.behind = x.behind[:0]
	for i, other := range x.world.sumsOfLetter(ahead) {
		x.behind = append(x.behind, sum{raft.Mix(own[i].first, other.first), raft.Mix(other.second, own[i].second)})
	}
	return x.behind
}

// remove takes the k-th letter out of the sums. If letters keep their order it is the first on its way, and the next
// one is that now.
func (x *expander) remove(k int) {
	gone := x.under[k]
	take(x.changed(), x.sumsOfLetter(gone, nil))
	if !x.inOrder {
		return
	}
	for _, next := range x.under[k+1:] {
		if next.from == gone.from && next.to == gone.to {
			take(x.changed(), x.sumsOfLetter(next, gone))
			add(x.changed(), x.sumsOfLetter(next, nil))
			return
		}
	}
}

// replace takes the k-th letter out of the sums, if k is not negative, and adds those that are sent: each behind those under way and
// those sent before it.
func (x *expander) replace(k int, sent []*letter) {
	if k >= 0 {
		x.remove(k)
	}
	for at, l := range sent {
		ahead := x.ahead(sent[:at], l)
		if ahead == nil {
			ahead = x.ahead(x.under, l)
		}
		add(x.changed(), x.sumsOfLetter(l, ahead))
	}
}
