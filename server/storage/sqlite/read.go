package sqlite

import (
	"errors"

	"raftplay/server/storage"
)

// readBatchSize is the number of entries read per job, so that reading a long session does not
// block other sessions.
const readBatchSize = 500

// Read implements [storage.Store]. It always verifies the session from its head, in one job for each batch of entries.
func (s *store) Read(id string, from *storage.Position) (head []byte, entries [][]byte, err error) {
	r := sessionReader{store: s, id: id, from: from.Index, next: sessionHeadEntryIndex}
	for !r.ended {
		// The job advances a copy of the reader, because it can run again after a rollback.
		var after sessionReader
		err := s.submitJob(func() error {
			after = r
			return after.readBatch()
		})
		if err != nil {
			return nil, nil, translateCorruption(err)
		}
		r = after
	}

	hasOtherHistory := from.Checksum != "" && from.Checksum != r.fromSum
	if hasOtherHistory && !r.corrupt {
		return nil, nil, storage.ErrHistoryLost
	}
	if r.next >= from.Index { // The position never moves backward.
		*from = storage.Position{Index: r.next, Checksum: storage.FormatChecksum(r.sum)}
	}

	_, writeFoundCorruption := s.corruptSessions.Load(id)
	if r.corrupt || writeFoundCorruption {
		return r.head, r.entries, &storage.CorruptionError{LostEntries: r.lostEntries}
	}
	return r.head, r.entries, nil
}

// ReadHead implements [storage.Store].
func (s *store) ReadHead(id string) (head []byte, err error) {
	var sum int64
	err = s.submitJob(func() error {
		// The head can be intact even if the session's record is lost.
		if _, err := s.loadRecord(id); err != nil && !errors.As(err, new(*storage.CorruptionError)) {
			return err
		}

		const query = "SELECT sum, entry FROM entries WHERE session = ? AND entry_index = ?"
		err := s.scanRow(query, []any{id, sessionHeadEntryIndex}, &sum, &head)
		if err == storage.ErrNotFound { // The session exists, so its head was lost.
			return &storage.CorruptionError{}
		}
		return err
	})
	if err != nil {
		return nil, translateCorruption(err)
	}

	if sum != storage.ChainChecksum(0, id, sessionHeadEntryIndex, head) {
		return nil, &storage.CorruptionError{}
	}
	return head, nil
}

// sessionReader reads a session in batches and verifies its checksum chain. It starts at the head
// and stops at the end or at the first corrupt entry.
type sessionReader struct {
	store       *store
	id          string
	from        int
	head        []byte
	entries     [][]byte // verified entries, starting at index from
	next        int      // index of the next entry to read
	sum         int64    // checksum of the last verified entry
	fromSum     string   // checksum that the entry before from had when it was first written
	ended       bool
	corrupt     bool
	lostEntries int

	rewrites int // value of store.rewrites when the read started
}

// readBatch reads the next batch of entries. After the last batch, it sets r.ended and compares the
// result with the session's record.
func (r *sessionReader) readBatch() error {
	if r.rewrites != r.store.rewrites { // a rewrite may have changed the checksum chain, so start over
		*r = sessionReader{
			store:    r.store,
			id:       r.id,
			from:     r.from,
			next:     sessionHeadEntryIndex,
			rewrites: r.store.rewrites,
		}
	}

	// The entries can be intact even if the session's record is lost.
	stored, err := r.store.loadRecord(r.id)
	if err != nil && !errors.As(err, new(*storage.CorruptionError)) {
		return err
	}

	start := r.next
	err = r.scanEntries()
	if err != nil && !isCorruption(err) {
		return err
	}
	if err == nil && r.next == start+readBatchSize {
		return nil // The batch was full, so more entries may follow.
	}

	r.ended = true
	matchesRecord := r.next == stored.entries && r.sum == stored.sum
	r.corrupt = err != nil || !matchesRecord

	// If the checksums match, no entry is lost, and at most the recorded entry count is wrong.
	if r.sum != stored.sum {
		r.lostEntries = r.countLostEntries(stored.entries)
	}
	return nil
}

// countLostEntries returns the number of entries that follow the intact prefix. recorded is the number of entries
// according to the session's record.
func (r *sessionReader) countLostEntries(recorded int) int {
	// Count the rows too, because the record may be stale. If that fails, the record alone decides.
	var rowCount int
	_ = r.store.scanRow("SELECT count(*) FROM entries WHERE session = ? AND entry_index >= 0", []any{r.id}, &rowCount)

	known := max(recorded, rowCount)
	intact := max(r.next, 0) // r.next is negative if the head is corrupt.
	return max(0, known-intact)
}

// scanEntries reads up to readBatchSize entries, and stops early at a gap or a checksum mismatch.
func (r *sessionReader) scanEntries() error {
	const query = "SELECT entry_index, sum, CAST(coalesce(first_sum, sum) AS INTEGER), entry " +
		"FROM entries WHERE session = ? AND entry_index >= ? ORDER BY entry_index LIMIT ?"
	stmt, err := r.store.prepareCached(query)
	if err != nil {
		return err
	}
	rows, err := stmt.Query(r.id, r.next, readBatchSize)
	if err != nil {
		return err
	}
	defer rows.Close()

	for rows.Next() {
		var index int
		var sum, firstSum int64
		var entry []byte
		if err := rows.Scan(&index, &sum, &firstSum, &entry); err != nil {
			return wrapScanError(err)
		}
		if index != r.next || sum != storage.ChainChecksum(r.sum, r.id, index, entry) {
			return nil // readBatch detects the corruption by comparing the result with the session's record.
		}

		r.acceptEntry(entry, sum, firstSum)
	}
	return rows.Err()
}

// acceptEntry advances past the verified entry at r.next, and keeps it if the caller asked for it.
// sum is the entry's checksum, and firstSum is the checksum that it had before any rewrite.
func (r *sessionReader) acceptEntry(entry []byte, sum, firstSum int64) {
	switch {
	case r.next == sessionHeadEntryIndex && r.from == 0: // Only a read from the start returns the head.
		r.head = entry
	case r.next >= r.from:
		r.entries = append(r.entries, entry)
	}

	r.next++
	r.sum = sum
	if r.next == r.from { // Read compares fromSum with the checksum in the caller's position.
		r.fromSum = storage.FormatChecksum(firstSum)
	}
}
