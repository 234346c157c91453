package postgres

import (
	"time"

	"raftplay/server/storage"
)

// RetryWindow is retryWindow, for the tests in package postgres_test.
const RetryWindow = retryWindow

// SetClock replaces the clock with which s measures outages. The caller must not have used s yet.
func SetClock(s storage.Store, now func() time.Time) { s.(*store).availability.now = now }
