package fairshare

import (
	"cmp"
	"slices"
	"sync"
	"time"
)

// TurnQueue limits how many long operations run at once. The others wait, in round-robin order
// among accounts and then among the users of each account. The teachers and the students of an
// account count as two accounts here; see [Owner.group]. An operation that has had its turn is
// preempted if another needs its slot. An account keeps its slot for further operations during the first
// third of a turn, because it would otherwise get one quick operation for each long one of another account.
// Operations of [Local] neither wait nor take a slot.
type TurnQueue struct {
	slots  int // number of operations that can run at once; one account can use half of them
	turn   time.Duration
	places *Quota

	mu      sync.Mutex
	clock   int       // logical time, which orders the tickets
	running []*Ticket // oldest first
	waiting []*Ticket // in the order of admission
}

// Ticket is an operation's place in a [TurnQueue].
type Ticket struct {
	Admitted  chan struct{} // closed when the operation may start
	Preempted chan struct{} // closed when the operation must end

	queue                   *TurnQueue
	owner, account, user    Owner
	userSince, accountSince int // logical times at which the user and the account began to wait for their next turn
	userRank, accountRank   int // number of tickets of the same user and of the same account that come first
	timer                   *time.Timer
	keepSlotUntil           time.Time // time until which the account's next ticket may take over this ticket's slot
	turnOver, preempted     bool
}

// NewTurnQueue returns a queue that holds up to capacity operations, shared like a [Quota]. It runs
// up to slots of them at once, each for at least the duration turn.
func NewTurnQueue(slots int, capacity int64, turn time.Duration) *TurnQueue {
	return &TurnQueue{slots: slots, turn: turn, places: NewQuota(capacity)}
}

// Enqueue returns a ticket for owner, on which the caller must call Leave. If several people share
// one owner, as they do behind a router, the argument user identifies the person. It is ignored for a
// class member. Enqueue returns the errors of [Quota.Acquire].
func (q *TurnQueue) Enqueue(owner Owner, user string) (*Ticket, error) {
	if err := q.places.Acquire(owner, 1); err != nil {
		return nil, err
	}
	t := &Ticket{
		Admitted:  make(chan struct{}),
		Preempted: make(chan struct{}),
		queue:     q,
		owner:     owner,
		account:   owner.group(),
		user:      owner,
	}
	if owner == Local { // The local user neither waits nor takes a slot.
		close(t.Admitted)
		return t, nil
	}
	if _, isMember := owner.MemberID(); !isMember {
		t.user += " " + Owner(user) // The result is only a key that tells the owner's users apart.
	}

	q.mu.Lock()
	defer q.mu.Unlock()
	q.clock++
	t.userSince, t.accountSince = q.clock, q.clock

	// An account that is already waiting keeps its place in the rotation.
	hasSameAccount := func(other *Ticket) bool { return other.account == t.account }
	if i := slices.IndexFunc(q.waiting, hasSameAccount); i >= 0 {
		t.accountSince = q.waiting[i].accountSince
	}
	q.waiting = append(q.waiting, t)
	q.dispatch()
	return t, nil
}

// Position returns the ticket's place among the waiting tickets, counting from 1, or 0 if it is not
// waiting.
func (t *Ticket) Position() int {
	t.queue.mu.Lock()
	defer t.queue.mu.Unlock()
	return slices.Index(t.queue.waiting, t) + 1
}

// Leave removes the ticket from the queue, whether it is waiting or running.
func (t *Ticket) Leave() {
	q := t.queue
	q.places.Add(t.owner, -1)
	q.mu.Lock()
	defer q.mu.Unlock()

	wasRunning := t.timer != nil
	if wasRunning {
		t.timer.Stop()
		// Early in a turn, the account's waiting tickets inherit this ticket's place in the rotation.
		for _, next := range q.waiting {
			if next.account == t.account && time.Now().Before(t.keepSlotUntil) {
				next.accountSince = t.accountSince
				next.keepSlotUntil = t.keepSlotUntil
			}
		}
	}

	isTicket := func(other *Ticket) bool { return other == t }
	q.running = slices.DeleteFunc(q.running, isTicket)
	q.waiting = slices.DeleteFunc(q.waiting, isTicket)
	q.dispatch()
}

// dispatch admits the tickets that can run, and preempts those that are in the way of the rest. The
// caller must hold q.mu.
func (q *TurnQueue) dispatch() {
	for {
		q.sortWaiting() // Each admission changes the order.
		i := slices.IndexFunc(q.waiting, func(t *Ticket) bool { return q.fits(t, q.running) })
		if i < 0 {
			break
		}
		q.admit(i)
	}

	// planned holds the tickets that will run once the preempted ones have left.
	planned := slices.DeleteFunc(slices.Clone(q.running), func(t *Ticket) bool { return t.preempted })
	for _, t := range q.waiting {
		if !q.fits(t, planned) {
			planned = q.preemptFor(t, planned)
		}
		if q.fits(t, planned) {
			planned = append(planned, t)
		}
	}
}

// preemptFor preempts the first of the planned tickets that has had its turn and whose removal lets t run, if there
// is one. It returns the tickets that remain.
func (q *TurnQueue) preemptFor(t *Ticket, planned []*Ticket) []*Ticket {
	for i, victim := range planned {
		if !victim.turnOver {
			continue
		}
		rest := slices.Delete(slices.Clone(planned), i, i+1)
		if q.fits(t, rest) {
			victim.preempted = true
			close(victim.Preempted)
			return rest
		}
	}
	return planned
}

// fits reports whether t can run alongside the given tickets.
// A user can have one slot, and an account half of all slots.
func (q *TurnQueue) fits(t *Ticket, running []*Ticket) bool {
	sameAccount := 0
	for _, other := range running {
		if other.user == t.user {
			return false
		}
		if other.account == t.account {
			sameAccount++
		}
	}
	return len(running) < q.slots && sameAccount < max(1, q.slots/2)
}

// admit starts the ith waiting ticket, and moves its user and account to the back of the rotation.
func (q *TurnQueue) admit(i int) {
	t := q.waiting[i]
	q.waiting = slices.Delete(q.waiting, i, i+1)
	q.running = append(q.running, t)

	q.clock++
	for _, other := range q.waiting {
		if other.account == t.account {
			other.accountSince = q.clock
			other.keepSlotUntil = time.Time{}
		}
		if other.user == t.user {
			other.userSince = q.clock
		}
	}

	// The account keeps the slot for the first third of a turn. A ticket that has taken over the slot inherits
	// that deadline, so that a series of quick operations cannot extend it.
	t.keepSlotUntil = cmp.Or(t.keepSlotUntil, time.Now().Add(q.turn/3))
	t.timer = time.AfterFunc(q.turn, func() {
		q.mu.Lock()
		defer q.mu.Unlock()
		t.turnOver = true
		q.dispatch()
	})
	close(t.Admitted)
}

// sortWaiting interleaves the waiting tickets of each account's users, and then those of the
// accounts.
func (q *TurnQueue) sortWaiting() {
	// A ticket's rank is the number of earlier tickets of the same user. Sorting by rank puts every user's first
	// ticket before any second one. Within a rank, the longest wait comes first.
	users, accounts := map[Owner]int{}, map[Owner]int{}
	for _, t := range q.waiting {
		t.userRank = users[t.user]
		users[t.user]++
	}
	slices.SortStableFunc(q.waiting, func(a, b *Ticket) int {
		return cmp.Or(a.userRank-b.userRank, a.userSince-b.userSince)
	})

	// Do the same for accounts. The tickets of one account keep the order from above.
	for _, t := range q.waiting {
		t.accountRank = accounts[t.account]
		accounts[t.account]++
	}
	slices.SortStableFunc(q.waiting, func(a, b *Ticket) int {
		return cmp.Or(a.accountRank-b.accountRank, a.accountSince-b.accountSince)
	})
}
