package sqlite

import (
	"fmt"
	"time"

	"raftplay/server/storage"
)

// Rewrite implements [storage.Store]. entries holds a replacement for each existing entry, followed by one new entry.
func (s *store) Rewrite(id string, at *storage.Position, entries [][]byte) error {
	last := len(entries) - 1
	if last != at.Index {
		return storage.ErrConflict
	}

	return s.writeSession(id, at, func(r sessionRecord) error {
		return s.rewriteSession(id, r, entries[:last], entries[last])
	})
}

// rewriteSession replaces all entries of the session whose record is r, and then appends one more.
func (s *store) rewriteSession(id string, r sessionRecord, replacements [][]byte, appended []byte) error {
	headBytes, headSum, err := s.measureHead(id)
	if err != nil {
		return err
	}

	// Make room for the appended entry too before changing anything, because ErrFull causes no rollback.
	newBytes := headBytes + itemOverhead
	for _, entry := range replacements {
		newBytes += int64(len(entry)) + itemOverhead
	}
	growth := newBytes - r.bytes
	needed := max(0, growth) + int64(len(appended)) + itemOverhead
	if err := s.ensureCapacity(needed, id); err != nil {
		return err
	}

	if r.sum, err = s.replaceEntries(id, headSum, replacements); err != nil {
		return err
	}
	r.bytes = newBytes
	s.addOwnerUsage(r.owner, growth)
	s.cacheRecord(id, r)
	s.rewrites++        // Reads in progress must start over.
	s.needsScrub = true // The WAL still holds the old contents.

	return s.appendEntry(id, r, appended)
}

// measureHead returns the length and the checksum of the head of a session that must exist.
func (s *store) measureHead(id string) (length, sum int64, err error) {
	const query = "SELECT length(entry), sum FROM entries WHERE session = ? AND entry_index = ?"
	err = s.scanRow(query, []any{id, sessionHeadEntryIndex}, &length, &sum)
	if err == storage.ErrNotFound {
		return 0, 0, fmt.Errorf("%w: the session's head is missing", errCorruptRow)
	}
	return length, sum, err
}

// replaceEntries overwrites a session's entries, and returns the end of the new checksum chain, which starts at
// headSum. Each row keeps its first checksum, so that earlier positions stay valid.
func (s *store) replaceEntries(id string, headSum int64, entries [][]byte) (int64, error) {
	const update = "UPDATE entries SET first_sum = coalesce(first_sum, sum), sum = ?, entry = ? " +
		"WHERE session = ? AND entry_index = ?"
	sum := headSum
	for index, entry := range entries {
		sum = storage.ChainChecksum(sum, id, index, entry)
		updated, err := s.execCached(update, sum, emptyIfNil(entry), id, index)
		if err != nil {
			return 0, err
		}
		if updated == 0 {
			return 0, fmt.Errorf("%w: entry %d is missing", errCorruptRow, index)
		}
	}
	return sum, nil
}

// scrubRetryDelay is how long scrubWAL waits before it retries a blocked checkpoint.
const scrubRetryDelay = time.Minute

// scrubWAL checkpoints and truncates the WAL, so that deleted data does not remain in it. If a
// reader such as a backup blocks the checkpoint, scrubWAL schedules a retry.
func (s *store) scrubWAL() {
	s.needsScrub = false
	if s.isInMemory() { // An in-memory store has no WAL.
		return
	}

	// Do not wait for a reader, because all jobs would wait too.
	var busy, walFrames, checkpointed int
	_ = s.exec("PRAGMA busy_timeout=0")
	err := s.queryRow("PRAGMA wal_checkpoint(TRUNCATE)").Scan(&busy, &walFrames, &checkpointed)
	_ = s.exec(setBusyTimeoutSQL)

	if err != nil || busy != 0 {
		time.AfterFunc(scrubRetryDelay, func() {
			// ErrClosed is harmless, because a closed store has no WAL.
			_ = s.submitJob(func() error {
				s.needsScrub = true
				return nil
			})
		})
	}
}
