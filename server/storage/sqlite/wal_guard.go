package sqlite

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"raftplay/server/storage"
)

// guardFileName is the name of the file that lists recent commits, so that a corrupt WAL can be
// detected. See [walGuard].
const guardFileName = "raftplay.recent"

// maxGuardBytes is the size at which the file of recent commits (see [walGuard]) is truncated. At
// this size, it lists more writes than the WAL holds between checkpoints.
const maxGuardBytes = 8 << 20

// walGuard is a second record of recent commits, used to detect a corrupt write-ahead log (WAL).
// After a crash, SQLite silently discards everything that follows a corrupt WAL frame, and the
// guard file reveals which commits were lost. The file is never synced, because it lists only
// committed writes and a missing line only weakens detection. A nil walGuard records nothing.
type walGuard struct {
	file    *os.File
	pending []byte // lines for the current transaction, written after it commits
	size    int64
}

// The guard file uses these values in place of an entry count to mark a removed session, a
// stored blob and a removed blob.
const (
	markRemoved     = -1
	markBlob        = -2
	markBlobRemoved = -3
)

// openWALGuard opens the guard file in dir, and creates it if necessary.
func openWALGuard(dir string) (*walGuard, error) {
	file, err := os.OpenFile(filepath.Join(dir, guardFileName), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("cannot use the data directory: %w", err)
	}
	info, err := file.Stat()
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return &walGuard{file: file, size: info.Size()}, nil
}

// recordWrite buffers a line for the guard file with the new entry count of id, or with one of
// the marks.
func (r *walGuard) recordWrite(id string, entries int) {
	if r != nil {
		r.pending = fmt.Appendf(r.pending, "%q %d %d\n", id, entries, storage.ChainChecksum(0, id, entries, nil))
	}
}

// discardPending drops the buffered lines.
func (r *walGuard) discardPending() {
	if r != nil {
		r.pending = r.pending[:0]
	}
}

// flushGuard appends the lines of a committed transaction to the guard file. It ignores errors,
// because the data itself is already durable.
func (s *store) flushGuard() {
	guard := s.guard
	if guard == nil || len(guard.pending) == 0 {
		return
	}

	n, _ := guard.file.WriteAt(guard.pending, guard.size)
	guard.size += int64(n)
	guard.discardPending()
	if guard.size > maxGuardBytes {
		_ = s.checkpoint()
	}
}

// guardKey identifies a session or blob in the guard file.
type guardKey struct {
	id   string
	blob bool
}

// readLatestWrites returns the last value recorded for each session and blob. It skips lines that
// fail their checksum, which a power failure can cause.
func (r *walGuard) readLatestWrites() (map[guardKey]int, error) {
	last := map[guardKey]int{}

	// Each line holds a quoted ID, an entry count or a mark, and a checksum of both; see [walGuard.recordWrite].
	text, err := io.ReadAll(io.NewSectionReader(r.file, 0, r.size))
	for line := range bytes.Lines(text) {
		var id string
		var entries int
		var sum int64
		_, scanErr := fmt.Sscanf(string(line), "%q %d %d", &id, &entries, &sum)
		if scanErr != nil || sum != storage.ChainChecksum(0, id, entries, nil) {
			continue
		}

		isBlob := entries == markBlob || entries == markBlobRemoved
		last[guardKey{id: id, blob: isBlob}] = entries
	}
	return last, err
}

// reconcileWithGuard compares the database with the guard file at startup. It marks every session
// or blob that lost a commit, so that reading it reports corruption.
func (s *store) reconcileWithGuard() error {
	if s.guard == nil {
		return nil
	}
	latestWrites, err := s.guard.readLatestWrites()
	if err != nil || len(latestWrites) == 0 {
		return err
	}

	if err := s.exec("BEGIN IMMEDIATE"); err != nil {
		return err
	}
	for key, entries := range latestWrites {
		// Corruption is reported later, when the session is read.
		if err := s.reconcileItem(key, entries); err != nil && !isCorruption(err) {
			return err
		}
	}
	if err := s.exec("COMMIT"); err != nil {
		return err
	}
	return s.checkpoint()
}

// reconcileItem repairs one session or blob whose last commit may be missing from the database.
// entries is its last value in the guard file. A lost removal is repeated. Any other lost write
// gets a row with an invalid checksum, so that reads report corruption.
func (s *store) reconcileItem(key guardKey, entries int) error {
	if !key.blob {
		return s.reconcileSession(key.id, entries)
	}

	if entries == markBlobRemoved {
		if err := s.deleteBlob(key.id); err != storage.ErrNotFound {
			return err
		}
		return nil
	}

	// If the blob was lost, add an empty one with the invalid checksum 0. added is 0 if the blob exists.
	added, err := s.execCached("INSERT INTO blobs (id, sum, blob) VALUES (?, 0, x'') ON CONFLICT DO NOTHING", key.id)
	s.usage.blobs += int(added)
	s.usage.blobBytes += added * itemOverhead
	return err
}

// reconcileSession implements [store.reconcileItem] for a session. entries is its last committed number of
// entries, or markRemoved. The invalid checksum 0 makes reads report the loss.
func (s *store) reconcileSession(id string, entries int) error {
	wasRemoved := entries == markRemoved
	r, err := s.loadRecord(id)
	switch {
	case errors.As(err, new(*storage.CorruptionError)):
		return nil // Reads already report the session as corrupt.
	case err == storage.ErrNotFound && wasRemoved:
		return nil
	case err == storage.ErrNotFound: // The session's creation was lost.
		s.usage.sessions++
		s.addOwnerUsage("", itemOverhead)
		const insert = "INSERT INTO sessions (id, owner, entries, bytes, last_used, sum) VALUES (?, '', ?, ?, ?, 0)"
		_, err = s.execCached(insert, id, entries, itemOverhead, s.now())
		return err
	case err != nil:
		return err
	case wasRemoved: // The removal was lost.
		return s.removeSession(id)
	case r.entries < entries: // The latest entries were lost.
		_, err = s.execCached("UPDATE sessions SET entries = ?, sum = 0 WHERE id = ?", entries, id)
		return err
	}
	return nil
}

// checkpoint flushes the WAL into the data file and then truncates the guard file. If a reader such
// as a backup prevents a full checkpoint, the guard file is left unchanged.
func (s *store) checkpoint() error {
	var busy, walFrames, checkpointed int
	if err := s.queryRow("PRAGMA wal_checkpoint").Scan(&busy, &walFrames, &checkpointed); err != nil {
		return err
	}
	if checkpointed < walFrames {
		return nil
	}

	s.guard.size = 0
	return s.guard.file.Truncate(0)
}
