package explore

import (
	"math"

	"raftplay/raft"
)

// sum is added up over all parts of a state: those of the servers, of the letters under way, and
// of what is remembered. So what one move changes is all that need be counted. Its halves are no array, which the compiler would
// never keep in registers.
type sum struct{ first, second uint64 }

func (p print) sum() sum {
	return sum{raft.Mix(p[0], 0x6a09e667f3bcc908), raft.Mix(p[1], 0xbb67ae8584caa73b)}
}

// part returns the part of those visited that a state belongs to.
func (s sum) part() int { return int(s.second & (parts - 1)) }

// add adds to each of these sums one of those.
func add(to, sums []sum) {
	to = to[:len(sums)]
	for i, s := range sums {
		to[i] = sum{to[i].first + s.first, to[i].second + s.second}
	}
}

// take takes one of those from each of these sums.
func take(from, sums []sum) {
	from = from[:len(sums)]
	for i, s := range sums {
		from[i] = sum{from[i].first - s.first, from[i].second - s.second}
	}
}

// least returns the sum by which a state is known: the least of those that it has under all names that the servers can
// have. What its last step adds to them comes now.
func least(sums, step []sum, after used) sum {
	step = step[:len(sums)]
	first, second := uint64(math.MaxUint64), uint64(0)
	for i, s := range sums {
		a, b := s.first+step[i].first, s.second+step[i].second
		if a < first { // no more than this, so that it needs no jump: nobody could foretell it
			first, second = a, b
		}
	}
	return sum{first + raft.Mix(uint64(after), 0xa54ff53a5f1d36f1), second + raft.Mix(uint64(after), 0x510e527fade682d1)}
}
