package storage

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"
)

// ErrWritesFailing is the error of [Store.Health] after a write has failed; see [MonitorWrites].
var ErrWritesFailing = errors.New("writes to the store are failing")

// failureLifetime is how long a failed write is reported if no other write follows. It is longer than the
// interval at which a server calls Prune, so an idle server keeps reporting a disk that stays unwritable.
const failureLifetime = 90 * time.Second

// MonitorWrites returns a store whose Health method also returns [ErrWritesFailing] after a write has
// failed for a reason such as a full disk. The next write that stores new data ends that state.
func MonitorWrites(s Store) Store { return &monitoredStore{Store: s} }

type monitoredStore struct {
	Store
	failure atomic.Pointer[writeFailure] // nil if the latest write succeeded
}

type writeFailure struct {
	cause error
	time  time.Time
}

// isWriteFailure reports whether err shows a fault that the store does not report itself. A client can
// cause most of the other errors, and must not be able to make the server look unhealthy.
func isWriteFailure(err error) bool {
	if err == nil || errors.As(err, new(*CorruptionError)) {
		return false
	}
	others := []error{
		ErrNotFound, ErrExists, ErrConflict, ErrHistoryLost, ErrTooLarge, ErrFull,
		ErrClosed, ErrUnavailable, ErrAmbiguousCommit,
	}
	return !slices.ContainsFunc(others, func(other error) bool { return errors.Is(err, other) })
}

// observe records the result of a write, and returns it.
func (s *monitoredStore) observe(err error) error {
	if err == nil {
		s.failure.Store(nil)
	} else if isWriteFailure(err) {
		s.failure.Store(&writeFailure{cause: err, time: time.Now()})
	}
	return err
}

func (s *monitoredStore) Create(id, owner string, head []byte) error {
	return s.observe(s.Store.Create(id, owner, head))
}

func (s *monitoredStore) Append(id string, at *Position, entry []byte) error {
	return s.observe(s.Store.Append(id, at, entry))
}

func (s *monitoredStore) Rewrite(id string, at *Position, entries [][]byte) error {
	return s.observe(s.Store.Rewrite(id, at, entries))
}

func (s *monitoredStore) Put(id string, blob []byte) error { return s.observe(s.Store.Put(id, blob)) }

func (s *monitoredStore) Prune(maxIdle time.Duration) (int, error) {
	pruned, err := s.Store.Prune(maxIdle)
	if err != nil { // A success proves nothing, because pruning needs no new space.
		return pruned, s.observe(err)
	}
	return pruned, nil
}

// Health implements [Store]. It also reports a recent failure that no successful write has followed.
func (s *monitoredStore) Health() error {
	if err := s.Store.Health(); err != nil {
		return err
	}
	if f := s.failure.Load(); f != nil && time.Since(f.time) < failureLifetime {
		return fmt.Errorf("%w: %w", ErrWritesFailing, f.cause)
	}
	return nil
}
