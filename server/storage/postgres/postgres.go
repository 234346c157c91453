// Package postgres implements [storage.Store] on a PostgreSQL database that several replicas can
// share. Call [Open] to connect and to create or migrate the schema.
//
// The write logic is in database functions, which the schema*.sql files define. Each write is a
// single statement, so no replica holds a lock across a network round trip.
package postgres

import (
	"context"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"raftplay/server/storage"
)

// store implements [storage.Store]. A single writer goroutine sends all waiting writes in one
// transaction, so that they share a disk sync (group commit). Reads use the connection pool
// directly.
type store struct {
	pool         *pgxpool.Pool
	replicaName  string // unique application_name of this replica
	maxBytes     int64  // capacity of the store
	jobs         chan *writeJob
	lookups      chan struct{}   // semaphore that limits lookups by ID, which any client can trigger
	lifetime     context.Context // canceled when the store is closed
	stop         context.CancelFunc
	writerDone   chan struct{} // closed when the writer goroutine has exited
	availability outageTracker

	watchersMu sync.Mutex
	watchers   []func(id string) // callbacks that were passed to Watch
}

// Open connects to a database and creates or migrates the schema. address has the form
// postgres://USER@HOST:PORT/DATABASE and accepts libpq's parameters. Settings that it omits come
// from libpq's environment variables and files, and a non-empty password overrides those. maxBytes
// is the store's capacity, of which blobs may use at most half. Errors never contain the password.
func Open(address, password string, maxBytes int64) (storage.Store, error) {
	config, err := parseConfig(address, password)
	if err != nil {
		return nil, err
	}

	lifetime, stop := context.WithCancel(context.Background())
	maxLookups := max(1, config.MaxConns/2) // The other connections serve writes and loaded sessions.
	s := &store{
		replicaName:  config.ConnConfig.RuntimeParams["application_name"],
		maxBytes:     maxBytes,
		jobs:         make(chan *writeJob),
		lookups:      make(chan struct{}, maxLookups),
		lifetime:     lifetime,
		stop:         stop,
		writerDone:   make(chan struct{}),
		availability: outageTracker{now: time.Now},
	}
	if s.pool, err = pgxpool.NewWithConfig(lifetime, config); err != nil {
		stop()
		return nil, err
	}

	const initializeTimeout = time.Minute
	ctx, cancel := context.WithTimeout(lifetime, initializeTimeout)
	defer cancel()
	if err := s.initialize(ctx); err != nil {
		stop()
		s.pool.Close()
		return nil, explainError(err)
	}

	go s.writeLoop()
	return s, nil
}

// Close implements [storage.Store]. It waits for writes that are already in progress.
func (s *store) Close() error {
	s.stop()
	<-s.writerDone
	s.pool.Close() // Closing the pool waits for the reads in progress.
	return nil
}
