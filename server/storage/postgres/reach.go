package postgres

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"raftplay/server/storage"
)

const (
	// patience is how long a request waits for PostgreSQL to come back: as long as it takes to restart. Once it has been
	// away for so long, nothing waits.
	patience = 5 * time.Second
	// between is how long is waited before it is asked again.
	between = 50 * time.Millisecond
	// answerWithin is how long it may take to answer.
	answerWithin = 10 * time.Second
)

// reach knows whether PostgreSQL can be reached.
type reach struct {
	mu    sync.Mutex
	since time.Time // when it was found to be away, zero if it is there
	why   error
}

// note notes how asking it ended, which began at some time, and returns for how long it has been away.
func (r *reach) note(away error, began time.Time) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.why = away
	switch {
	case away == nil:
		r.since = time.Time{}
		return 0
	case r.since.IsZero():
		r.since = began
	}
	return time.Since(r.since)
}

// Away returns why the database cannot be reached now, nil if it can.
func (s *store) Away() error {
	s.reach.mu.Lock()
	defer s.reach.mu.Unlock()
	if s.reach.why == nil {
		return nil
	}
	return fmt.Errorf("%w: %w", storage.ErrAway, explain(s.reach.why))
}

// again does something, again and again while PostgreSQL is away, but not for long. It must be something that can be done
// twice. ErrUnsure: it may have been done, though no answer came. ErrAway: it was not done.
func (s *store) again(ctx context.Context, do func(context.Context) error) error {
	for sent := false; ; {
		limited, cancel := context.WithTimeout(ctx, answerWithin)
		began := time.Now()
		err := do(limited)
		cancel()
		switch {
		case !isAway(err):
			s.reach.note(nil, began)
			return err
		case ctx.Err() != nil:
			return storage.ErrClosed
		}
		sent = sent || !neverSent(err)
		if s.reach.note(err, began) > patience {
			what := storage.ErrAway
			if sent {
				what = storage.ErrUnsure
			}
			return fmt.Errorf("%w: %w", what, explain(err))
		}
		select {
		case <-time.After(between):
		case <-ctx.Done():
		}
	}
}

// isAway reports whether an error tells that PostgreSQL is not there, or not yet again, and not that it cannot do what it
// was asked.
func isAway(err error) bool {
	code := codeOf(err)
	return err != nil && !errors.Is(err, pgx.ErrNoRows) && (code == "" || strings.HasPrefix(code, "08") || strings.HasPrefix(code, "57P") || code == "53300")
}

// neverSent reports whether PostgreSQL cannot have got what led to an error.
func neverSent(err error) bool {
	return errors.As(err, new(*pgconn.ConnectError)) || pgconn.SafeToRetry(err)
}
