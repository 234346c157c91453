package kv

import (
	"cmp"
	"slices"
	"time"

	"raftplay/server/storage"
)

// fairShareDivisor defines an owner's fair share as the capacity divided by this number.
const fairShareDivisor = 16

// enforceCapacity evicts sessions other than keep, which may be nil, until the totals fit the
// capacity. It then writes the totals. It returns ErrFull if eviction cannot free enough space.
func (tx *transaction) enforceCapacity(keep *record) error {
	if tx.totals.bytes() > tx.maxBytes {
		candidates := tx.allRecords()
		if keep != nil {
			candidates = slices.DeleteFunc(candidates, func(r record) bool { return r.id == keep.id })
		}
		fits := tx.evictUntilFits(candidates, keep)
		if !fits {
			return storage.ErrFull
		}
	}
	tx.putTotals()
	return nil
}

// fitsPinned reports whether a pinned owner has room for the given number of additional bytes.
func (tx *transaction) fitsPinned(owner string, bytes int64) bool {
	own, total := bytes, bytes
	for _, r := range tx.allRecords() {
		if storage.IsPinned(string(r.Owner)) {
			total += r.Bytes
		}
		if string(r.Owner) == owner {
			own += r.Bytes
		}
	}
	return storage.FitsPinned(own, total, tx.maxBytes)
}

// ListPinned implements [storage.Store].
func (s *store) ListPinned() (pinned []storage.PinnedSession, err error) {
	err = s.transact(func(tx *transaction) error {
		pinned = nil // The transaction can run twice.
		for _, r := range tx.allRecords() {
			if storage.IsPinned(string(r.Owner)) {
				pinned = append(pinned, storage.PinnedSession{ID: r.id, Bytes: r.Bytes, Idle: tx.totals.Clock - r.Used})
			}
		}
		return nil
	})
	return pinned, err
}

// rank orders unpinned sessions for eviction, which starts with the lowest rank.
func (r record) rank() int {
	if storage.IsPreferred(string(r.Owner)) {
		return 1
	}
	return 0
}

// evictUntilFits evicts candidates under the policy described at [storage.Store], and reports
// whether the totals then fit the capacity. keep, if not nil, counts toward its owner's share.
func (tx *transaction) evictUntilFits(candidates []record, keep *record) bool {
	candidates = slices.DeleteFunc(candidates, func(r record) bool { return storage.IsPinned(string(r.Owner)) })
	slices.SortStableFunc(candidates, func(a, b record) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(a.Used, b.Used))
	})

	ownerBytes := map[string]int64{}
	if keep != nil {
		ownerBytes[string(keep.Owner)] = keep.Bytes
	}
	for _, r := range candidates {
		ownerBytes[string(r.Owner)] += r.Bytes
	}

	for tx.totals.bytes() > tx.maxBytes && len(candidates) > 0 {
		next := chooseVictim(candidates, ownerBytes, tx.maxBytes/fairShareDivisor)
		victim := candidates[next]
		candidates = slices.Delete(candidates, next, next+1)
		ownerBytes[string(victim.Owner)] -= victim.Bytes
		tx.removeSession(victim)
		tx.evicted++
	}
	return tx.totals.bytes() <= tx.maxBytes
}

// chooseVictim returns the index of the next session to evict. candidates must be sorted by rank and then by last
// use. Within the lowest rank, the victim is the first session of the largest owner that has more than fairShare
// bytes. If there is no such owner, it is the first session.
func chooseVictim(candidates []record, ownerBytes map[string]int64, fairShare int64) int {
	lowestRank := candidates[0].rank()
	victim := 0
	largest := fairShare
	for i, r := range candidates {
		if bytes := ownerBytes[string(r.Owner)]; bytes > largest && r.rank() == lowestRank {
			victim = i
			largest = bytes
		}
	}
	return victim
}

// Prune implements [storage.Store]. It also evicts sessions if the capacity has been lowered.
func (s *store) Prune(maxIdle time.Duration) (pruned int, err error) {
	err = s.transact(func(tx *transaction) error {
		var active []record
		for _, r := range tx.allRecords() {
			if tx.totals.Clock-r.Used > maxIdle && !storage.IsPinned(string(r.Owner)) {
				tx.removeSession(r)
				tx.evicted++
			} else {
				active = append(active, r)
			}
		}

		tx.recountSessions(active)
		tx.evictUntilFits(active, nil)
		tx.putTotals()
		return nil
	})
	if err != nil {
		return 0, err
	}

	// The count includes the sessions that writes have evicted since the previous call.
	s.mu.Lock()
	defer s.mu.Unlock()
	pruned = s.evicted
	s.evicted = 0
	return pruned, nil
}
