package postgres

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/storage"
)

// notSentError is the error of a request that cannot have reached PostgreSQL.
type notSentError struct{ error }

func (notSentError) SafeToRetry() bool { return true }

// Requests are retried for retryWindow. After that, the error is ErrUnavailable only if no attempt
// can have reached PostgreSQL.
func TestRequestsAreRetriedDuringOutage(t *testing.T) {
	unreachable := notSentError{io.EOF}
	for name, c := range map[string]struct {
		errs []error // result of each attempt; the last result repeats
		want error
		took time.Duration
	}{
		"short outage":            {[]error{unreachable, io.EOF, nil}, nil, 2 * retryDelay},
		"long outage":             {[]error{unreachable}, storage.ErrUnavailable, retryWindow + retryDelay},
		"outage during a request": {[]error{io.EOF, unreachable}, storage.ErrAmbiguousCommit, retryWindow + retryDelay},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, start, attempts := &store{availability: outageTracker{now: time.Now}}, time.Now(), 0
			err := s.withRetry(t.Context(), func(context.Context) error {
				attempts++
				return c.errs[min(attempts, len(c.errs))-1]
			})
			if took := time.Since(start); !errors.Is(err, c.want) || took != c.took {
				t.Errorf("%s: withRetry returned %v after %v", name, err, took)
			}
			if (s.Health() == nil) != (c.want == nil) {
				t.Errorf("%s: Health() = %v", name, s.Health())
			}
		})
	}
}

// An outage begins when a connection breaks, however long its request has been running. But a request
// that times out has found PostgreSQL unavailable from its start.
func TestSlowRequestCountsAsOutageOnlyIfItTimesOut(t *testing.T) {
	for failure, want := range map[error]error{io.EOF: nil, context.DeadlineExceeded: storage.ErrAmbiguousCommit} {
		synctest.Test(t, func(t *testing.T) {
			s, attempts := &store{availability: outageTracker{now: time.Now}}, 0
			err := s.withRetry(t.Context(), func(context.Context) error {
				attempts++
				if attempts > 1 {
					return nil
				}
				time.Sleep(retryWindow + time.Second)
				return failure
			})
			if !errors.Is(err, want) {
				t.Errorf("after %v, withRetry returned %v, want %v", failure, err, want)
			}
		})
	}
}
