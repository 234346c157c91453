package postgres

import (
	"context"
	"errors"
	"math/rand/v2"

	"github.com/jackc/pgx/v5"

	"raftplay/server/storage"
)

// maxBatch is how many jobs share a transaction at most.
const maxBatch = 128

// job is a call of one of the database's functions that write. Each returns a word.
type job struct {
	call   string
	args   []any
	answer string
	err    error
	done   chan struct{}
}

// outcomes are what the words mean.
var outcomes = map[string]error{
	"none": storage.ErrNone, "exists": storage.ErrExists, "conflict": storage.ErrConflict, "full": storage.ErrFull, "damage": &storage.Damage{},
}

// ask calls a function, and returns the word that it returns when what it did is kept.
func (s *store) ask(call string, args ...any) (string, error) {
	j := &job{call: "SELECT raftplay." + call, args: args, done: make(chan struct{})}
	if s.over.Err() != nil {
		return "", storage.ErrClosed
	}
	select {
	case s.jobs <- j:
		<-j.done
		return j.answer, j.err
	case <-s.over.Done():
		return "", storage.ErrClosed
	}
}

// do calls a function, and returns the error that its word means.
func (s *store) do(call string, args ...any) error {
	word, err := s.ask(call, args...)
	if err != nil {
		return err
	}
	return outcomes[word]
}

// serve does jobs until the store is closed.
func (s *store) serve() {
	defer close(s.wrote)
	for {
		select {
		case j := <-s.jobs:
			batch := storage.Gather(j, s.jobs, maxBatch)
			s.commit(batch)
			for _, j := range batch {
				close(j.done)
			}
		case <-s.over.Done():
			return
		}
	}
}

// commit does the jobs in one transaction. If it fails, each gets one of its own: what
// cannot be kept is nobody else's trouble.
func (s *store) commit(batch []*job) {
	err := s.again(context.WithoutCancel(s.over), func(ctx context.Context) error { return s.try(ctx, batch) })
	if err != nil && len(batch) > 1 && !errors.Is(err, storage.ErrAway) && !errors.Is(err, storage.ErrUnsure) {
		for _, j := range batch {
			s.commit([]*job{j})
		}
		return
	}
	for _, j := range batch {
		j.err = damageOr(err)
	}
}

// try does the jobs in one transaction, which PostgreSQL gets as a whole.
func (s *store) try(ctx context.Context, batch []*job) error {
	var all pgx.Batch
	for _, j := range batch {
		all.Queue(j.call, j.args...).QueryRow(func(row pgx.Row) error { return row.Scan(&j.answer) })
	}
	return s.pool.SendBatch(ctx, &all).Close()
}

// token returns a word for a request, by which the database knows one that is made again.
func token() int64 { return rand.Int64() }
