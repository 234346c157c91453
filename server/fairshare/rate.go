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
//
// The teachers of a class share one bucket, and its students share a second bucket. One student can
// use a tenth of a client's rate. Each student also has a small allowance that does not wait for
// the shared bucket, so that busy classmates do not delay a student who needs few tokens.
type RateLimiter struct {
	perSecond rate.Limit
	burst     int
	timeout   time.Duration
	// ClassFactor multiplies the rate of the bucket that the students of a class share, but not that of one student.
	// It is 1 by default, and must not change once the limiter is in use.
	ClassFactor int

	attemptMu sync.Mutex // serializes calls of Attempt, so that concurrent failures cannot share a token

	mu      sync.Mutex
	buckets map[bucketKey]*rate.Limiter // token bucket of each recently active client
	// sizeAfterSweep is the number of buckets that remained when full buckets were last deleted.
	sizeAfterSweep int
}

// ErrRateLimited is returned by [RateLimiter.Wait] when the tokens would not be available within
// the timeout, and by [RateLimiter.Attempt] when there is no token.
var ErrRateLimited = errors.New("rate limit exceeded for this client")

// NewRateLimiter returns a limiter whose buckets hold burst tokens and refill at perSecond tokens
// per second. Wait blocks for at most timeout.
func NewRateLimiter(perSecond, burst int, timeout time.Duration) *RateLimiter {
	return &RateLimiter{
		perSecond:   rate.Limit(perSecond),
		burst:       burst,
		timeout:     timeout,
		ClassFactor: 1,
		buckets:     map[bucketKey]*rate.Limiter{},
	}
}

// bucketKey identifies a token bucket.
type bucketKey struct {
	owner     Owner
	allowance bool // whether the bucket holds the allowance of a student or of a group of students
}

// Wait blocks until n tokens, capped at the burst size, are available for client, and consumes
// them. If that would take longer than the timeout, Wait blocks for the timeout and returns
// ErrRateLimited. It returns ctx.Err() if ctx ends first. The local user is never limited.
func (rl *RateLimiter) Wait(ctx context.Context, client Owner, n int) error {
	if client.IsLocal() {
		return nil
	}

	if client.IsStudent() {
		taken := rl.takeAllowance(client, n)
		if taken {
			return nil
		}

		const studentDivisor = 10 // One student can use a tenth of a client's rate and burst size.
		own := rl.bucketFor(bucketKey{owner: client}, studentDivisor, studentDivisor)
		if err := rl.waitFor(ctx, own, n); err != nil {
			return err
		}
	}

	shared := rl.undividedBucketFor(bucketKey{owner: client.group()})
	return rl.waitFor(ctx, shared, n)
}

// takeAllowance takes n tokens from a student's allowance and then from the bucket that limits all allowances of
// the class together. It does not wait, and reports whether both had enough.
func (rl *RateLimiter) takeAllowance(student Owner, n int) bool {
	const burstDivisor = 100
	now := time.Now()
	own := rl.bucketFor(bucketKey{owner: student, allowance: true}, plannedStudents, burstDivisor)
	if !own.AllowN(now, n) {
		return false
	}

	shared := rl.undividedBucketFor(bucketKey{owner: student.group(), allowance: true})
	return shared.AllowN(now, n)
}

// waitFor takes n tokens from bucket, as described for [RateLimiter.Wait].
func (rl *RateLimiter) waitFor(ctx context.Context, bucket *rate.Limiter, n int) error {
	r := bucket.ReserveN(time.Now(), min(n, bucket.Burst()))
	wait := r.Delay()
	if wait == 0 {
		return nil
	}

	// A rejection is delayed too, because a client that is rejected at once retries at once.
	exceeded := wait > rl.timeout
	if exceeded {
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

// Allow consumes n tokens and returns true if they are available now. Otherwise it consumes none and
// returns false. Unlike Wait and Take, it gives each class member a full bucket of its own. The local
// user is never limited.
func (rl *RateLimiter) Allow(client Owner, n int) bool {
	return client.IsLocal() || rl.undividedBucketFor(bucketKey{owner: client}).AllowN(time.Now(), n)
}

// Attempt calls try and returns its result, unless client has no token left. Only a failed attempt
// consumes a token. try must return quickly. Unlike the other methods, Attempt also limits the local
// user, because the clients of a misconfigured proxy appear to be local.
func (rl *RateLimiter) Attempt(client Owner, try func() bool) (bool, error) {
	rl.attemptMu.Lock()
	defer rl.attemptMu.Unlock()
	bucket := rl.undividedBucketFor(bucketKey{owner: client})
	if bucket.Tokens() < 1 {
		return false, ErrRateLimited
	}
	if try() {
		return true, nil
	}
	bucket.Allow() // Consume a token for the failure.
	return false, nil
}

// Take consumes up to n of the client's tokens without waiting, and returns how many it consumed.
func (rl *RateLimiter) Take(client Owner, n int64) int64 {
	if client.IsLocal() {
		return n
	}
	bucket := rl.undividedBucketFor(bucketKey{owner: client.group()})
	n = min(n, int64(bucket.Tokens()))
	if n <= 0 || !bucket.AllowN(time.Now(), int(n)) {
		return 0
	}
	return n
}

// undividedBucketFor is like [RateLimiter.bucketFor] for a bucket with the limiter's whole rate and burst size.
func (rl *RateLimiter) undividedBucketFor(id bucketKey) *rate.Limiter { return rl.bucketFor(id, 1, 1) }

// bucketFor returns a token bucket, creating it if necessary with the limiter's rate and burst size
// divided by the given numbers.
func (rl *RateLimiter) bucketFor(id bucketKey, rateDivisor, burstDivisor int) *rate.Limiter {
	rl.mu.Lock()
	defer rl.mu.Unlock()
	if bucket := rl.buckets[id]; bucket != nil {
		return bucket
	}

	rl.maybeSweep()

	perSecond := rl.perSecond / rate.Limit(rateDivisor)
	isMainClassBucket := id.owner.isStudentGroup() && !id.allowance
	if isMainClassBucket {
		perSecond *= rate.Limit(rl.ClassFactor)
	}
	bucket := rate.NewLimiter(perSecond, max(rl.burst/burstDivisor, 1))
	rl.buckets[id] = bucket
	return bucket
}

// maybeSweep deletes the full buckets, which are equivalent to new ones, if the map has roughly doubled in size since
// the last sweep. The caller must hold rl.mu.
func (rl *RateLimiter) maybeSweep() {
	const minSweepSize = 100
	if len(rl.buckets) <= 2*rl.sizeAfterSweep+minSweepSize {
		return
	}

	for key, bucket := range rl.buckets {
		if bucket.Tokens() >= float64(bucket.Burst()) {
			delete(rl.buckets, key)
		}
	}
	rl.sizeAfterSweep = len(rl.buckets)
}
