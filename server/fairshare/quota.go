// Package fairshare divides a server's resources among its clients, so that no client can starve
// the others. [Quota] shares a fixed capacity, [TurnQueue] orders long operations, [RateLimiter] limits
// throughput, and [AdmissionQueue] limits concurrent connections.
//
// A client is identified by an [Owner].
package fairshare

import (
	"errors"
	"sync"
)

// Quota divides a fixed capacity, such as bytes of memory or connection slots, among owners.
//
// An account may hold at most as much as remains free. A single account therefore gets half of the
// capacity, and two competing accounts get a third each. This leaves capacity for new clients
// without reserving any in advance.
//
// The account of a class is divided as follows:
//
//   - Its teachers can always get an eighth of what remains free, whatever its students hold.
//   - Its students together may hold three quarters of what remains free. This is their pool.
//   - Half of the pool is set aside in equal allowances for [plannedStudents] students.
//   - A student can borrow from the other half, up to a quarter of what remains of that half.
type Quota struct {
	capacity int64

	mu       sync.Mutex
	used     int64
	usedBy   map[Owner]int64           // units held by each owner, including the owners below it
	students map[Owner]map[Owner]int64 // units held by each student, by account
}

// Errors returned by [Quota.Acquire].
var (
	ErrOverShare = errors.New("this client has used its fair share of the capacity")
	ErrExhausted = errors.New("the capacity is exhausted")
)

// NewQuota returns an unused quota with the given capacity.
func NewQuota(capacity int64) *Quota {
	return &Quota{capacity: capacity, usedBy: map[Owner]int64{}, students: map[Owner]map[Owner]int64{}}
}

// Acquire charges n units to owner. It returns ErrExhausted if fewer than n units are free, and
// ErrOverShare if the owner would then exceed its share. On error, it charges nothing.
func (q *Quota) Acquire(owner Owner, n int64) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.used+n > q.capacity {
		return ErrExhausted
	}
	q.add(owner, n)
	if q.exceedsShare(owner) {
		q.add(owner, -n)
		return ErrOverShare
	}
	return nil
}

// exceedsShare reports whether owner holds more than the rules of [Quota] allow.
func (q *Quota) exceedsShare(owner Owner) bool {
	free := q.capacity - q.used
	heldByAccount := q.usedBy[owner.Account()]
	switch {
	case owner.IsStudent():
		return q.exceedsStudentShare(owner, free)
	case owner.IsLocal():
		return false
	case owner.IsTeacher():
		const reserveDivisor = 8 // The teachers can always get an eighth of what remains free.
		exceedsReserve := q.usedBy[owner.group()] > max(free/reserveDivisor, 1)
		// Counting the teacher's units a second time leaves half of the account's share to the students.
		exceedsHalfShare := heldByAccount+q.usedBy[owner] > free
		return exceedsReserve && exceedsHalfShare
	}
	return heldByAccount > max(free, 1) // An account that holds nothing may take the last unit.
}

// exceedsStudentShare reports whether a student holds more than their allowance and what they may
// borrow, or whether the students' pool is overdrawn. free is the number of free units.
func (q *Quota) exceedsStudentShare(student Owner, free int64) bool {
	pool := q.studentPool(student, free)
	if q.usedBy[student.group()] > pool {
		return true
	}

	// Half of the pool is set aside in equal allowances, rounded to the nearest unit.
	allowance := max((pool+plannedStudents)/(2*plannedStudents), 1)
	borrowed := q.usedBy[student] - allowance
	if borrowed <= 0 {
		return false
	}
	return borrowed > q.borrowingLimit(student, pool, allowance)
}

// studentPool returns the number of units that student and the other students of the account may hold together.
// free is the number of free units.
func (q *Quota) studentPool(student Owner, free int64) int64 {
	heldByStudents := q.usedBy[student.group()]
	heldByAccount := q.usedBy[student.Account()]

	// The students may hold 3 units for every 4 that remain free, which is 3/7 of the sum.
	studentLimit := (heldByStudents + free) * 3 / 7
	// The account may hold as much as remains free. Each further unit narrows that gap by two.
	accountLimit := heldByStudents + (free-heldByAccount)/2
	return max(min(studentLimit, accountLimit), 1)
}

// borrowingLimit returns the number of units that student may hold beyond the allowance that each student has in pool.
func (q *Quota) borrowingLimit(student Owner, pool, allowance int64) int64 {
	const (
		minLendableDivisor = 4 // A quarter of the pool is lendable even if it is too small for all allowances.
		loanDivisor        = 4 // A student can borrow a quarter of what remains lendable.
	)

	lendable := max(pool-plannedStudents*allowance, pool/minLendableDivisor)
	for _, held := range q.students[student.Account()] {
		borrowed := max(held-allowance, 0)
		lendable -= borrowed
	}
	return (lendable + loanDivisor - 1) / loanDivisor // Round up.
}

// Capacity returns the total number of units.
func (q *Quota) Capacity() int64 {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.capacity
}

// SetAvailable adjusts the capacity so that n units are free. Use it when other consumers share the
// underlying resource.
func (q *Quota) SetAvailable(n int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.capacity = q.used + n
}

// Add charges n units to owner without checking any limit. A negative n releases units.
func (q *Quota) Add(owner Owner, n int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.add(owner, n)
}

// add charges n units to owner and to the account and group that contain it. A negative n releases units.
// The caller must hold q.mu.
func (q *Quota) add(owner Owner, n int64) {
	q.used += n
	addCount(q.usedBy, owner, n)
	account := owner.Account()
	if account != owner {
		addCount(q.usedBy, account, n)
	}
	if _, isMember := owner.MemberID(); isMember {
		addCount(q.usedBy, owner.group(), n)
	}

	// The limit on borrowing depends on what each classmate holds.
	if owner.IsStudent() {
		if q.students[account] == nil {
			q.students[account] = map[Owner]int64{}
		}
		addCount(q.students[account], owner, n)
		if len(q.students[account]) == 0 {
			delete(q.students, account)
		}
	}
}

// addCount adds n to the count of owner, and deletes a count that reaches zero.
func addCount(counts map[Owner]int64, owner Owner, n int64) {
	counts[owner] += n
	if counts[owner] == 0 {
		delete(counts, owner)
	}
}

// Used returns the number of units held in total, and by owner and the owners below it.
func (q *Quota) Used(owner Owner) (total, byOwner int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.used, q.usedBy[owner]
}
