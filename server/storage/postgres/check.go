package postgres

import (
	"context"
	"fmt"

	"raftplay/server/storage"
)

// Check counts the sessions that lack entries, or all but entries.
func (s *store) Check(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(s.over, cancel)()
	var damaged int
	err := s.pool.QueryRow(ctx, `SELECT
		(SELECT count(*) FROM raftplay.sessions AS s LEFT JOIN (SELECT session, count(*) AS entries FROM raftplay.entries GROUP BY session) AS e
			ON e.session = s.id WHERE e.entries IS DISTINCT FROM s.entries + 1) +
		(SELECT count(DISTINCT session) FROM raftplay.entries WHERE session NOT IN (SELECT id FROM raftplay.sessions))`).Scan(&damaged)
	switch {
	case ctx.Err() != nil, s.over.Err() != nil:
		return storage.ErrClosed
	case err != nil:
		return fmt.Errorf("the database cannot be looked through: %w", explain(err))
	case damaged > 0:
		return fmt.Errorf("the database is damaged: put a backup in its place, or go on with what is whole (sessions that have lost something: %d)", damaged)
	}
	return nil
}
