package storage

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

// failingStore is a reachable store whose Create returns err.
type failingStore struct {
	Store
	err error
}

func (s *failingStore) Create(string, string, []byte) error { return s.err }
func (s *failingStore) Health() error                       { return nil }

func TestHealthReportsFailingWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		inner, diskFull := &failingStore{}, errors.New("the disk is full")
		s := MonitorWrites(inner)
		for i, step := range []struct{ result, want error }{
			{ErrFull, nil}, {diskFull, ErrWritesFailing}, {ErrExists, ErrWritesFailing}, {nil, nil}, {diskFull, ErrWritesFailing},
		} {
			inner.err = step.result
			if err := s.Create("a", "", nil); err != step.result || !errors.Is(s.Health(), step.want) {
				t.Errorf("step %d: Create returned %v, and Health returned %v", i, err, s.Health())
			}
		}
		time.Sleep(failureLifetime)
		if err := s.Health(); err != nil {
			t.Errorf("an old failure is still reported: %v", err)
		}
	})
}
