package sqlite

import (
	"errors"
	"time"

	"raftplay/server/storage"
)

// sessionHeadEntryIndex is the index under which the entries table stores a session's head, the
// record that precedes entry 0.
const sessionHeadEntryIndex = -1

// sessionRecord is a session's row in the sessions table.
type sessionRecord struct {
	owner   string
	entries int
	bytes   int64
	used    int64
	sum     int64 // checksum of the last entry
}

// loadRecord reads a session's record. It returns ErrNotFound if the session does not exist, and a
// [storage.CorruptionError] if the session has entries but no record.
func (s *store) loadRecord(id string) (r sessionRecord, err error) {
	const recordQuery = "SELECT owner, entries, bytes, last_used, sum FROM sessions WHERE id = ?"
	err = s.scanRow(recordQuery, []any{id}, &r.owner, &r.entries, &r.bytes, &r.used, &r.sum)
	if err != storage.ErrNotFound {
		return r, err
	}

	// The entries of a removed session are not orphans, because they only await garbage collection.
	const orphansQuery = "SELECT EXISTS (SELECT * FROM entries WHERE session = ?1) " +
		"AND NOT EXISTS (SELECT * FROM removed WHERE session = ?1)"
	var hasOrphans bool
	if err := s.scanRow(orphansQuery, []any{id}, &hasOrphans); err != nil {
		return r, err
	}
	if hasOrphans {
		return r, &storage.CorruptionError{}
	}
	return r, storage.ErrNotFound
}

// maxCachedRecords limits the cache of records for recently written sessions.
const maxCachedRecords = 4096

// cacheRecord caches a session's current record. The cache is cleared when it is full or a
// transaction rolls back.
func (s *store) cacheRecord(id string, r sessionRecord) {
	if len(s.recordCache) >= maxCachedRecords {
		clear(s.recordCache)
	}
	s.recordCache[id] = r
}

// Create implements [storage.Store].
func (s *store) Create(id, owner string, head []byte) error {
	return s.submitJob(func() error {
		_, err := s.loadRecord(id)
		if err == nil {
			return storage.ErrExists
		}
		if err != storage.ErrNotFound {
			return err
		}

		if s.exceedsPinnedQuota(owner, head) {
			return storage.ErrFull
		}
		if err := s.deleteEntries(id); err != nil { // a removed session with this ID may have left entries behind
			return err
		}
		return s.insertSession(id, owner, head)
	})
}

// insertSession stores a session without entries under an unused ID, and evicts others if it needs their space.
func (s *store) insertSession(id, owner string, head []byte) error {
	bytes := int64(len(head)) + itemOverhead
	if err := s.ensureCapacity(bytes, id); err != nil {
		return err
	}

	sum := storage.ChainChecksum(0, id, sessionHeadEntryIndex, head)
	const insert = "INSERT INTO sessions (id, owner, entries, bytes, last_used, sum) VALUES (?, ?, 0, ?, ?, ?)"
	if _, err := s.execCached(insert, id, owner, bytes, s.now(), sum); err != nil {
		return err
	}

	const entryCount = 0 // The head does not count as an entry.
	s.guard.recordWrite(id, entryCount)
	s.usage.sessions++
	s.addOwnerUsage(owner, bytes)
	return s.insertEntry(id, sessionHeadEntryIndex, sum, head)
}

func (s *store) insertEntry(id string, index int, sum int64, entry []byte) error {
	_, err := s.execCached("INSERT INTO entries (session, entry_index, sum, entry) VALUES (?, ?, ?, ?)",
		id, index, sum, emptyIfNil(entry))
	return err
}

// emptyIfNil replaces a nil slice with an empty slice, because the driver binds nil as NULL.
func emptyIfNil(b []byte) []byte {
	if b == nil {
		return []byte{}
	}
	return b
}

// touchInterval is the minimum time between updates of a session's last-used time by Append. It
// avoids updating two indexes for every entry.
const touchInterval = int64(time.Minute)

// Append implements [storage.Store].
func (s *store) Append(id string, at *storage.Position, entry []byte) error {
	return s.writeSession(id, at, func(r sessionRecord) error {
		if s.exceedsPinnedQuota(r.owner, entry) {
			return storage.ErrFull
		}
		return s.appendEntry(id, r, entry)
	})
}

// writeSession passes a session's record to do, which must append an entry, and then advances at. It
// returns ErrConflict if the session does not end at that position. If it finds corruption, it marks
// the session as corrupt, so that later reads report it too.
func (s *store) writeSession(id string, at *storage.Position, do func(sessionRecord) error) error {
	var sum int64
	err := s.submitJob(func() error {
		r, err := s.loadRecordEndingAt(id, *at)
		if err != nil {
			return err
		}
		if err := do(r); err != nil {
			return err
		}
		sum = s.recordCache[id].sum // Appending the entry has cached the new record.
		return nil
	})
	if isCorruption(err) {
		s.corruptSessions.Store(id, true)
		return &storage.CorruptionError{}
	}
	if err != nil {
		return err
	}

	*at = storage.Position{Index: at.Index + 1, Checksum: storage.FormatChecksum(sum)}
	return nil
}

// appendEntry adds an entry to the session whose record is r, and caches the updated record.
func (s *store) appendEntry(id string, r sessionRecord, entry []byte) error {
	bytes := int64(len(entry)) + itemOverhead
	if err := s.ensureCapacity(bytes, id); err != nil {
		return err
	}

	index := r.entries
	r.entries++
	r.bytes += bytes
	r.sum = storage.ChainChecksum(r.sum, id, index, entry)
	if err := s.insertEntry(id, index, r.sum, entry); err != nil {
		return err
	}
	const update = "UPDATE sessions SET entries = ?, bytes = ?, sum = ? WHERE id = ?"
	if _, err := s.execCached(update, r.entries, r.bytes, r.sum, id); err != nil {
		return err
	}
	s.guard.recordWrite(id, r.entries)
	s.addOwnerUsage(r.owner, bytes)

	// The last-used time is indexed, so it is not updated for every entry.
	if now := s.now(); now-r.used >= touchInterval {
		if err := s.touch(id); err != nil {
			return err
		}
		r.used = now
	}
	s.cacheRecord(id, r)
	return nil
}

// loadRecordEndingAt returns a session's record, or ErrConflict if the session does not end at the
// given position.
func (s *store) loadRecordEndingAt(id string, at storage.Position) (r sessionRecord, err error) {
	r, cached := s.recordCache[id]
	if !cached {
		r, err = s.loadRecord(id)
	}
	if err != nil {
		return r, err
	}

	hasOtherHistory := at.Checksum != "" && at.Checksum != storage.FormatChecksum(r.sum)
	if r.entries != at.Index || hasOtherHistory {
		return r, storage.ErrConflict
	}
	return r, nil
}

// Touch implements [storage.Store].
func (s *store) Touch(ids ...string) error {
	return s.submitJob(func() error {
		for _, id := range ids {
			if err := s.touch(id); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *store) touch(id string) error {
	_, err := s.execCached("UPDATE sessions SET last_used = ? WHERE id = ?", s.now(), id)
	return err
}

// Delete implements [storage.Store]. It waits until all of the session's entries are deleted.
func (s *store) Delete(id string) error {
	err := s.submitJob(func() error {
		err := s.removeSession(id)
		lacksRecord := err == storage.ErrNotFound || errors.As(err, new(*storage.CorruptionError))
		if !lacksRecord {
			return err
		}

		// A session can have entries even without a record.
		s.guard.recordWrite(id, markRemoved)
		return s.deleteEntries(id)
	})
	if err != nil {
		return err
	}

	s.finishGarbageCollection()
	return nil
}

// finishGarbageCollection waits until the entries of all removed sessions are deleted, and then scrubs the WAL.
// Every transaction collects one batch of garbage, so it only has to keep submitting jobs.
func (s *store) finishGarbageCollection() {
	for done := false; !done; {
		err := s.submitJob(func() error {
			done = !s.hasGarbage
			s.needsScrub = done // The writer acts on this flag after it commits the job.
			return nil
		})
		if err != nil {
			return // Garbage collection resumes when the store is reopened.
		}
	}
}
