package sqlite

import (
	"context"
	"errors"
	"fmt"
	"strings"

	sqlite3 "modernc.org/sqlite/lib"

	"raftplay/server/storage"
)

// errCorruptRow reports a row that is missing or holds a value that the store cannot have written.
var errCorruptRow = errors.New("a database row is corrupt")

// errDataFileLost reports that the data file was deleted or truncated while the server was stopped.
var errDataFileLost = errors.New("the data file was missing or empty at startup " +
	"although the data directory had been used, so all stored data is lost; " +
	"stop the server and restore the file from a backup")

// wrapScanError classifies an error from reading a row. An error that does not come from SQLite
// means that a value has the wrong type, so it is wrapped in errCorruptRow.
func wrapScanError(err error) error {
	if err == nil || errorCode(err) != 0 {
		return err
	}
	return fmt.Errorf("%w: %w", errCorruptRow, err)
}

// isCorruption reports whether err indicates that the database file is corrupt.
func isCorruption(err error) bool {
	if errors.Is(err, errCorruptRow) {
		return true
	}
	switch errorCode(err) {
	case sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB, sqlite3.SQLITE_CONSTRAINT:
		return true
	}
	return false
}

// translateCorruption returns a [storage.CorruptionError] if err indicates a corrupt database file,
// and otherwise returns err unchanged.
func translateCorruption(err error) error {
	if isCorruption(err) {
		return &storage.CorruptionError{}
	}
	return err
}

// Check implements [storage.Store]. It uses a separate connection, so it does not block writes.
func (s *store) Check(ctx context.Context) error {
	s.checkMu.Lock()
	defer s.checkMu.Unlock()

	select {
	case <-s.closing:
		return storage.ErrClosed
	default:
	}
	if s.isInMemory() { // An in-memory store has no file to check.
		return nil
	}

	// Closing the store waits for checkMu, so it must interrupt the check.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-s.closing:
			cancel()
		case <-ctx.Done():
		}
	}()
	return s.checkDataFile(ctx)
}

// checkDataFile returns an error that describes any damage to the data file, or ErrClosed if ctx ends.
func (s *store) checkDataFile(ctx context.Context) error {
	problems, err := s.runIntegrityCheck(ctx)
	if err == nil && len(problems) == 0 {
		problems, err = s.findIncompleteSessions(ctx)
	}

	switch {
	case ctx.Err() != nil:
		return storage.ErrClosed
	case s.dataLost:
		return errDataFileLost
	case err != nil:
		return fmt.Errorf("cannot check the data file: %w", err)
	case len(problems) > 0:
		return fmt.Errorf("the data file is corrupt; restore it from a backup, or continue with the intact data (%s)",
			strings.Join(problems, "; "))
	}
	return nil
}

// maxReportedProblems limits the number of problems that SQLite's integrity check reports.
const maxReportedProblems = 10

// runIntegrityCheck runs SQLite's integrity check and returns the problems that it reports.
func (s *store) runIntegrityCheck(ctx context.Context) (problems []string, err error) {
	rows, err := s.db.QueryContext(ctx, fmt.Sprintf("PRAGMA integrity_check(%d)", maxReportedProblems))
	if err != nil {
		return nil, err
	}
	defer rows.Close()

	for rows.Next() {
		var message string
		if err := rows.Scan(&message); err != nil {
			return nil, err
		}
		if message != "ok" {
			problems = append(problems, message)
		}
	}
	return problems, errors.Join(rows.Err(), rows.Close())
}

// findIncompleteSessions returns a problem description if any session has the wrong number of
// entries, or has entries but no row in the sessions table.
func (s *store) findIncompleteSessions(ctx context.Context) (problems []string, err error) {
	// A session has one more row than entries, because of its head. Removed sessions may still have rows.
	const query = `SELECT
		(SELECT count(*) FROM sessions WHERE entries + 1 <> (SELECT count(*) FROM entries WHERE session = id)) +
		(SELECT count(DISTINCT session) FROM entries
			WHERE session NOT IN (SELECT id FROM sessions) AND session NOT IN (SELECT session FROM removed))`
	var incomplete int
	err = s.db.QueryRowContext(ctx, query).Scan(&incomplete)
	if incomplete > 0 {
		problems = append(problems, fmt.Sprintf("sessions with missing data: %d", incomplete))
	}
	return problems, err
}
