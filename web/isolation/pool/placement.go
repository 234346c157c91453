package pool

import (
	"slices"
	"time"
)

// Tenant is a client whose work the pool keeps apart from that of most other clients.
type Tenant struct {
	Name  string // Name is unique among all groups. It is never logged.
	Group Group
}

// Group is a set of tenants that may share workers.
type Group struct {
	Kind  string // Kind describes the tenants in the log, so it must not identify them.
	ID    string // ID distinguishes groups of the same kind.
	Seats int    // Seats is the number of tenants in a worker, unless the group has MaxWorkers.
	// MaxWorkers limits the workers that take newcomers. Those that replace killed ones can double it.
	MaxWorkers int
	Priority   Priority
	RequestCPU time.Duration // RequestCPU is the CPU time after which one request kills its worker.
}

// isExclusive reports whether the group has a single tenant, which therefore needs no quarantine.
func (g Group) isExclusive() bool { return g.Seats == 1 && g.MaxWorkers == 1 }

// quarantineGroup returns the group for a tenant of g that is to blame for a kill.
func quarantineGroup(g Group) Group {
	return Group{Kind: "quarantine", Seats: 1, MaxWorkers: 4, Priority: Low, RequestCPU: g.RequestCPU}
}

const (
	// quarantineTime is how long after a kill its culprit is placed in quarantine.
	quarantineTime = 10 * time.Minute
	// idleTime is how long a seat lasts without an open stream. A worker stops when it has no seats.
	idleTime = 2 * time.Minute
)

// seat is a tenant's place in a worker.
type seat struct {
	tenant   string
	worker   *Worker
	streams  int       // number of open streams
	lastUsed time.Time // time at which the seat was taken, or a stream was last closed
	bytes    float64   // part of the worker's memory that the tenant's requests have added
}

// seatOf returns the seat of t, and assigns one if necessary. The caller must hold p.mu.
func (p *Pool) seatOf(t Tenant) *seat {
	if s := p.seats[t.Name]; s != nil {
		return s
	}

	group := t.Group
	if _, isBlamed := p.blamedAt[t.Name]; isBlamed && !group.isExclusive() {
		group = quarantineGroup(group)
	}

	w := p.chooseWorker(group)
	s := &seat{tenant: t.Name, worker: w, lastUsed: time.Now()}
	w.seats = append(w.seats, s)
	w.admitted++
	p.seats[t.Name] = s
	return s
}

// chooseWorker returns the worker for a newcomer to g. That is normally the group's youngest worker, so that
// a client cannot reach earlier tenants by taking new identities.
func (p *Pool) chooseWorker(g Group) *Worker {
	// A sealed worker holds the tenants of a killed one, and takes a newcomer only as a last resort.
	var all, unsealed []*Worker
	for _, w := range p.workers {
		if w.group != g {
			continue
		}
		all = append(all, w)
		if !w.isSealed {
			unsealed = append(unsealed, w)
		}
	}

	for _, w := range unsealed {
		if w.admitted < g.Seats {
			return w
		}
	}

	// Sealed workers may double the size of the group.
	if len(unsealed) < g.MaxWorkers && len(all) < 2*g.MaxWorkers {
		w := p.newWorker(g)
		p.workers = append(p.workers, w)
		return w
	}

	// The group is full, so overfill its least crowded worker.
	candidates := unsealed
	if len(candidates) == 0 {
		candidates = all
	}
	return slices.MinFunc(candidates, func(a, b *Worker) int { return len(a.seats) - len(b.seats) })
}

// reseat gives the tenants of the killed worker w, except for culprit, a new worker that takes no
// newcomers. Otherwise the culprit could return to them under another name.
func (p *Pool) reseat(w *Worker, culprit *seat) {
	next := p.newWorker(w.group)
	next.isSealed = true
	for _, old := range w.seats {
		if old != culprit {
			s := &seat{tenant: old.tenant, worker: next, lastUsed: time.Now()}
			next.seats = append(next.seats, s)
			p.seats[s.tenant] = s
		}
	}
	if len(next.seats) > 0 {
		p.workers = append(p.workers, next)
	}
}

// removeIdle ends expired quarantines, frees unused seats, and stops the workers that have no seats left.
// The caller must hold p.mu.
func (p *Pool) removeIdle() {
	for tenant, at := range p.blamedAt {
		if time.Since(at) > quarantineTime {
			delete(p.blamedAt, tenant)
		}
	}

	for _, w := range slices.Clone(p.workers) { // Stopping a worker removes it from p.workers.
		w.seats = slices.DeleteFunc(w.seats, func(s *seat) bool {
			isIdle := s.streams == 0 && time.Since(s.lastUsed) > idleTime
			if isIdle {
				delete(p.seats, s.tenant)
			}
			return isIdle
		})
		if len(w.seats) == 0 {
			p.stop(w)
		}
	}
}
