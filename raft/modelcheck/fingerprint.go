package modelcheck

import (
	"math"

	"raftplay/raft"
)

// fingerprint is a 128-bit hash of a global state. It is the sum of the hashes of the state's
// nodes, messages and history, so a step can update it incrementally. It is a struct because the
// compiler does not keep arrays in registers.
type fingerprint struct{ first, second uint64 }

func (p hash128) fingerprint() fingerprint {
	return fingerprint{raft.Mix(p[0], 0x6a09e667f3bcc908), raft.Mix(p[1], 0xbb67ae8584caa73b)}
}

// shard returns the shard of the visited set that stores the fingerprint.
func (s fingerprint) shard() int { return int(s.second & (shardCount - 1)) }

// addFingerprints adds src to dst element by element.
func addFingerprints(dst, src []fingerprint) {
	dst = dst[:len(src)]
	for i, s := range src {
		dst[i] = fingerprint{dst[i].first + s.first, dst[i].second + s.second}
	}
}

// subtractFingerprints subtracts src from dst element by element.
func subtractFingerprints(dst, src []fingerprint) {
	dst = dst[:len(src)]
	for i, s := range src {
		dst[i] = fingerprint{dst[i].first - s.first, dst[i].second - s.second}
	}
}

// These are the widths in bits of small values that share a word before they are hashed.
const (
	nodeIDBits  = 8
	nodeSetBits = 16
	statusBits  = 8 // a node ID or a role, followed by a flag
	halfBits    = 32
)

// canonicalFingerprint returns the fingerprint that identifies a state up to symmetry. It takes the
// minimum of fingerprints[i]+delta[i] over all node permutations i, and mixes in the budget usage.
func canonicalFingerprint(fingerprints, delta []fingerprint, usage budgetUsage) fingerprint {
	delta = delta[:len(fingerprints)] // This removes the bounds check from the loop.
	first, second := uint64(math.MaxUint64), uint64(0)
	for i, fp := range fingerprints {
		// Keep this simple enough to compile to conditional moves, because the branch is unpredictable.
		sumFirst, sumSecond := fp.first+delta[i].first, fp.second+delta[i].second
		if sumFirst < first {
			first, second = sumFirst, sumSecond
		}
	}

	const firstSalt, secondSalt = 0xa54ff53a5f1d36f1, 0x510e527fade682d1
	return fingerprint{
		first:  first + raft.Mix(uint64(usage), firstSalt),
		second: second + raft.Mix(uint64(usage), secondSalt),
	}
}
