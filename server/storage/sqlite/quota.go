package sqlite

import "raftplay/server/storage"

// itemOverhead is the number of bytes charged for each head, entry or blob in addition to its
// length. It approximates the size of keys, indexes and page structure.
const itemOverhead = 64

// usage counts the sessions and blobs in a store and their sizes.
type usage struct {
	sessions, blobs         int
	sessionBytes, blobBytes int64
	pinnedBytes             int64 // part of sessionBytes that is pinned
}

func (s usage) bytes() int64 { return s.sessionBytes + s.blobBytes }

// fairShareDivisor defines an owner's fair share as the capacity divided by this number. The
// sessions of owners that exceed their share are evicted first.
const fairShareDivisor = 16

// ownerLedger tracks the bytes stored by each owner.
type ownerLedger struct {
	maxBytes     int64            // capacity of the store
	bytesByOwner map[string]int64 // total size of each owner's sessions
	// overShare is the set of unpinned owners that use more than their fair share of the capacity.
	overShare map[string]bool
}

// add adjusts an owner's total by bytes, which may be negative.
func (s *ownerLedger) add(owner string, bytes int64) {
	s.bytesByOwner[owner] += bytes
	delete(s.overShare, owner)
	switch total := s.bytesByOwner[owner]; {
	case total > s.maxBytes/fairShareDivisor && !storage.IsPinned(owner):
		s.overShare[owner] = true
	case total == 0:
		delete(s.bytesByOwner, owner)
	}
}

// largestOverShare returns the preferred or the ordinary owner that stores the most bytes. found is false
// if no owner of that kind exceeds its fair share.
func (s *ownerLedger) largestOverShare(isPreferred bool) (owner string, found bool) {
	for candidate := range s.overShare {
		if storage.IsPreferred(candidate) != isPreferred {
			continue
		}
		bytes, largest := s.bytesByOwner[candidate], s.bytesByOwner[owner]
		winsTie := bytes == largest && candidate < owner // The result must not depend on the order of the map.
		if !found || bytes > largest || winsTie {
			owner, found = candidate, true
		}
	}
	return owner, found
}

// usageDelta is a change in the number of bytes that an owner stores.
type usageDelta struct {
	owner string
	bytes int64
}

// addOwnerUsage adds bytes to an owner's usage, and logs the change so that a rollback can undo it.
func (s *store) addOwnerUsage(owner string, bytes int64) {
	s.usage.sessionBytes += bytes
	if storage.IsPinned(owner) {
		s.usage.pinnedBytes += bytes
	}
	s.ledger.add(owner, bytes)
	s.undoLog = append(s.undoLog, usageDelta{owner, bytes})
}

// exceedsPinnedQuota reports whether owner is pinned and has no room for one more item with the given content.
func (s *store) exceedsPinnedQuota(owner string, content []byte) bool {
	if !storage.IsPinned(owner) {
		return false
	}
	bytes := int64(len(content)) + itemOverhead
	return !storage.FitsPinned(s.ledger.bytesByOwner[owner]+bytes, s.usage.pinnedBytes+bytes, s.ledger.maxBytes)
}

// ensureCapacity evicts sessions until the store has room for the given number of additional bytes.
// It never evicts the session exceptID. It returns ErrFull if eviction cannot free enough space.
func (s *store) ensureCapacity(bytes int64, exceptID string) error {
	// A write that can never fit must not evict anything.
	unevictable := s.usage.blobBytes + s.usage.pinnedBytes
	if unevictable+bytes > s.ledger.maxBytes {
		return storage.ErrFull
	}

	for s.usage.bytes()+bytes > s.ledger.maxBytes {
		id, err := s.nextSessionToEvict(exceptID)
		if err == storage.ErrNotFound {
			return storage.ErrFull
		}
		if err != nil {
			return err
		}
		if err := s.evictSession(id); err != nil {
			return err
		}
	}
	return nil
}

// nextSessionToEvict returns the session to evict next under the policy described at
// [storage.Store]. It returns ErrNotFound if there is no unpinned session other than exceptID.
func (s *store) nextSessionToEvict(exceptID string) (id string, err error) {
	if id, err = s.nextSessionOfKind(false, exceptID); err != storage.ErrNotFound {
		return id, err
	}
	return s.nextSessionOfKind(true, exceptID)
}

// nextSessionOfKind returns the preferred or the ordinary session to evict next, or ErrNotFound. That is the least
// recently used session of the owner that is furthest over its share, or else of any owner. It is never exceptID.
// The caller must ask for a preferred session only if no ordinary one is left.
func (s *store) nextSessionOfKind(isPreferred bool, exceptID string) (id string, err error) {
	if owner, found := s.ledger.largestOverShare(isPreferred); found {
		err = s.scanRow("SELECT id FROM sessions WHERE owner = ? AND id <> ? ORDER BY last_used LIMIT 1",
			[]any{owner, exceptID}, &id)
		if err != storage.ErrNotFound {
			return id, err
		}
	}

	// Pinned owners start with "+", and preferred ones with "!". Each condition matches a partial index.
	kind := "owner NOT GLOB '[+!]*'"
	if isPreferred {
		kind = "owner NOT GLOB '+*'" // No ordinary session is left.
	}
	query := "SELECT id FROM sessions WHERE id <> ? AND " + kind + " ORDER BY last_used LIMIT 1"
	err = s.scanRow(query, []any{exceptID}, &id)
	return id, err
}

// ListPinned implements [storage.Store].
func (s *store) ListPinned() (pinned []storage.PinnedSession, err error) {
	err = s.submitJob(func() error {
		pinned = nil // The job runs again if its batch fails.
		rows, err := s.query("SELECT id, bytes, ? - last_used FROM sessions WHERE owner GLOB '+*'", s.now())
		if err != nil {
			return err
		}
		defer rows.Close()

		for rows.Next() {
			var p storage.PinnedSession
			if err := rows.Scan(&p.ID, &p.Bytes, &p.Idle); err != nil {
				return wrapScanError(err)
			}
			pinned = append(pinned, p)
		}
		return rows.Err()
	})
	return pinned, translateCorruption(err)
}

// loadUsage computes the total and per-owner usage from the database.
func (s *store) loadUsage() error {
	const blobsQuery = "SELECT count(*), coalesce(sum(length(blob) + ?), 0) FROM blobs"
	if err := s.queryRow(blobsQuery, itemOverhead).Scan(&s.usage.blobs, &s.usage.blobBytes); err != nil {
		return err
	}

	rows, err := s.query("SELECT owner, count(*), sum(bytes) FROM sessions NOT INDEXED GROUP BY owner")
	if err != nil {
		return err
	}
	defer rows.Close()

	for rows.Next() {
		var owner string
		var sessions int
		var bytes int64
		if err := rows.Scan(&owner, &sessions, &bytes); err != nil {
			return err
		}
		s.usage.sessions += sessions
		s.addOwnerUsage(owner, bytes)
	}
	return rows.Err()
}
