// Package kv implements [storage.Store] on top of a small key-value [Database]. It is the store of
// the WebAssembly module, where package indexeddb supplies the database, and each browser tab acts
// as a replica.
//
// A browser can revoke its storage at any time. The store therefore keeps a copy of every session
// that it has read or written, and continues with that copy in memory if the database fails. It does
// not evict sessions when the browser's own quota is full. Other data is then the likely cause, so
// the store could delete every session and still be unable to write.
package kv

import (
	"context"
	"crypto/rand"
	"fmt"
	"sync"
	"time"

	"raftplay/server/storage"
)

type store struct {
	maxBytes  int64
	onFailure func(error)
	replicaID string
	openedAt  time.Time

	mu          sync.Mutex // held during each transaction
	db          Database
	backup      *memory       // copy of the items that this store has seen; nil if db is in memory
	clockOffset time.Duration // the store's clock minus the time since openedAt
	evicted     int           // sessions pruned or evicted since the last call to Prune
	closed      bool
}

// New returns a store with a capacity of maxBytes that takes ownership of db. If a transaction
// fails, the store closes db, calls onFailure once with the cause, and from then on works in
// memory. The failed operation and all sessions that the store has read or written carry over.
// onFailure must not call the store.
func New(db Database, maxBytes int64, onFailure func(error)) storage.Store {
	return &store{
		db:        db,
		backup:    new(memory),
		maxBytes:  maxBytes,
		onFailure: onFailure,
		replicaID: rand.Text(),
		openedAt:  time.Now(),
	}
}

// NewMemory returns a store with a capacity of maxBytes whose data lasts until the process exits.
func NewMemory(maxBytes int64) storage.Store {
	return &store{db: new(memory), maxBytes: maxBytes, openedAt: time.Now()}
}

// transact runs do in a transaction, which writes nothing if do returns an error. It runs do a
// second time if the database fails.
func (s *store) transact(do func(*transaction) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return storage.ErrClosed
	}

	for {
		doErr, dbErr := s.tryTransaction(do)
		if dbErr == nil {
			return doErr
		}

		// The replacement is in memory and cannot fail, so the next pass is the last.
		s.switchToBackup()
		s.onFailure(dbErr)
	}
}

// tryTransaction runs do once on the current database. doErr is the result of do, and dbErr is a failure of the
// database itself. The caller must hold s.mu.
func (s *store) tryTransaction(do func(*transaction) error) (doErr, dbErr error) {
	var tx *transaction
	scanned := map[string][]Item{} // everything that do has read, by path, for copying to the backup
	dbErr = s.db.Transact(func(scan Scanner) []Write {
		scanAndRecord := func(path string) []Item {
			scanned[path] = scan(path)
			return scanned[path]
		}
		tx = s.begin(scanAndRecord)
		doErr = do(tx)
		if doErr != nil {
			*tx = transaction{} // Discard the writes, evictions and notifications.
		}
		return tx.writes
	})

	if dbErr == nil {
		s.finishTransaction(tx, scanned)
	}
	return doErr, dbErr
}

// finishTransaction copies what a committed transaction has scanned and written to the backup, counts its evictions,
// and notifies the other replicas. The caller must hold s.mu.
func (s *store) finishTransaction(tx *transaction, scanned map[string][]Item) {
	if s.backup != nil {
		// The writes come last, because a transaction's reads do not see them.
		for path, items := range scanned {
			s.backup.replace(path, items)
		}
		s.backup.apply(tx.writes)
	}

	s.evicted += tx.evicted
	for _, id := range tx.changed {
		s.db.Broadcast(id)
	}
}

// switchToBackup replaces the database with a new one in memory, which holds the blobs and sessions
// of the backup. The backup's records can be newer than its entries, because eviction reads the
// records that other tabs have written, so each record is rebuilt from the entries.
func (s *store) switchToBackup() {
	// This transaction reads the backup and recounts the totals. Its writes become the new database.
	tx := s.begin(s.backup.scan)
	tx.totals = totals{Clock: tx.totals.Clock}
	for _, r := range tx.allRecords() {
		tx.copyIntactPrefix(r)
	}
	for _, item := range tx.scan(blobTable) {
		tx.totals.Blobs++
		tx.totals.BlobBytes += decodeValue(item).size()
		tx.put(item.Key, item.Value)
	}
	tx.putTotals()

	replacement := new(memory)
	replacement.apply(tx.writes)
	s.db.Close()
	s.db = replacement
	s.backup = nil
}

// copyIntactPrefix writes the intact values of the session r again, with a record that matches them, and adds the
// session to the totals. It does nothing if the session has no intact head.
func (tx *transaction) copyIntactPrefix(r record) {
	values, _ := tx.loadValues(r) // A mismatch with the record is expected.
	if len(values) == 0 {
		return
	}

	rebuilt := record{id: r.id, Owner: r.Owner, Used: r.Used, Entries: headIndex}
	for _, v := range values {
		tx.appendValue(&rebuilt, v.data, &v)
	}
	tx.putRecord(rebuilt)
	tx.totals.Sessions++
	tx.totals.SessionBytes += rebuilt.Bytes
}

// Stats implements [storage.Store].
func (s *store) Stats() (stats storage.Stats, err error) {
	err = s.transact(func(tx *transaction) error {
		stats = storage.Stats{
			Sessions:      tx.totals.Sessions,
			Blobs:         tx.totals.Blobs,
			Bytes:         tx.totals.bytes(),
			BlobBytes:     tx.totals.BlobBytes,
			FreeBlobBytes: tx.freeBlobBytes(),
			InMemory:      s.backup == nil,
		}
		return nil
	})
	return stats, err
}

// Check implements [storage.Store]. It compares the totals with the session records.
func (s *store) Check(context.Context) error {
	return s.transact(func(tx *transaction) error {
		records := tx.allRecords()
		var bytes int64
		for _, r := range records {
			bytes += r.Bytes
		}
		if t := tx.totals; t.Sessions != len(records) || t.SessionBytes != bytes {
			return fmt.Errorf("the store has %d sessions of %d bytes, but its totals are %d sessions of %d bytes",
				len(records), bytes, t.Sessions, t.SessionBytes)
		}
		return nil
	})
}

// Health implements [storage.Store]. The store is always reachable, because it falls back to
// memory.
func (s *store) Health() error { return nil }

// Close implements [storage.Store].
func (s *store) Close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closed {
		s.closed = true
		s.db.Close()
	}
	return nil
}
