package main

import (
	"fmt"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// longestTime is the longest that can be told apart from longer ones.
const longestTime = 10 * time.Minute

// figures are how long things took, each from the moment at which it was due: if the
// server or this program is late, the wait counts. Its methods can be called from any
// goroutine.
type figures struct {
	mu    sync.Mutex
	times *hdrhistogram.Histogram // in microseconds
	away  int                     // things that were not done, because the server turned them away
	why   string                  // it said the first time
}

func newFigures() *figures {
	return &figures{times: hdrhistogram.New(1, longestTime.Microseconds(), 3)}
}

// note adds something that was due at a moment and is done now, or that was turned away.
func (f *figures) note(due time.Time, what string, err error) {
	took := min(time.Since(due), longestTime)
	f.mu.Lock()
	defer f.mu.Unlock()
	_ = f.times.RecordValue(took.Microseconds()) // it is in the range
	if err == nil {
		return
	}
	if f.away++; f.away == 1 {
		f.why = fmt.Sprintf("%s: %v", what, err)
	}
}

// quantile returns the time within which so many of a hundred things were done.
func (f *figures) quantile(percent float64) time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	return time.Duration(f.times.ValueAtPercentile(percent)) * time.Microsecond
}

// count returns how many things there were.
func (f *figures) count() int64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.times.TotalCount()
}

// String returns the median, the 99th percentile and the longest time.
func (f *figures) String() string {
	return fmt.Sprintf("%s / %s / %s", short(f.quantile(50)), short(f.quantile(99)), short(f.quantile(100)))
}

// short returns a time with as many digits as somebody reads.
func short(d time.Duration) string {
	ms := float64(d) / float64(time.Millisecond)
	switch {
	case ms < 10:
		return fmt.Sprintf("%.1f ms", ms)
	case ms < 1000:
		return fmt.Sprintf("%.0f ms", ms)
	}
	return fmt.Sprintf("%.1f s", ms/1000)
}
