// Package sqlite implements [storage.Store] for a single server, in one SQLite file or in memory.
// Call [Open] with a data directory.
//
// Entries carry chained checksums, and a guard file records recent commits, so the store reports
// disk corruption instead of returning wrong or incomplete data.
package sqlite

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"raftplay/server/storage"
)

// Names of the files in a data directory.
const (
	dataFileName = "raftplay.db"
	lockFileName = "raftplay.lock"
)

// Open opens the store in dir, creating the directory if necessary. If dir is empty, the store is
// in memory. maxBytes is the store's capacity, of which blobs may use at most half. Open fails if
// another process is using dir. If the data has an unsupported version, Open fails without
// changing anything in dir.
func Open(dir string, maxBytes int64) (storage.Store, error) {
	if dir == "" {
		return openDSN(":memory:", dataFiles{}, maxBytes)
	}

	// The version is checked first, because even locking the directory creates a file in it.
	file := filepath.Join(dir, dataFileName)
	if err := checkHeader(file); err != nil {
		return nil, explainOpenError(file, err)
	}

	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("cannot create the data directory: %w", err)
	}
	lock, err := lockDir(dir)
	if err != nil {
		return nil, err
	}

	s, err := openFile(dir, dataFiles{lock: lock}, maxBytes)
	if err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	return s, nil
}

// openFile opens or creates the data file in dir. files holds the directory's lock, which the caller must release
// after an error.
func openFile(dir string, files dataFiles, maxBytes int64) (s *store, err error) {
	file := filepath.Join(dir, dataFileName)

	// Beside a data file that is not in WAL mode, any WAL or guard file is left over from an older database.
	if header, ok := readHeader(file); ok && header.selfContained {
		if err := removeSidecarFiles(dir); err != nil {
			return nil, err
		}
	}

	// This must be determined before the missing files are created. A missing file has the size -1.
	hasData := fileSize(file) > 0
	wasUsed := fileSize(filepath.Join(dir, guardFileName)) >= 0
	files.dataLost = wasUsed && !hasData

	if err := createPrivateFile(file); err != nil {
		return nil, err
	}
	files.dataPath = file
	if files.dataInfo, err = os.Stat(file); err != nil {
		return nil, fmt.Errorf("cannot use the data directory: %w", err)
	}
	if files.guard, err = openWALGuard(dir); err != nil {
		return nil, err
	}

	if s, err = openDSN(fileDSN(file), files, maxBytes); err != nil {
		return nil, errors.Join(explainOpenError(file, err), files.guard.file.Close())
	}
	if _, err := s.Stats(); err != nil { // run one transaction to confirm that the file is usable
		return nil, errors.Join(explainOpenError(file, err), s.Close())
	}
	return s, nil
}

// fileSize returns the size of a file in bytes, or -1 if the file cannot be found.
func fileSize(name string) int64 {
	info, err := os.Stat(name)
	if err != nil {
		return -1
	}
	return info.Size()
}

// fileDSN returns the driver's data source name for a file, escaping special characters in the
// path.
func fileDSN(file string) string {
	return (&url.URL{Scheme: "file", Opaque: url.PathEscape(file)}).String()
}

// createPrivateFile creates a file that only the current user can access, unless the file exists.
// SQLite gives its WAL and shared-memory files the same permissions.
func createPrivateFile(name string) error {
	f, err := os.OpenFile(name, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return fmt.Errorf("cannot use the data directory: %w", err)
	}
	return f.Close()
}

// lockDir takes an exclusive lock on dir, which is released when the returned handle is closed or
// the process exits. It locks a separate file so that backup tools can still read the data file.
func lockDir(dir string) (*sql.DB, error) {
	file := filepath.Join(dir, lockFileName)
	if err := createPrivateFile(file); err != nil {
		return nil, err
	}
	lock, err := sql.Open("sqlite", fileDSN(file))
	if err != nil {
		return nil, err
	}

	// The lock is an exclusive transaction that stays open on the only connection.
	lock.SetMaxOpenConns(1)
	_, err = lock.Exec("PRAGMA locking_mode=EXCLUSIVE; BEGIN EXCLUSIVE")
	if err == nil {
		return lock, nil
	}

	if errorCode(err) == sqlite3.SQLITE_BUSY {
		err = fmt.Errorf(
			"another server is using the data directory %s; stop that server or choose a different directory", dir)
	} else {
		err = explainOpenError(file, err)
	}
	return nil, errors.Join(err, lock.Close())
}

// errorCode returns the primary SQLite result code of err, or 0 if err does not come from SQLite.
func errorCode(err error) int {
	var e *sqlite.Error
	if !errors.As(err, &e) {
		return 0
	}
	return e.Code() & 0xff
}

// explainOpenError wraps an error from opening file with its likely cause and fix.
func explainOpenError(file string, err error) error {
	switch errorCode(err) {
	case sqlite3.SQLITE_NOTADB, sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_ERROR:
		// SQLITE_ERROR means that a table or column is missing.
		return fmt.Errorf(
			"%s is not a Raftplay data file or is corrupt; move it aside or restore it from a backup (%w)", file, err)
	case sqlite3.SQLITE_CANTOPEN, sqlite3.SQLITE_READONLY, sqlite3.SQLITE_PERM, sqlite3.SQLITE_IOERR:
		return fmt.Errorf("cannot write to %s; give the server's user write permission (%w)", file, err)
	case sqlite3.SQLITE_FULL:
		return fmt.Errorf("cannot open %s because the disk is full; free some disk space (%w)", file, err)
	}
	return fmt.Errorf("%s: %w", file, err)
}

// dataFiles holds the files in a store's data directory. It is the zero value for an in-memory
// store.
type dataFiles struct {
	lock     *sql.DB // directory lock, held while the store is open; nil for an in-memory store
	dataPath string  // path of the data file; empty if the file is not on the real file system
	dataInfo os.FileInfo
	// dataLost is true if the data file was missing or empty at startup although the directory had been used before.
	dataLost bool
	guard    *walGuard
}

// isInMemory reports whether the store has no data directory.
func (f *dataFiles) isInMemory() bool { return f.lock == nil }

// openDSN opens a store on the database with the given data source name, and starts its writer goroutine.
func openDSN(name string, files dataFiles, maxBytes int64) (*store, error) {
	db, err := sql.Open("sqlite", name)
	if err != nil {
		return nil, err
	}

	s := &store{
		dataFiles:   files,
		db:          db,
		instanceID:  rand.Text(),
		openedAt:    time.Now(),
		ledger:      ownerLedger{maxBytes: maxBytes, bytesByOwner: map[string]int64{}, overShare: map[string]bool{}},
		recordCache: map[string]sessionRecord{},
		jobs:        make(chan *job),
		closing:     make(chan struct{}),
		closed:      make(chan struct{}),
	}
	s.conn, err = db.Conn(context.Background())
	if err == nil {
		err = s.initialize()
	}
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}

	go s.writeLoop()
	return s, nil
}

// setBusyTimeoutSQL makes SQLite wait up to 10 seconds when another connection holds a lock on the
// file.
const setBusyTimeoutSQL = "PRAGMA busy_timeout=10000"

// initialize configures the connection, creates or migrates the schema, and loads the store's clock
// and usage.
func (s *store) initialize() error {
	if err := s.configureConnection(); err != nil {
		return err
	}
	if err := s.prepareSchema(); err != nil {
		return err
	}
	if err := s.exec("PRAGMA journal_mode=WAL"); err != nil { // checkHeader requires that the schema is created first.
		return err
	}

	// Any other server that still has the file open notices the takeover; see [store.checkOwnership].
	if _, err := s.execCached("UPDATE store SET owner = ?", s.instanceID); err != nil {
		return err
	}

	if err := s.loadClockAndGarbage(); err != nil {
		return err
	}
	if err := s.loadUsage(); err != nil {
		return err
	}
	return s.reconcileWithGuard()
}

// configureConnection sets the pragmas of the writer's connection. It must run before the schema is created.
func (s *store) configureConnection() error {
	const (
		filePageBytes   = 4 << 10
		memoryPageBytes = 16 << 10 // An in-memory commit gets slower with the number of pages.
	)
	pageSize := filePageBytes
	if s.isInMemory() {
		pageSize = memoryPageBytes
	}

	pragmas := []string{
		fmt.Sprint("PRAGMA page_size=", pageSize), // The page size takes effect only in a new file.
		setBusyTimeoutSQL,
		"PRAGMA auto_vacuum=INCREMENTAL", // The vacuum mode takes effect only in a new file.
		"PRAGMA synchronous=EXTRA",       // EXTRA also makes the switch to WAL mode durable.
		// Checkpoint only every 16 MB, to copy frequently changed pages less often.
		"PRAGMA wal_autocheckpoint=4096",
		"PRAGMA journal_size_limit=16777216", // Shrink the WAL back to 16 MB after a burst of writes.
		// Overwrite deleted data. A copy may still survive in the unused part of a split page.
		"PRAGMA secure_delete=ON",
		"PRAGMA temp_store=MEMORY", // Avoid temporary files, because only the data directory may be writable.
	}
	for _, pragma := range pragmas {
		if err := s.exec(pragma); err != nil {
			return err
		}
	}
	return nil
}

// loadClockAndGarbage reads the store's clock, and whether any removed session still has entries to delete.
func (s *store) loadClockAndGarbage() error {
	const query = "SELECT clock, sum, (SELECT coalesce(max(last_used), 0) FROM sessions), " +
		"(SELECT count(*) FROM removed) > 0 FROM store"
	var sum, latestUse int64
	if err := s.queryRow(query).Scan(&s.clockAtOpen, &sum, &latestUse, &s.hasGarbage); err != nil {
		return err
	}

	// Trusting a clock that is unset or corrupt could expire every session.
	if sum != clockChecksum(s.clockAtOpen) {
		s.clockAtOpen = latestUse
	}
	return nil
}
