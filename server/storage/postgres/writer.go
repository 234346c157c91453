package postgres

import (
	"context"
	"errors"
	"math/rand/v2"

	"github.com/jackc/pgx/v5"

	"raftplay/server/storage"
)

// maxBatch is the maximum number of jobs in one transaction.
const maxBatch = 128

// writeJob is a call to a database function that modifies data. Every such function returns a text
// result.
type writeJob struct {
	call   string
	args   []any
	result string
	err    error
	done   chan struct{}
}

// statusErrors maps the status that a database function returns to an error. The empty status means
// success.
var statusErrors = map[string]error{
	"not-found": storage.ErrNotFound,
	"exists":    storage.ErrExists,
	"conflict":  storage.ErrConflict,
	"full":      storage.ErrFull,
	"corrupt":   &storage.CorruptionError{},
}

// callFunction runs a database function on the writer goroutine, and returns its result after the
// transaction commits.
func (s *store) callFunction(call string, args ...any) (string, error) {
	j := &writeJob{call: "SELECT raftplay." + call, args: args, done: make(chan struct{})}
	if s.lifetime.Err() != nil {
		return "", storage.ErrClosed
	}
	select {
	case s.jobs <- j:
		<-j.done
		return j.result, j.err
	case <-s.lifetime.Done():
		return "", storage.ErrClosed
	}
}

// callWriteFunction calls a database function and converts its status to an error.
func (s *store) callWriteFunction(call string, args ...any) error {
	status, err := s.callFunction(call, args...)
	if err != nil {
		return err
	}
	return statusErrors[status]
}

// writeLoop runs jobs in batches until the store is closed.
func (s *store) writeLoop() {
	defer close(s.writerDone)
	for {
		select {
		case j := <-s.jobs:
			batch := storage.DrainBatch(j, s.jobs, maxBatch)
			s.commitBatch(batch)
			for _, j := range batch {
				close(j.done)
			}
		case <-s.lifetime.Done():
			return
		}
	}
}

// commitBatch runs a batch of jobs in one transaction. If PostgreSQL rejects the transaction, it
// retries each job separately, so that one bad job does not fail the others.
func (s *store) commitBatch(batch []*writeJob) {
	ctx := context.WithoutCancel(s.lifetime) // Close waits for a write in progress instead of canceling it.
	err := s.withRetry(ctx, func(ctx context.Context) error { return s.sendBatch(ctx, batch) })

	isOutage := errors.Is(err, storage.ErrUnavailable) || errors.Is(err, storage.ErrAmbiguousCommit)
	wasRejected := err != nil && !isOutage
	if wasRejected && len(batch) > 1 {
		for _, j := range batch {
			s.commitBatch([]*writeJob{j})
		}
		return
	}

	for _, j := range batch {
		j.err = translateError(err)
	}
}

// sendBatch sends a batch of jobs to PostgreSQL as one pipelined transaction.
func (s *store) sendBatch(ctx context.Context, batch []*writeJob) error {
	var pipeline pgx.Batch
	for _, j := range batch {
		pipeline.Queue(j.call, j.args...).QueryRow(func(row pgx.Row) error { return row.Scan(&j.result) })
	}
	return s.pool.SendBatch(ctx, &pipeline).Close()
}

// newRequestToken returns a random idempotency token, by which the database recognizes a retried
// write.
func newRequestToken() int64 { return rand.Int64() }
