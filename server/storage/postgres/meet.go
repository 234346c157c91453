package postgres

import (
	"context"

	"github.com/jackc/pgx/v5"

	"raftplay/server/storage"
)

// Tell has other servers look at what has an id.
func (s *store) Tell(id string) error { return s.do("tell($1)::text", []byte(id)) }

// Meet tells the other servers something, and returns what they have told. It is asked once, however long PostgreSQL
// is away: soon there is something newer to tell.
func (s *store) Meet(id string, news []byte) (others [][]byte, err error) {
	if s.over.Err() != nil {
		return nil, storage.ErrClosed
	}
	ctx, cancel := context.WithTimeout(s.over, storage.MeetsFor)
	defer cancel()
	rows, err := s.pool.Query(ctx, "SELECT raftplay.meet($1, $2, $3, $4)", []byte(id), s.name, filled(news), storage.MeetsFor.Microseconds())
	if err == nil {
		others, err = pgx.CollectRows(rows, pgx.RowTo[[]byte])
	}
	return others, damageOr(err)
}
