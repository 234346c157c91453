package postgres

import (
	"context"
	"encoding/hex"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// askedEvery is how often PostgreSQL is asked whether it is still there, when it has nothing to tell.
const askedEvery = 10 * time.Second

// Watch tells which sessions others have changed.
func (s *store) Watch(moved func(id string)) bool {
	go s.watch(moved)
	return true
}

// watch listens until the store is closed, again and again if PostgreSQL is away.
func (s *store) watch(moved func(id string)) {
	for s.over.Err() == nil {
		began := time.Now()
		err := s.listen(moved)
		if s.over.Err() == nil {
			s.reach.note(err, began)
		}
		select {
		case <-time.After(between):
		case <-s.over.Done():
		}
	}
}

// listen listens, on a connection of its own, until that is lost.
func (s *store) listen(moved func(id string)) error {
	conn, err := pgx.ConnectConfig(s.over, s.pool.Config().ConnConfig)
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(s.over))
	if _, err := conn.Exec(s.over, "LISTEN raftplay"); err != nil {
		return err
	}
	s.reach.note(nil, time.Time{})
	moved("") // whatever happened while nobody listened
	for {
		told, err := next(s.over, conn)
		if err != nil {
			return err
		}
		if told == nil {
			continue
		}
		session, by, _ := strings.Cut(told.Payload, " ")
		if id, err := hex.DecodeString(session); err == nil && by != s.name {
			moved(string(id))
		}
	}
}

// next returns what PostgreSQL tells next, nil if it has nothing to tell for a while. The error is that of a connection that is lost.
func next(ctx context.Context, conn *pgx.Conn) (*pgconn.Notification, error) {
	limited, cancel := context.WithTimeout(ctx, askedEvery)
	defer cancel()
	told, err := conn.WaitForNotification(limited)
	if ctx.Err() != nil || !pgconn.Timeout(err) {
		return told, err
	}
	limited, cancel = context.WithTimeout(ctx, answerWithin)
	defer cancel()
	return nil, conn.Ping(limited)
}
