package storage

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
)

// The files in a data directory.
const (
	fileName = "raftplay.db"
	lockName = "raftplay.lock"
)

// Open opens the store in a directory, which is created if it is missing; in
// memory if dir is empty. most is how many bytes it may keep: half of them at
// most are blobs. The error says why the directory cannot be used.
func Open(dir string, most int64) (Store, error) {
	if dir == "" {
		return open(":memory:", place{}, most)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("the data directory cannot be made: %w", err)
	}
	lock, err := lockDir(dir)
	if err != nil {
		return nil, err
	}
	s, err := openFile(dir, place{lock: lock}, most)
	if err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	return s, nil
}

func openFile(dir string, in place, most int64) (s *store, err error) {
	file := filepath.Join(dir, fileName)
	if isAtRest(file) {
		if err := removeBeside(dir); err != nil {
			return nil, err
		}
	}
	in.lost = sizeOf(file) <= 0 && sizeOf(filepath.Join(dir, recentName)) >= 0
	if err := touchFile(file); err != nil {
		return nil, err
	}
	in.file = file
	if in.data, err = os.Stat(file); err != nil {
		return nil, fmt.Errorf("the data directory cannot be used: %w", err)
	}
	if in.recent, err = openRecent(dir); err != nil {
		return nil, err
	}
	if s, err = open(source(file), in, most); err != nil {
		return nil, errors.Join(explain(file, err), in.recent.file.Close())
	}
	if _, err := s.Stats(); err != nil { // nothing can be done there
		return nil, errors.Join(explain(file, err), s.Close())
	}
	return s, nil
}

// sizeOf returns how many bytes a file has, -1 if there is none.
func sizeOf(name string) int64 {
	info, err := os.Stat(name)
	if err != nil {
		return -1
	}
	return info.Size()
}

// source returns a file as SQLite's driver takes it, whatever is in its name.
func source(file string) string {
	return (&url.URL{Scheme: "file", Opaque: url.PathEscape(file)}).String()
}

// touchFile makes a file that nobody else can read, if there is none. SQLite
// gives what it puts beside it the same rights.
func touchFile(name string) error {
	f, err := os.OpenFile(name, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return fmt.Errorf("the data directory cannot be used: %w", err)
	}
	return f.Close()
}

// lockDir keeps other processes from using a directory, until it is closed or
// the process ends, however it ends. The lock is a file of its own, so that
// other programs can read the data, to make a backup.
func lockDir(dir string) (*sql.DB, error) {
	file := filepath.Join(dir, lockName)
	if err := touchFile(file); err != nil {
		return nil, err
	}
	lock, err := sql.Open("sqlite", source(file))
	if err != nil {
		return nil, err
	}
	lock.SetMaxOpenConns(1)
	if _, err = lock.Exec("PRAGMA locking_mode=EXCLUSIVE; BEGIN EXCLUSIVE"); err == nil {
		return lock, nil
	}
	if codeOf(err) == sqlite3.SQLITE_BUSY {
		err = fmt.Errorf("another server uses the data directory %s: stop it, or give this one its own", dir)
	} else {
		err = explain(file, err)
	}
	return nil, errors.Join(err, lock.Close())
}

// codeOf returns SQLite's primary code for an error, 0 if it is not SQLite's.
func codeOf(err error) int {
	var e *sqlite.Error
	if !errors.As(err, &e) {
		return 0
	}
	return e.Code() & 0xff
}

// explain says in plain words why a file cannot be opened.
func explain(file string, err error) error {
	switch codeOf(err) {
	case sqlite3.SQLITE_NOTADB, sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_ERROR: // a table or a column is missing
		return fmt.Errorf("%s is not a data file of this program, or is damaged: move it away, or put a backup in its place (%w)", file, err)
	case sqlite3.SQLITE_CANTOPEN, sqlite3.SQLITE_READONLY, sqlite3.SQLITE_PERM, sqlite3.SQLITE_IOERR:
		return fmt.Errorf("%s cannot be written: give the server's user the right to (%w)", file, err)
	case sqlite3.SQLITE_FULL:
		return fmt.Errorf("%s cannot be opened: make room on its disk (%w)", file, err)
	}
	return fmt.Errorf("%s: %w", file, err)
}

// place is where a store is.
type place struct {
	lock   *sql.DB // held while the store is open, nil in memory
	file   string  // of the data, "" if it is none of the system's
	data   os.FileInfo
	lost   bool // there was no data when it was opened, though there had been
	recent *recent
}

func open(name string, in place, most int64) (*store, error) {
	db, err := sql.Open("sqlite", name)
	if err != nil {
		return nil, err
	}
	s := &store{place: in, db: db, owner: rand.Text(), opened: time.Now(), scales: scales{most, map[string]int64{}, map[string]bool{}},
		known: map[string]record{}, jobs: make(chan *job), closing: make(chan struct{}), closed: make(chan struct{})}
	if s.conn, err = db.Conn(context.Background()); err == nil {
		err = s.prepare()
	}
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	go s.serve()
	return s, nil
}

// waits has SQLite wait for whoever reads the file, for so many milliseconds.
const waits = "PRAGMA busy_timeout=10000"

// prepare brings the connection and the file into shape, and finds out what is there.
func (s *store) prepare() error {
	pageSize := 4096
	if s.lock == nil { // in memory, where a commit costs more the more pages there are
		pageSize = 16384
	}
	for _, set := range []string{
		fmt.Sprint("PRAGMA page_size=", pageSize), // of a new file
		waits,
		"PRAGMA auto_vacuum=INCREMENTAL", // of a new file
		"PRAGMA synchronous=EXTRA",       // also that the file has a log from now on
		"PRAGMA journal_mode=WAL",
		"PRAGMA wal_autocheckpoint=4096",     // pages: 16 MB, to write what changes often less often
		"PRAGMA journal_size_limit=16777216", // what the log has taken at its worst, it gives back
		"PRAGMA secure_delete=ON",            // what is removed is overwritten; a copy may outlast it in an unused part of a page that was split
		"PRAGMA temp_store=MEMORY",           // there may be no other directory to write to
	} {
		if err := s.exec(set); err != nil {
			return err
		}
	}
	if err := s.prepareSchema(); err != nil {
		return err
	}
	if _, err := s.change("UPDATE store SET owner = ?", s.owner); err != nil {
		return err
	}
	var sum, used int64
	if err := s.row("SELECT clock, sum, (SELECT coalesce(max(used), 0) FROM sessions), (SELECT count(*) FROM removed) > 0 FROM store").Scan(&s.clock, &sum, &used, &s.untidy); err != nil {
		return err
	}
	if sum != clockSum(s.clock) { // it was never written, or one bit of it would make all sessions old
		s.clock = used
	}
	if err := s.loadSize(); err != nil {
		return err
	}
	return s.believeRecent()
}
