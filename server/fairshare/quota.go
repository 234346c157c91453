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
	account := q.usedBy[owner.Account()]
	held := q.usedBy[owner]
	switch {
	case owner.IsStudent():
		return q.exceedsStudentShare(owner, free)
	case owner.IsLocal():
		return false
	case owner.IsTeacher(): // Beyond the reserve, a teacher leaves half of the account's share to the students.
		return q.usedBy[owner.group()] > max(free/8, 1) && account+held > free
	}
	return account > max(free, 1) // An account that holds nothing may take the last unit.
}

// exceedsStudentShare reports whether a student holds more than their allowance and what they may
// borrow, or whether the students' pool is overdrawn. free is the number of free units.
func (q *Quota) exceedsStudentShare(student Owner, free int64) bool {
	all := q.usedBy[student.group()]
	// The pool is what the students would hold on reaching the first of two limits: three quarters
	// of what remains free for them, and all that remains free for their account.
	pool := max(min((all+free)*3/7, all+(free-q.usedBy[student.Account()])/2), 1)
	if all > pool {
		return true
	}
	allowance := max((pool+plannedStudents)/(2*plannedStudents), 1) // Round to the nearest unit.
	borrowed := q.usedBy[student] - allowance
	if borrowed <= 0 {
		return false
	}
	lendable := max(pool-plannedStudents*allowance, pool/4) // A small pool cannot set aside a unit for every student.
	for _, held := range q.students[student.Account()] {
		lendable -= max(held-allowance, 0)
	}
	return borrowed > (lendable+3)/4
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
