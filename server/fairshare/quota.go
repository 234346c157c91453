// Package fairshare divides a server's resources among its clients, so that no client can starve
// the others. [Quota] shares a fixed capacity, [Scheduler] shares CPU time, [RateLimiter] limits
// throughput, and [AdmissionQueue] limits concurrent connections.
//
// A client is identified by an [Owner].
package fairshare

import (
	"errors"
	"sync"
)

// Quota divides a fixed capacity, such as bytes of memory or connection slots, among clients. A
// client may hold at most as much as remains free. A single client therefore gets half of the
// capacity, and two competing clients get a third each. This leaves capacity for new clients
// without reserving any in advance.
type Quota struct {
	capacity int64

	mu     sync.Mutex
	used   int64
	usedBy map[Owner]int64
}

// Errors returned by [Quota.Acquire].
var (
	ErrOverShare = errors.New("this client has used its fair share of the capacity")
	ErrExhausted = errors.New("the capacity is exhausted")
)

// NewQuota returns an unused quota with the given capacity.
func NewQuota(capacity int64) *Quota { return &Quota{capacity: capacity, usedBy: map[Owner]int64{}} }

// Acquire charges n units to client. It returns ErrExhausted if fewer than n units are free, and
// ErrOverShare if the client would then hold more than remains free. On error, it charges nothing.
func (q *Quota) Acquire(client Owner, n int64) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	free := q.capacity - q.used - n
	switch {
	case free < 0:
		return ErrExhausted
	case client != "" && q.usedBy[client]+n > max(free, 1): // a client that holds nothing may take the last unit
		return ErrOverShare
	}
	q.add(client, n)
	return nil
}

// SetAvailable adjusts the capacity so that n units are free. Use it when other consumers share the
// underlying resource.
func (q *Quota) SetAvailable(n int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.capacity = q.used + n
}

// Add charges n units to client without checking any limit. A negative n releases units.
func (q *Quota) Add(client Owner, n int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.add(client, n)
}

func (q *Quota) add(client Owner, n int64) {
	q.used += n
	if q.usedBy[client] += n; q.usedBy[client] == 0 {
		delete(q.usedBy, client)
	}
}

// Used returns the number of units held by all clients and by the given client.
func (q *Quota) Used(client Owner) (total, byClient int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.used, q.usedBy[client]
}

// LargestClient returns the client that holds the most units. It returns "" if no units are held or
// the local client holds the most.
func (q *Quota) LargestClient() (client Owner) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for key, held := range q.usedBy {
		if maxHeld := q.usedBy[client]; held > maxHeld || held == maxHeld && key > client {
			client = key
		}
	}
	return client
}
