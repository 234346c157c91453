// Package postgres keeps sessions and blobs in PostgreSQL, for several servers at once.
//
// [Open] returns a [storage.Store]. What is done to what is kept stands in the files schema….sql, as functions
// of the database: each call is one statement, so no server ever holds a lock while it thinks.
package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"raftplay/server/storage"
)

// store is a storage.Store. One goroutine writes: whatever waits for it when it begins a transaction
// shares that transaction, and so the wait for the disk. Whoever reads does so by itself.
type store struct {
	pool  *pgxpool.Pool
	name  string // of this store among all that use the database
	most  int64  // bytes
	jobs  chan *job
	over  context.Context // ends when the store is closed
	end   context.CancelFunc
	wrote chan struct{} // closed when the goroutine that writes has ended
	reach reach
}

// Open opens the store in a database, and makes there what is missing. address is
// postgres://USER@HOST:PORT/DATABASE, with the settings that libpq knows; all that it does not
// say comes from the environment and the files that libpq reads. password, if there is
// one, goes before those. most is how many bytes may be kept: half of them at most are
// blobs. The error says what is wrong, and never the password.
func Open(address, password string, most int64) (storage.Store, error) {
	config, err := configOf(address, password)
	if err != nil {
		return nil, err
	}
	over, end := context.WithCancel(context.Background())
	s := &store{name: config.ConnConfig.RuntimeParams["application_name"], most: most, jobs: make(chan *job), over: over, end: end, wrote: make(chan struct{})}
	if s.pool, err = pgxpool.NewWithConfig(over, config); err != nil {
		end()
		return nil, err
	}
	ctx, cancel := context.WithTimeout(over, time.Minute)
	defer cancel()
	if err := s.prepare(ctx); err != nil {
		end()
		s.pool.Close()
		return nil, explain(err)
	}
	go s.serve()
	return s, nil
}

// Close ends the store. What was asked for before is done.
func (s *store) Close() error {
	s.end()
	<-s.wrote
	s.pool.Close() // which waits for those who read
	return nil
}
