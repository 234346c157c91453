package kv

import (
	"raftplay/server/storage"
)

// loadRecord returns a session's record. It returns ErrNotFound if the session does not exist, and
// a [storage.CorruptionError] if the session has entries but no valid record.
func (tx *transaction) loadRecord(id string) (record, error) {
	r := record{id: id}
	found := tx.getJSON(key(recordTable, id), &r)
	if found {
		return r, nil
	}
	if len(tx.scan(entryPrefix(id))) > 0 {
		return record{id: id}, &storage.CorruptionError{}
	}
	return r, storage.ErrNotFound
}

// loadValues returns a session's head followed by its entries. If they do not match their checksums
// or the record r, it returns the intact prefix and a [storage.CorruptionError].
func (tx *transaction) loadValues(r record) ([]value, error) {
	items := tx.scan(entryPrefix(r.id))
	var values []value
	var sum int64
	for i, item := range items {
		v := decodeValue(item)
		if v.sum != storage.ChainChecksum(sum, r.id, headIndex+i, v.data) {
			break
		}
		values = append(values, v)
		sum = v.sum
	}

	// Both items and values include the head, which does not count as an entry.
	matchesRecord := len(values) == r.Entries+1 && sum == r.Sum
	if len(values) == len(items) && matchesRecord {
		return values, nil
	}
	knownEntries := max(r.Entries, len(items)-1)
	intactEntries := max(len(values)-1, 0)
	return values, &storage.CorruptionError{LostEntries: knownEntries - intactEntries}
}

// Create implements [storage.Store].
func (s *store) Create(id, owner string, head []byte) error {
	return s.transact(func(tx *transaction) error {
		_, err := tx.loadRecord(id)
		if err == nil {
			return storage.ErrExists
		}
		if err != storage.ErrNotFound {
			return err
		}

		// Appending the head advances Entries from headIndex to 0.
		r := record{id: id, Owner: []byte(owner), Entries: headIndex}
		tx.appendValue(&r, head, nil)
		tx.totals.Sessions++
		const oldBytes = 0
		return tx.saveSession(r, oldBytes)
	})
}

// appendValue writes data as the next value of the session, and updates r. previous is the value
// that it replaces, or nil.
func (tx *transaction) appendValue(r *record, data []byte, previous *value) {
	sum := storage.ChainChecksum(r.Sum, r.id, r.Entries, data)
	v := value{sum: sum, firstSum: sum, data: data}
	if previous != nil {
		v.firstSum = previous.firstSum // This keeps earlier positions valid.
	}
	tx.put(entryKey(r.id, r.Entries), v.encode())

	r.Entries++
	r.Bytes += v.size()
	r.Sum = sum
}

// saveSession writes the record of a session that used to have oldBytes bytes, and evicts other
// sessions if necessary.
func (tx *transaction) saveSession(r record, oldBytes int64) error {
	owner := string(r.Owner)
	growth := r.Bytes - oldBytes
	if growth > 0 && storage.IsPinned(owner) && !tx.fitsPinned(owner, growth) {
		return storage.ErrFull
	}

	r.Used = tx.totals.Clock
	tx.putRecord(r)
	tx.totals.SessionBytes += growth
	return tx.enforceCapacity(&r)
}

// writeSession calls write to extend a session, which must currently end at the position at. It
// then advances at to the new end.
func (s *store) writeSession(id string, at *storage.Position, write func(*transaction, *record) error) error {
	var r record
	err := s.transact(func(tx *transaction) (err error) {
		if r, err = tx.loadRecord(id); err != nil {
			return err
		}
		hasOtherHistory := at.Checksum != "" && at.Checksum != storage.FormatChecksum(r.Sum)
		if r.Entries != at.Index || hasOtherHistory {
			return storage.ErrConflict
		}

		oldBytes := r.Bytes
		if err := write(tx, &r); err != nil {
			return err
		}
		tx.changed = append(tx.changed, id)
		return tx.saveSession(r, oldBytes)
	})
	if err != nil {
		return err
	}

	*at = storage.Position{Index: r.Entries, Checksum: storage.FormatChecksum(r.Sum)}
	return nil
}

// Append implements [storage.Store].
func (s *store) Append(id string, at *storage.Position, entry []byte) error {
	return s.writeSession(id, at, func(tx *transaction, r *record) error {
		tx.appendValue(r, entry, nil)
		return nil
	})
}

// Rewrite implements [storage.Store]. entries holds a replacement for each existing entry, followed by one new entry.
func (s *store) Rewrite(id string, at *storage.Position, entries [][]byte) error {
	return s.writeSession(id, at, func(tx *transaction, r *record) error {
		if len(entries) != r.Entries+1 {
			return storage.ErrConflict
		}
		old, err := tx.loadValues(*r)
		if err != nil {
			return err
		}
		head, oldEntries := old[0], old[1:]

		// Rewind the record to the head, and rebuild the checksum chain from there.
		r.Entries = 0
		r.Bytes = head.size()
		r.Sum = head.sum
		for i := range oldEntries {
			tx.appendValue(r, entries[i], &oldEntries[i])
		}
		tx.appendValue(r, entries[len(entries)-1], nil)
		return nil
	})
}

// readValues returns a session's head followed by its entries. If the session is corrupt, it returns the intact
// prefix with a [storage.CorruptionError].
func (s *store) readValues(id string) (values []value, err error) {
	err = s.transact(func(tx *transaction) error {
		values = nil // The transaction can run twice.
		r, err := tx.loadRecord(id)
		if err == storage.ErrNotFound {
			return err
		}

		// The values can be intact even if the record is corrupt.
		values, err = tx.loadValues(r)
		return err
	})
	return values, err
}

// Read implements [storage.Store]. For a corrupt session, it returns the intact prefix along with the error.
func (s *store) Read(id string, from *storage.Position) (head []byte, entries [][]byte, err error) {
	values, err := s.readValues(id)

	// The head is values[0], so values[from.Index] is the last value before the caller's position.
	inRange := 0 <= from.Index && from.Index < len(values)
	if err == nil && from.Checksum != "" { // A position without a checksum cannot be verified.
		hasSameHistory := inRange && from.Checksum == storage.FormatChecksum(values[from.Index].firstSum)
		if !hasSameHistory {
			return nil, nil, storage.ErrHistoryLost
		}
	}
	if !inRange {
		return nil, nil, err
	}

	if from.Index == 0 {
		head = values[0].data
	}
	for _, v := range values[from.Index+1:] {
		entries = append(entries, v.data)
	}
	last := len(values) - 1
	*from = storage.Position{Index: last, Checksum: storage.FormatChecksum(values[last].sum)}
	return head, entries, err
}

// ReadHead implements [storage.Store].
func (s *store) ReadHead(id string) (head []byte, err error) {
	err = s.transact(func(tx *transaction) error {
		head = nil // The transaction can run twice.
		if _, err := tx.loadRecord(id); err == storage.ErrNotFound {
			return err
		}

		// The head can be intact even if the record is corrupt. The scan finds at most one item.
		for _, item := range tx.scan(entryKey(id, headIndex)) {
			if v := decodeValue(item); v.sum == storage.ChainChecksum(0, id, headIndex, v.data) {
				head = v.data
				return nil
			}
		}
		return &storage.CorruptionError{}
	})
	return head, err
}

// Touch implements [storage.Store].
func (s *store) Touch(ids ...string) error {
	return s.transact(func(tx *transaction) error {
		for _, id := range ids {
			if r, err := tx.loadRecord(id); err == nil {
				r.Used = tx.totals.Clock
				tx.putRecord(r)
			}
		}
		tx.putTotals() // This saves the clock.
		return nil
	})
}

// Delete implements [storage.Store].
func (s *store) Delete(id string) error {
	return s.transact(func(tx *transaction) error {
		r, err := tx.loadRecord(id)
		if err == storage.ErrNotFound {
			return nil
		}

		tx.removeSession(r)
		if err != nil { // The session's size is unknown, so recompute the totals without it.
			tx.recountSessions(tx.allRecords())
		}
		tx.putTotals()
		return nil
	})
}

func (tx *transaction) removeSession(r record) {
	tx.delete(key(recordTable, r.id))
	tx.delete(entryPrefix(r.id))
	tx.totals.Sessions--
	tx.totals.SessionBytes -= r.Bytes
	tx.changed = append(tx.changed, r.id)
}

// recountSessions sets the totals to those of the given sessions.
func (tx *transaction) recountSessions(records []record) {
	tx.totals.Sessions, tx.totals.SessionBytes = len(records), 0
	for _, r := range records {
		tx.totals.SessionBytes += r.Bytes
	}
}
