package storage

import (
	"context"
	"errors"
	"fmt"
	"strings"

	sqlite3 "modernc.org/sqlite/lib"
)

// errMisread tells of a row that has something else in it than what was written.
var errMisread = errors.New("a row is not what it was")

// errLost tells that the data file was deleted, or emptied, while no server was there.
var errLost = errors.New("the data file was empty when the server started, though it had been used: all that was kept is gone; " +
	"stop the server, and put a backup in its place")

// misread returns the error of a row that was read: one that is not SQLite's tells that what
// is there does not fit.
func misread(err error) error {
	if err == nil || codeOf(err) != 0 {
		return err
	}
	return fmt.Errorf("%w: %w", errMisread, err)
}

// isDamage reports whether an error says that what is in the file cannot be.
func isDamage(err error) bool {
	if errors.Is(err, errMisread) {
		return true
	}
	switch codeOf(err) {
	case sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB, sqlite3.SQLITE_CONSTRAINT:
		return true
	}
	return false
}

// damageOr returns a [Damage] in the place of an error that tells of one.
func damageOr(err error) error {
	if isDamage(err) {
		return &Damage{}
	}
	return err
}

// Check has SQLite look through the file, on a connection of its own.
func (s *store) Check(ctx context.Context) error {
	s.checking.Lock()
	defer s.checking.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	select {
	case <-s.closing:
		return ErrClosed
	default:
		go func() {
			select {
			case <-s.closing:
				cancel()
			case <-ctx.Done():
			}
		}()
	}
	if s.lock == nil { // in memory
		return nil
	}
	found, err := s.findMistakes(ctx)
	if err == nil && len(found) == 0 {
		found, err = s.findLosses(ctx)
	}
	switch {
	case ctx.Err() != nil:
		return ErrClosed
	case s.lost:
		return errLost
	case err != nil:
		return fmt.Errorf("the data file cannot be looked through: %w", err)
	case len(found) > 0:
		return fmt.Errorf("the data file is damaged: put a backup in its place, or go on with what is whole (%s)", strings.Join(found, "; "))
	}
	return nil
}

// foundAtMost is how many mistakes are told.
const foundAtMost = 10

// findMistakes has SQLite look whether everything is in its place.
func (s *store) findMistakes(ctx context.Context) (found []string, err error) {
	rows, err := s.db.QueryContext(ctx, fmt.Sprintf("PRAGMA integrity_check(%d)", foundAtMost))
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var what string
		if err := rows.Scan(&what); err != nil {
			return nil, err
		}
		if what != "ok" {
			found = append(found, what)
		}
	}
	return found, errors.Join(rows.Err(), rows.Close())
}

// findLosses counts the sessions that lack entries, or all but entries.
func (s *store) findLosses(ctx context.Context) (found []string, err error) {
	var damaged int
	err = s.db.QueryRowContext(ctx, `SELECT
		(SELECT count(*) FROM sessions WHERE entries + 1 <> (SELECT count(*) FROM entries WHERE session = id)) +
		(SELECT count(DISTINCT session) FROM entries WHERE session NOT IN (SELECT id FROM sessions) AND session NOT IN (SELECT session FROM removed))`).Scan(&damaged)
	if damaged > 0 {
		found = append(found, fmt.Sprintf("sessions that have lost something: %d", damaged))
	}
	return found, err
}
