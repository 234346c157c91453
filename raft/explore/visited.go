package explore

import (
	"math/bits"
	"slices"
)

// parts is how many those visited have, in which states are looked up side by side.
const parts = 16

// visited is a part of the states that a search has been in: those whose sums end alike. Each takes at most 40 bytes,
// with the way to it, and while there come to be more, too. What is needed no more is used again at once, and never left
// to the garbage collector: it lets as much lie about as is in use.
type visited struct {
	// The sums are there in order, that of their second halves first, each at its home or as soon as possible behind it, and
	// zeros between them. So a search for one ends early, whether it is there or not, and mostly where it begins.
	sums []sumPage
	// homes is how many there are, over which second halves are spread evenly. Behind the last of them is more room, and
	// the very last place is always free.
	homes   uint64
	len     uint32
	pause   func()   // called now and then while it grows
	fetched uint64   // is never read: it keeps the compiler from leaving out what fetch does
	_       [64]byte // the next part is another worker's: see [apart]
}

const (
	sumsPerPage = 1 << 12
	behind      = 64 // places after the last home
)

// A page is a slice, and no array behind a pointer: before an array is used its beginning is looked at, which is far away.
type sumPage []sum

func (v *visited) at(place uint64) *sum { return &v.sums[place/sumsPerPage][place%sumsPerPage] }

func (v *visited) home(s sum) uint64 {
	home, _ := bits.Mul64(s.second, v.homes)
	return home
}

// batch is how many states are looked up at once.
const batch = 64

// sift adds states, and puts zero in the place of those that were visited before.
func (v *visited) sift(sums []sum) {
	for some := range slices.Chunk(sums, batch) {
		v.fetch(some)
		for i, s := range some {
			if !v.add(s) {
				some[i] = sum{}
			}
		}
	}
}

// fetch brings the places near where a batch of states can be: memory is slow, but it finds many things in the time of
// one. So the places are worked out first, and then all are looked at in a loop that does nothing else.
func (v *visited) fetch(sums []sum) {
	if v.len == 0 {
		return
	}
	var places [2 * batch]*sum
	for i, s := range sums {
		home := v.home(s)
		places[2*i], places[2*i+1] = v.at(home), v.at(home+3) // four lie side by side
	}
	fetched := uint64(0)
	for _, place := range places[:2*len(sums)] {
		fetched += place.second
	}
	v.fetched = fetched
}

// find returns where a state is, or would be.
func (v *visited) find(s sum) (place uint64, known bool) {
	for place = v.home(s); ; place++ {
		is := v.at(place)
		if is.second > s.second || is.second == s.second && is.first >= s.first || *is == (sum{}) {
			return place, *is == s
		}
	}
}

// has reports whether a state was visited.
func (v *visited) has(s sum) bool {
	if v.len == 0 {
		return false
	}
	_, known := v.find(s)
	return known
}

// add adds a state, unless it was visited before.
func (v *visited) add(s sum) (added bool) {
	if uint64(v.len) >= v.homes/5*4 {
		v.grow()
	}
	place, known := v.find(s)
	if known {
		return false
	}
	for ; s != (sum{}); place++ { // those behind it move on
		is := v.at(place)
		s, *is = *is, s
	}
	if v.isFull() {
		v.grow()
	}
	v.len++
	return true
}

// isFull reports whether the last place is taken.
func (v *visited) isFull() bool { return *v.at(uint64(len(v.sums))*sumsPerPage - 1) != (sum{}) }

// grow makes two fifths more room. The sums keep their order: so it goes through them once, and the pages that it has read
// are those that it writes next.
func (v *visited) grow() {
	old := v.sums
	pages := len(old) + max(1, 2*len(old)/5)
	v.sums, v.homes = make([]sumPage, 0, pages+1), uint64(pages)*sumsPerPage-behind
	var free []sumPage
	more := func() {
		if last := len(free) - 1; last >= 0 {
			v.sums, free = append(v.sums, free[last]), free[:last]
		} else {
			v.sums = append(v.sums, make(sumPage, sumsPerPage))
		}
	}
	next, read := uint64(0), make(sumPage, sumsPerPage)
	for _, page := range old {
		v.pause()
		copy(read, page)
		clear(page)
		free = append(free, page)
		for _, s := range read {
			if s == (sum{}) {
				continue
			}
			next = max(next, v.home(s))
			for next >= uint64(len(v.sums))*sumsPerPage {
				more()
			}
			*v.at(next) = s
			next++
		}
	}
	for len(v.sums) < pages || v.isFull() {
		more()
	}
}

// lately are the states that one worker has met last. Moves that do not know of each other lead to the same state soon after each
// other: most look-ups end here, in memory that is near.
type lately []sum

const statesLately = 1 << 13

// meets reports whether a state was met lately, as it is from now on. Without room, none was.
func (l lately) meets(s sum) (again bool) {
	if len(l) == 0 {
		return false
	}
	last := &l[s.first%statesLately]
	again, *last = *last == s, s
	return again
}
