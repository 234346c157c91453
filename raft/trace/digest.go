package trace

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"math"
	"slices"
)

// Digest is a compact hash of a range of events. It can show later whether a replay produces the
// same events and, if not, approximately where the replay diverges. It covers the encoding of
// [Event.AppendCanonical], so it ignores text, notes and causes.
type Digest struct {
	Events int    // Events is the number of events covered.
	Sum    []byte // Sum is the hash of all covered events, truncated to [sumSize] bytes.
	// Checks holds one byte of the running hash at up to [maxChecks] evenly spaced events, which
	// helps to locate a divergence.
	Checks []byte
}

const (
	sumSize   = 8
	maxChecks = 240
)

// checkInterval returns the number of events between two check bytes in a digest that covers the
// given number of events.
func checkInterval(events int) int { return max(1, (events+maxChecks-1)/maxChecks) }

// Digest returns the digest of the events from+1 through to. It takes time linear in the number of
// events, and calls pause after each event so that the caller can yield the CPU.
func (j *Journal) Digest(from, to int, pause func()) Digest {
	d := Digest{Events: to - from}
	interval := checkInterval(d.Events)
	d.Sum = j.hashEvents(from, to, func(n int, sum func() []byte) bool {
		if n%interval == 0 {
			d.Checks = append(d.Checks, sum()[0]) // One byte of the running hash helps to locate a divergence.
		}
		pause()
		return true
	})
	return d
}

// hashEvents hashes the events from+1 through to and returns the truncated hash. After the n-th
// event it calls visit, which can read the running hash and returns false to stop early.
func (j *Journal) hashEvents(from, to int, visit func(n int, sum func() []byte) bool) []byte {
	h := sha256.New()
	var buf [sha256.Size]byte
	runningSum := func() []byte { return h.Sum(buf[:0]) }

	var encoded []byte
	for seq := from + 1; seq <= to; seq++ {
		encoded = j.Event(seq).AppendCanonical(encoded[:0])
		h.Write(encoded)
		if !visit(seq-from, runningSum) {
			break
		}
	}
	return h.Sum(nil)[:sumSize]
}

// FindDivergence compares the events of j after event from with the digest. It returns the range of event numbers that
// contains the first difference, or 0, 0 if all events match. The intermediate checksums are only one byte long, so
// with probability 1/256 the difference lies before the returned range.
func (d Digest) FindDivergence(j *Journal, from int) (first, last int) {
	available := j.Len() - from
	end := from + min(d.Events, available)
	lastPassed, failed, sum := d.verifyChecks(j, from, end)

	first = lastPassed + 1
	switch {
	case failed != 0:
		last = failed
	case d.Events != available: // The first event that only one side has is certain to differ.
		last = end + 1
	case slices.Equal(sum, d.Sum):
		return 0, 0
	case lastPassed == end: // Every check matches but the sum does not, so the difference could be anywhere.
		first, last = from+1, end
	default: // The difference follows the last check.
		last = end
	}
	return first, max(last, from+1) // The range has an event even if none was compared.
}

// verifyChecks hashes the events from+1 through to, until the running hash contradicts one of d.Checks. lastPassed is
// the event of the last check that passed, or from. failed is the event of the check that failed, or 0. sum is the hash
// of the events that were read.
func (d Digest) verifyChecks(j *Journal, from, to int) (lastPassed, failed int, sum []byte) {
	interval := checkInterval(d.Events)
	lastPassed = from
	sum = j.hashEvents(from, to, func(n int, runningSum func() []byte) (shouldContinue bool) {
		if n%interval != 0 {
			return true
		}

		// A check is the first byte of the running hash at the end of an interval.
		check := n/interval - 1
		if check >= len(d.Checks) || d.Checks[check] != runningSum()[0] {
			failed = from + n
			return false
		}
		lastPassed = from + n
		return true
	})
	return lastPassed, failed, sum
}

// AppendBinary appends the binary encoding of d to b and returns the extended slice. The encoding
// is d.Events as a uvarint, followed by the bytes of d.Sum and d.Checks. The error is always nil.
func (d Digest) AppendBinary(b []byte) ([]byte, error) {
	b = binary.AppendUvarint(b, uint64(d.Events))
	b = append(b, d.Sum...)
	return append(b, d.Checks...), nil
}

var errInvalidDigest = errors.New("the event digest is missing or malformed")

// UnmarshalBinary decodes the output of [Digest.AppendBinary]. It returns an error unless b
// contains exactly one digest.
func (d *Digest) UnmarshalBinary(b []byte) error {
	// The number of events is followed by the sum, and then by one byte for each check.
	events, n := binary.Uvarint(b)
	if n <= 0 || events > math.MaxInt32 {
		return errInvalidDigest
	}
	checks := int(events) / checkInterval(int(events))
	if len(b) != n+sumSize+checks {
		return errInvalidDigest
	}

	*d = Digest{Events: int(events), Sum: slices.Clone(b[n : n+sumSize])}
	if checks > 0 {
		d.Checks = slices.Clone(b[n+sumSize:])
	}
	return nil
}

// MarshalText encodes the digest as unpadded base64url.
func (d Digest) MarshalText() ([]byte, error) {
	b, err := d.AppendBinary(nil)
	return base64.RawURLEncoding.AppendEncode(nil, b), err
}

// UnmarshalText decodes the output of [Digest.MarshalText]. It returns an error if text is not a
// valid digest.
func (d *Digest) UnmarshalText(text []byte) error {
	b, err := base64.RawURLEncoding.DecodeString(string(text))
	if err != nil {
		return errInvalidDigest
	}
	return d.UnmarshalBinary(b)
}
