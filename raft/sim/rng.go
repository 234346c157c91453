package sim

import "raftplay/raft"

// rng is a SplitMix64 pseudorandom number generator (Steele, Lea and Flood, "Fast Splittable
// Pseudorandom Number Generators"). The simulator has its own generator so that changes to the
// standard library cannot alter recorded runs.
type rng uint64

func (r *rng) next() uint64 {
	*r += 0x9e3779b97f4a7c15
	z := uint64(*r)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// intN returns a random number in [0, n).
func (r *rng) intN(n int) int { return int(r.next() % uint64(n)) }

// between returns a random number in [low, high]. If the range has only one value, the generator's
// state does not advance.
func (r *rng) between(low, high int64) int64 {
	if high <= low {
		return low
	}
	return low + int64(r.next()%uint64(high-low+1))
}

// chance returns true with a probability of perMille/1000. If perMille is 0, the generator's state
// does not advance.
func (r *rng) chance(perMille int) bool { return perMille > 0 && r.intN(1000) < perMille }

// newRNG returns a generator for seed. It hashes the seed, because users tend to pick small
// numbers.
func newRNG(seed uint64) rng { return rng(raft.Mix(seed, 0x5241465450)) }
