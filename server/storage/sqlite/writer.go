package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"raftplay/server/storage"
)

// maxBatch is the maximum number of jobs in one transaction.
const maxBatch = 512

// store implements [storage.Store] on one SQLite database. A single writer goroutine owns the main
// connection. All jobs that are waiting when it starts a transaction share that transaction and its
// disk sync (group commit).
type store struct {
	dataFiles
	db              *sql.DB
	instanceID      string // random ID, written to the file to detect a takeover by another server
	openedAt        time.Time
	corruptSessions sync.Map   // set of IDs of sessions for which a write found corruption
	checkMu         sync.Mutex // held while Check runs
	jobs            chan *job
	closing         chan struct{} // closed when the store stops accepting jobs
	closeOnce       sync.Once     // ensures that closing is closed only once
	closed          chan struct{} // closed when the writer goroutine has exited

	// Only the writer goroutine uses the remaining fields.
	conn        *sql.Conn
	statements  map[string]*sql.Stmt
	usage       usage
	ledger      ownerLedger
	recordCache map[string]sessionRecord // cached records of recently written sessions, by ID
	undoLog     []usageDelta             // usage changes in the current transaction, undone on rollback
	evicted     int                      // number of sessions pruned or evicted since Prune last returned
	hasGarbage  bool                     // hasGarbage is true if removed sessions may still have entries to delete.
	rewrites    int                      // number of Rewrite calls, which lets readers detect a concurrent rewrite
	needsScrub  bool                     // needsScrub is true if the WAL contains deleted data and must be truncated.
	clockAtOpen int64                    // value of the store's clock at Open, in nanoseconds
	lastTick    int64                    // last value returned by now
	closeErr    error
}

// job is a unit of work that runs in a transaction. If do returns an error that isExpectedError
// accepts, the transaction continues. Any other error rolls the transaction back, and do may then
// be called again.
type job struct {
	do   func() error
	err  error
	done chan struct{}
}

// submitJob runs f on the writer goroutine and waits until its transaction ends.
func (s *store) submitJob(f func() error) error {
	j := &job{do: f, done: make(chan struct{})}
	select {
	case s.jobs <- j:
		<-j.done
		return j.err
	case <-s.closing:
		return storage.ErrClosed
	}
}

// writeLoop runs jobs in batches until the store is closed.
func (s *store) writeLoop() {
	defer close(s.closed)
	for {
		select {
		case j := <-s.jobs:
			s.commitBatch(storage.DrainBatch(j, s.jobs, maxBatch))
		case <-s.closing:
			s.closeErr = s.shutdown()
			return
		}
	}
}

// These errors report that the files of an open store were changed externally.
var (
	// A takeover is possible if the lock file was deleted.
	errTakenOver        = errors.New("another server has taken over the data directory; stop one of the two servers")
	errDataFileReplaced = errors.New(
		"the data file was deleted or replaced while the server was running; restart the server")
)

// checkOwnership returns an error if the data file has been deleted or replaced, or if another
// store has opened it since this store did.
func (s *store) checkOwnership() error {
	if s.isInMemory() { // An in-memory store has no file that another process could change.
		return nil
	}
	if s.dataPath != "" {
		if info, err := os.Stat(s.dataPath); err != nil || !os.SameFile(info, s.dataInfo) {
			return errDataFileReplaced
		}
	}

	var owner string
	if err := s.scanRow("SELECT owner FROM store", nil, &owner); err != nil {
		return err
	}
	if owner != s.instanceID {
		return errTakenOver
	}
	return nil
}

// shutdown closes the database and releases the directory lock. It closes the prepared statements
// first, because SQLite cannot leave WAL mode while any are open.
func (s *store) shutdown() (err error) {
	s.checkMu.Lock() // Wait for a running Check, which has its own connection.
	defer s.checkMu.Unlock()

	// A file that was replaced or taken over by another server must not be written.
	owned := s.checkOwnership() == nil
	if owned {
		err = s.saveClock()
		if s.guard != nil {
			err = errors.Join(err, s.checkpoint())
		}
	}

	if s.guard != nil {
		err = errors.Join(err, s.guard.file.Close())
	}
	for _, stmt := range s.statements {
		err = errors.Join(err, stmt.Close())
	}
	if owned {
		s.markCleanShutdown()
	}

	err = errors.Join(err, s.conn.Close(), s.db.Close())
	if s.lock != nil {
		err = errors.Join(err, s.lock.Close())
	}
	return err
}

// commitBatch runs a batch of jobs in one transaction. If the transaction fails, it retries each
// job separately, so that one bad job does not fail the others.
func (s *store) commitBatch(batch []*job) {
	err := s.runTransaction(batch)
	if err != nil && len(batch) > 1 {
		for _, j := range batch {
			s.commitBatch([]*job{j})
		}
		return
	}

	for _, j := range batch {
		if err != nil {
			j.err = fmt.Errorf("store operation failed: %w", err)
		}
		close(j.done)
	}
}

// runTransaction runs a batch of jobs in one transaction. On error, it rolls back both the database
// and the in-memory accounting.
func (s *store) runTransaction(batch []*job) error {
	usageBefore := s.usage
	evictedBefore := s.evicted
	s.undoLog = s.undoLog[:0]

	if err := s.commitJobs(batch); err != nil {
		s.guard.discardPending()
		s.usage = usageBefore
		s.evicted = evictedBefore
		clear(s.recordCache)
		for _, delta := range slices.Backward(s.undoLog) {
			s.ledger.add(delta.owner, -delta.bytes)
		}
		return err
	}

	s.flushGuard()
	if s.needsScrub {
		s.scrubWAL()
	}
	return nil
}

// commitJobs runs a batch of jobs between BEGIN and COMMIT. On error, it rolls back only the database.
func (s *store) commitJobs(batch []*job) error {
	if err := s.exec("BEGIN IMMEDIATE"); err != nil {
		return err
	}

	err := s.runJobs(batch)
	if err == nil {
		err = s.exec("COMMIT")
	}
	if err != nil {
		_ = s.exec("ROLLBACK") // This fails harmlessly if SQLite has already rolled back.
	}
	return err
}

// runJobs runs a batch of jobs in the current transaction, followed by one step of garbage
// collection.
func (s *store) runJobs(batch []*job) error {
	if err := s.checkOwnership(); err != nil {
		return err
	}

	for _, j := range batch {
		j.err = j.do()
		if j.err != nil && !isExpectedError(j.err) {
			return j.err
		}
	}

	if s.hasGarbage {
		return s.collectGarbage()
	}
	return nil
}

// isExpectedError reports whether err is a normal result of a job that does not require a rollback.
func isExpectedError(err error) bool {
	switch err {
	case storage.ErrNotFound, storage.ErrExists, storage.ErrConflict, storage.ErrTooLarge, storage.ErrFull:
		return true
	}
	return errors.As(err, new(*storage.CorruptionError))
}

// prepareCached returns the prepared statement for the given SQL, preparing it on first use.
func (s *store) prepareCached(text string) (*sql.Stmt, error) {
	if stmt, known := s.statements[text]; known {
		return stmt, nil
	}

	stmt, err := s.conn.PrepareContext(context.Background(), text)
	if err != nil {
		return nil, err
	}
	if s.statements == nil {
		s.statements = map[string]*sql.Stmt{}
	}
	s.statements[text] = stmt
	return stmt, nil
}

// query runs an infrequent query without caching its statement.
func (s *store) query(text string, args ...any) (*sql.Rows, error) {
	return s.conn.QueryContext(context.Background(), text, args...)
}

// exec executes infrequent SQL without caching its statement.
func (s *store) exec(text string) error {
	_, err := s.conn.ExecContext(context.Background(), text)
	return err
}

// queryRow runs an infrequent single-row query without caching its statement.
func (s *store) queryRow(text string, args ...any) *sql.Row {
	return s.conn.QueryRowContext(context.Background(), text, args...)
}

// execCached executes a cached statement and returns the number of rows affected.
func (s *store) execCached(text string, args ...any) (int64, error) {
	stmt, err := s.prepareCached(text)
	if err != nil {
		return 0, err
	}
	result, err := stmt.Exec(args...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// scanRow runs a cached single-row query and scans the row into dest. It returns ErrNotFound if
// there is no row.
func (s *store) scanRow(text string, args []any, dest ...any) error {
	stmt, err := s.prepareCached(text)
	if err == nil {
		err = stmt.QueryRow(args...).Scan(dest...)
	}
	if errors.Is(err, sql.ErrNoRows) {
		return storage.ErrNotFound
	}
	return wrapScanError(err)
}

// now returns the store's clock, which is the total time in nanoseconds for which the store has
// ever been open. The result is strictly increasing and independent of the wall clock.
func (s *store) now() int64 {
	s.lastTick = max(s.lastTick+1, s.clockAtOpen+int64(time.Since(s.openedAt)))
	return s.lastTick
}

// saveClock persists the store's clock, so that it resumes from this value at the next Open.
func (s *store) saveClock() error {
	now := s.now()
	_, err := s.execCached("UPDATE store SET clock = ?, sum = ?", now, clockChecksum(now))
	return err
}

func clockChecksum(clock int64) int64 { return storage.ChainChecksum(clock, "clock", 0, nil) }

// Stats implements [storage.Store].
func (s *store) Stats() (stats storage.Stats, err error) {
	err = s.submitJob(func() error {
		stats = storage.Stats{
			Sessions:      s.usage.sessions,
			Blobs:         s.usage.blobs,
			Bytes:         s.usage.bytes(),
			BlobBytes:     s.usage.blobBytes,
			FreeBlobBytes: s.ledger.maxBytes/2 - s.usage.blobBytes,
			InMemory:      s.isInMemory(),
		}
		return nil
	})
	return stats, err
}

// Watch returns false, because replicas cannot share a SQLite store.
func (s *store) Watch(func(id string)) bool { return false }

// Health returns nil, because a local database is always reachable.
func (s *store) Health() error { return nil }

// ExchangePresence returns no records, because a SQLite store has no other replicas.
func (s *store) ExchangePresence(string, []byte) ([][]byte, error) { return nil, nil }

// Close implements [storage.Store].
func (s *store) Close() error {
	s.closeOnce.Do(func() { close(s.closing) })
	<-s.closed
	return s.closeErr
}
