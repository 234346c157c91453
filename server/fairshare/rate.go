package fairshare

import (
	"context"
	"errors"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// RateLimiter is a token bucket per client, shared by all of that client's connections. Wait blocks
// until tokens are available.
type RateLimiter struct {
	perSecond rate.Limit
	burst     int
	timeout   time.Duration

	mu      sync.Mutex
	buckets map[Owner]*rate.Limiter // token bucket of each recently active client
	// sizeAfterSweep is the number of buckets that remained when full buckets were last deleted.
	sizeAfterSweep int
}

// ErrRateLimited is returned by [RateLimiter.Wait] when the tokens would not be available within
// the timeout.
var ErrRateLimited = errors.New("rate limit exceeded for this client")

// NewRateLimiter returns a limiter whose buckets hold burst tokens and refill at perSecond tokens
// per second. Wait blocks for at most timeout.
func NewRateLimiter(perSecond, burst int, timeout time.Duration) *RateLimiter {
	return &RateLimiter{perSecond: rate.Limit(perSecond), burst: burst, timeout: timeout, buckets: map[Owner]*rate.Limiter{}}
}

// Wait blocks until n tokens, capped at the burst size, are available for client, and consumes
// them. If that would take longer than the timeout, Wait blocks for the timeout and returns
// ErrRateLimited. It returns ctx.Err() if ctx ends first. The local client "" is never limited.
func (rl *RateLimiter) Wait(ctx context.Context, client Owner, n int) error {
	if client == "" {
		return nil
	}
	r := rl.bucketFor(client).ReserveN(time.Now(), min(n, rl.burst))
	wait := r.Delay()
	if wait == 0 {
		return nil
	}
	exceeded := wait > rl.timeout
	if exceeded { // delay the rejection too, because a client that is rejected at once retries at once
		r.Cancel()
		wait = rl.timeout
	}
	timer := time.NewTimer(wait)
	defer timer.Stop()
	select {
	case <-timer.C:
		if exceeded {
			return ErrRateLimited
		}
		return nil
	case <-ctx.Done():
		r.Cancel()
		return ctx.Err()
	}
}

// bucketFor returns the client's token bucket, creating it if necessary. Whenever the map has
// roughly doubled in size, it deletes the full buckets, which are equivalent to new buckets.
func (rl *RateLimiter) bucketFor(client Owner) *rate.Limiter {
	rl.mu.Lock()
	defer rl.mu.Unlock()
	if bucket := rl.buckets[client]; bucket != nil {
		return bucket
	}
	if len(rl.buckets) > 2*rl.sizeAfterSweep+100 {
		for key, bucket := range rl.buckets {
			if bucket.Tokens() >= float64(rl.burst) {
				delete(rl.buckets, key)
			}
		}
		rl.sizeAfterSweep = len(rl.buckets)
	}
	bucket := rate.NewLimiter(rl.perSecond, rl.burst)
	rl.buckets[client] = bucket
	return bucket
}
