package postgres

import (
	"context"
	"fmt"

	"raftplay/server/storage"
)

// countIncompleteSQL counts the sessions whose rows, including the head, do not match their record or have no record.
const countIncompleteSQL = `SELECT
	(SELECT count(*) FROM raftplay.sessions AS s
		LEFT JOIN (SELECT session, count(*) AS entries FROM raftplay.entries GROUP BY session) AS e
		ON e.session = s.id WHERE e.entries IS DISTINCT FROM s.entries + 1) +
	(SELECT count(DISTINCT session) FROM raftplay.entries WHERE session NOT IN (SELECT id FROM raftplay.sessions))`

// Check implements [storage.Store]. It counts the sessions that have the wrong number of entries,
// or that have entries but no row in the sessions table.
func (s *store) Check(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stopWatchingStore := context.AfterFunc(s.lifetime, cancel)
	defer stopWatchingStore()

	var incomplete int
	err := s.pool.QueryRow(ctx, countIncompleteSQL).Scan(&incomplete)
	switch {
	case ctx.Err() != nil, s.lifetime.Err() != nil:
		return storage.ErrClosed
	case err != nil:
		return fmt.Errorf("cannot check the database: %w", explainError(err))
	case incomplete > 0:
		return fmt.Errorf("the database is corrupt; "+
			"restore it from a backup, or continue with the intact data (sessions with missing data: %d)", incomplete)
	}
	return nil
}
