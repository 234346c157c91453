package sqlite

import (
	"fmt"
	"time"

	"raftplay/server/storage"
)

// pruneBatchSize is the number of sessions pruned per transaction, which bounds how long other
// writes wait.
const pruneBatchSize = 64

// Prune implements [storage.Store]. It also evicts sessions if the capacity has been lowered, and
// returns the freed space to the file system.
func (s *store) Prune(maxIdle time.Duration) (pruned int, err error) {
	// Each batch is a separate job, so that other writes can run in between.
	for more := true; more; {
		err := s.submitJob(func() (err error) {
			if err := s.saveClock(); err != nil {
				return err
			}
			cutoff := s.lastTick - int64(maxIdle)
			more, err = s.pruneBatch(cutoff)
			return err
		})
		if err != nil {
			return 0, err
		}
	}

	// The count includes the sessions that writes have evicted since the previous call.
	err = s.submitJob(func() error {
		pruned = s.evicted
		s.evicted = 0
		return nil
	})
	if err == nil && pruned > 0 {
		err = s.shrinkFile()
	}
	return pruned, err
}

// pruneBatch removes up to pruneBatchSize sessions that were last used before cutoff or that exceed
// the capacity. It reports whether more work remains.
func (s *store) pruneBatch(cutoff int64) (more bool, err error) {
	for range pruneBatchSize {
		id, err := s.nextSessionToPrune(cutoff)
		if err == storage.ErrNotFound {
			return s.hasGarbage, nil // Each further transaction deletes some entries of the removed sessions.
		}
		if err != nil {
			return false, err
		}
		if err := s.evictSession(id); err != nil {
			return false, err
		}
	}
	return true, nil
}

// nextSessionToPrune returns an unpinned session that was last used before cutoff, or else one to evict if the store
// exceeds its capacity. It returns ErrNotFound if there is neither.
func (s *store) nextSessionToPrune(cutoff int64) (id string, err error) {
	const oldestUnpinned = "SELECT id, last_used FROM sessions WHERE owner NOT GLOB '+*' ORDER BY last_used LIMIT 1"
	var lastUsed int64
	err = s.scanRow(oldestUnpinned, nil, &id, &lastUsed)
	switch {
	case err != nil:
		return "", err
	case lastUsed < cutoff:
		return id, nil
	case s.usage.bytes() > s.ledger.maxBytes:
		return s.nextSessionToEvict("")
	}
	return "", storage.ErrNotFound
}

// evictSession removes a session that must exist, and counts it in the total that Prune returns.
func (s *store) evictSession(id string) error {
	err := s.removeSession(id)
	if err == storage.ErrNotFound {
		return fmt.Errorf("%w: an index refers to a missing session", errCorruptRow)
	}
	s.evicted++
	return err
}

// deleteBatchSize is the number of entries deleted per transaction. A longer session is deleted
// over several transactions.
const deleteBatchSize = 500

// removeSession deletes a session, or returns ErrNotFound if it does not exist. If the session has
// more than deleteBatchSize entries, it leaves them for [store.collectGarbage].
func (s *store) removeSession(id string) error {
	r, err := s.loadRecord(id)
	if err != nil {
		return err
	}
	if _, err := s.execCached("DELETE FROM sessions WHERE id = ?", id); err != nil {
		return err
	}

	delete(s.recordCache, id)
	s.guard.recordWrite(id, markRemoved)
	s.usage.sessions--
	s.addOwnerUsage(r.owner, -r.bytes)

	if r.entries <= deleteBatchSize {
		return s.deleteEntries(id)
	}
	s.hasGarbage = true
	_, err = s.execCached("INSERT INTO removed (session, entries) VALUES (?, ?)", id, r.entries)
	return err
}

// deleteEntries deletes the head and all entries of a session, and clears its row in the removed
// table.
func (s *store) deleteEntries(id string) error {
	_, err := s.execCached("DELETE FROM entries WHERE session = ?", id)
	if err == nil {
		_, err = s.execCached("DELETE FROM removed WHERE session = ?", id)
	}
	return err
}

// collectGarbage deletes the last deleteBatchSize entries of one removed session.
func (s *store) collectGarbage() error {
	var id string
	var entries int
	err := s.scanRow("SELECT session, entries FROM removed LIMIT 1", nil, &id, &entries)
	if err == storage.ErrNotFound {
		s.hasGarbage = false
		return nil
	}
	if err != nil {
		return err
	}

	remaining := entries - deleteBatchSize
	if remaining <= 0 {
		return s.deleteEntries(id)
	}
	if _, err := s.execCached("DELETE FROM entries WHERE session = ? AND entry_index >= ?", id, remaining); err != nil {
		return err
	}
	_, err = s.execCached("UPDATE removed SET entries = ? WHERE session = ?", remaining, id)
	return err
}

// shrinkFile returns free pages to the file system, using several short transactions.
func (s *store) shrinkFile() error {
	freePages := -1 // not known yet
	for {
		previous := freePages
		err := s.submitJob(func() error {
			if err := s.vacuum(); err != nil {
				return err
			}
			return s.scanRow("PRAGMA freelist_count", nil, &freePages)
		})
		if err != nil {
			return err
		}

		madeProgress := freePages != previous
		if freePages == 0 || !madeProgress {
			return nil
		}
	}
}

// vacuum releases up to 512 free pages (2 MB).
func (s *store) vacuum() error {
	stmt, err := s.prepareCached("PRAGMA incremental_vacuum(512)")
	if err != nil {
		return err
	}
	rows, err := stmt.Query()
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() { // SQLite frees one page for each row read
	}
	return rows.Err()
}
