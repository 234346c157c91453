package main

import (
	"fmt"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// maxLatency is the upper bound of the histogram. Longer latencies are recorded as this value.
const maxLatency = 10 * time.Minute

// latencyStats is a histogram of operation latencies. Each latency is measured from the time at
// which the operation was scheduled, which avoids coordinated omission. The methods are safe for
// concurrent use.
type latencyStats struct {
	mu         sync.Mutex
	histogram  *hdrhistogram.Histogram // Latencies in microseconds.
	rejected   int                     // The number of operations that failed.
	firstError string                  // The name and error of the first operation that failed.
}

func newLatencyStats() *latencyStats {
	return &latencyStats{histogram: hdrhistogram.New(1, maxLatency.Microseconds(), 3)}
}

// record adds an operation that was scheduled for due and has just finished. A non-nil err counts
// as a rejection.
func (f *latencyStats) record(due time.Time, name string, err error) {
	took := min(time.Since(due), maxLatency)
	f.mu.Lock()
	defer f.mu.Unlock()
	_ = f.histogram.RecordValue(took.Microseconds()) // The value is within the histogram's range.
	if err == nil {
		return
	}
	if f.rejected++; f.rejected == 1 {
		f.firstError = fmt.Sprintf("%s: %v", name, err)
	}
}

// percentile returns the latency at the given percentile, from 0 to 100.
func (f *latencyStats) percentile(percent float64) time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	return time.Duration(f.histogram.ValueAtPercentile(percent)) * time.Microsecond
}

// count returns the number of recorded operations.
func (f *latencyStats) count() int64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.histogram.TotalCount()
}

// String returns the median, the 99th percentile and the maximum.
func (f *latencyStats) String() string {
	return fmt.Sprintf("%s / %s / %s", formatDuration(f.percentile(50)), formatDuration(f.percentile(99)), formatDuration(f.percentile(100)))
}

// formatDuration formats d in milliseconds or seconds, with two or three significant digits.
func formatDuration(d time.Duration) string {
	ms := float64(d) / float64(time.Millisecond)
	switch {
	case ms < 10:
		return fmt.Sprintf("%.1f ms", ms)
	case ms < 1000:
		return fmt.Sprintf("%.0f ms", ms)
	}
	return fmt.Sprintf("%.1f s", ms/1000)
}
