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
	// retryWindow is how long requests are retried after PostgreSQL becomes unavailable, which is
	// long enough for a restart. Once an outage has lasted longer, requests fail after one attempt.
	retryWindow = 5 * time.Second
	// retryDelay is the pause between attempts.
	retryDelay = 50 * time.Millisecond
	// requestTimeout limits the duration of one attempt.
	requestTimeout = 10 * time.Second
)

// outageTracker tracks whether PostgreSQL is reachable.
type outageTracker struct {
	now func() time.Time // the clock, which tests replace

	mu        sync.Mutex
	downSince time.Time // start of the current outage; zero if PostgreSQL is reachable
	lastErr   error
}

// recordAttempt stores the outcome of an attempt, where a nil err means that PostgreSQL responded.
// If err begins an outage, that outage dates from failedAt. It returns the duration of the current outage.
func (r *outageTracker) recordAttempt(err error, failedAt time.Time) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lastErr = err
	switch {
	case err == nil:
		r.downSince = time.Time{}
		return 0
	case r.downSince.IsZero():
		r.downSince = failedAt
	}
	return r.now().Sub(r.downSince)
}

// Health implements [storage.Store]. It reports the outcome of the latest attempt and does not
// contact the database.
func (s *store) Health() error {
	s.availability.mu.Lock()
	defer s.availability.mu.Unlock()
	if s.availability.lastErr == nil {
		return nil
	}
	return fmt.Errorf("%w: %w", storage.ErrUnavailable, explainError(s.availability.lastErr))
}

// withRetry calls do, which must be idempotent, and retries while PostgreSQL is unavailable. When
// the outage exceeds retryWindow, it returns ErrAmbiguousCommit if a request may have reached
// PostgreSQL, and ErrUnavailable otherwise.
func (s *store) withRetry(ctx context.Context, do func(context.Context) error) error {
	outageErr := storage.ErrUnavailable
	for {
		attemptCtx, cancel := context.WithTimeout(ctx, requestTimeout)
		start := s.availability.now()
		err := do(attemptCtx)
		cancel()

		if !isUnavailable(err) { // PostgreSQL has responded, even if it rejected the request.
			s.availability.recordAttempt(nil, start)
			return err
		}
		if ctx.Err() != nil {
			return storage.ErrClosed
		}

		if !wasNeverSent(err) { // One such attempt leaves the outcome unknown, however the later ones fail.
			outageErr = storage.ErrAmbiguousCommit
		}

		// A connection can break after its request has waited for a lock. Only a timeout shows that
		// PostgreSQL was already unavailable at the start of the attempt.
		failedAt := s.availability.now()
		if errors.Is(err, context.DeadlineExceeded) {
			failedAt = start
		}
		outage := s.availability.recordAttempt(err, failedAt)
		if outage > retryWindow {
			return fmt.Errorf("%w: %w", outageErr, explainError(err))
		}

		select {
		case <-time.After(retryDelay):
		case <-ctx.Done():
		}
	}
}

// isUnavailable reports whether err means that PostgreSQL is unreachable, restarting or out of
// connections, as opposed to having rejected the request.
func isUnavailable(err error) bool {
	if err == nil || errors.Is(err, pgx.ErrNoRows) {
		return false
	}
	switch code := sqlState(err); {
	case code == "": // PostgreSQL did not respond.
		return true
	case strings.HasPrefix(code, "08"): // The connection failed.
		return true
	case strings.HasPrefix(code, "57P"): // PostgreSQL is shutting down or starting up.
		return true
	default:
		return code == "53300" // PostgreSQL has too many connections.
	}
}

// wasNeverSent reports whether the request that failed with err cannot have reached PostgreSQL.
func wasNeverSent(err error) bool {
	return errors.As(err, new(*pgconn.ConnectError)) || pgconn.SafeToRetry(err)
}
