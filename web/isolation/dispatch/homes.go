package dispatch

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/web/backend"
	"raftplay/web/isolation/pool"
	"raftplay/web/isolation/wire"
)

// homes records which worker holds each session that has connections.
type homes struct {
	mu   sync.Mutex
	byID map[string]*home
}

// home is the place of a session that has connections.
type home struct {
	call backend.Call // call names the session, and the owner whose worker holds it.
	// isProvisional is true if the owner is only a viewer. The session moves when an editor connects, so that
	// a viewer cannot draw the editor into a worker that the viewer can get killed.
	isProvisional bool
	moved         context.Context // canceled when the session moves to another worker
	move          context.CancelFunc

	// The mutex of homes guards the remaining fields.
	connections int
	isStale     bool // whether the store may have changes that the worker has not been told about
	isSyncing   bool
}

func mayEdit(call backend.Call) bool { return call.Key == call.Session.Key }

// homeOwner returns the owner whose worker should hold the session of call, and whether that choice is provisional.
func homeOwner(call backend.Call) (owner fairshare.Owner, isProvisional bool) {
	if session := call.Session; session.Member != nil {
		return call.Owner.Class(session.Class).Member(*session.Member), false
	}
	return call.Owner, !mayEdit(call)
}

// enter returns the home of the session of call, and adds a connection to it. The caller must call leave.
func (hs *homes) enter(call backend.Call) *home {
	owner, isProvisional := homeOwner(call)
	hs.mu.Lock()
	defer hs.mu.Unlock()

	// A provisional home belongs to a viewer. When an editor connects, the session moves to the editor's worker, so
	// that it does not stay in one that the viewer can get killed.
	h := hs.byID[call.Session.ID]
	if h != nil && h.isProvisional && !isProvisional {
		h.isProvisional = false
		if h.call.Owner != owner {
			h.move() // This ends the connections at the old home.
			h = nil
		}
	}

	if h == nil {
		h = &home{call: backend.Call{Owner: owner, Session: call.Session}, isProvisional: isProvisional}
		h.moved, h.move = context.WithCancel(context.Background())
		hs.byID[call.Session.ID] = h
	}
	h.connections++
	return h
}

// leave removes a connection from h, and forgets h after its last one.
func (hs *homes) leave(h *home) {
	hs.mu.Lock()
	defer hs.mu.Unlock()
	h.connections--

	// If the session has moved, the entry belongs to its new home.
	if id := h.call.Session.ID; h.connections == 0 && hs.byID[id] == h {
		delete(hs.byID, id)
	}
}

// tenantForRequest returns the tenant in whose worker an HTTP request runs. A deletion and a description of
// the session concern its connections, so they run at its home. All other requests run in the client's own worker.
func (hs *homes) tenantForRequest(r *http.Request, call backend.Call) pool.Tenant {
	hs.mu.Lock()
	defer hs.mu.Unlock()
	h := hs.byID[call.Session.ID]
	if h != nil && strings.HasSuffix(r.URL.Path, "/sessions/"+call.Session.ID) {
		return tenantOf(h.call.Owner)
	}
	return tenantOf(call.Owner)
}

// syncSessions handles a notification that another replica may have changed the session with the given ID, or
// any session if id is empty. It does not block.
func (d *Dispatcher) syncSessions(id string) {
	hs := d.homes
	hs.mu.Lock()
	defer hs.mu.Unlock()

	markStale := func(h *home) {
		h.isStale = true
		if !h.isSyncing {
			h.isSyncing = true
			go d.syncWhileStale(h)
		}
	}

	if id == "" {
		for _, h := range hs.byID {
			markStale(h)
		}
	} else if h := hs.byID[id]; h != nil {
		markStale(h)
	}
}

// syncRetryDelay is the time to wait before retrying a sync that failed.
const syncRetryDelay = time.Second

// syncWhileStale makes the worker of h apply the changes of other replicas. The replay is a request of the
// session's home, so the limits apply to it as if the change had been made on this replica.
func (d *Dispatcher) syncWhileStale(h *home) {
	opening := wire.Opening{Operation: wire.OpSync, Call: h.call}
	hasFailed := false
	for d.homes.needsSync(h, hasFailed) {
		isCurrent, err := exchange[bool](h.moved, d, tenantOf(h.call.Owner), opening)
		hasFailed = err != nil || !isCurrent
		if hasFailed {
			time.Sleep(syncRetryDelay)
		}
	}
}

// needsSync reports whether h needs another sync. If it returns false, the next notification starts a new goroutine.
func (hs *homes) needsSync(h *home, hasFailed bool) bool {
	hs.mu.Lock()
	defer hs.mu.Unlock()
	h.isSyncing = h.connections > 0 && (h.isStale || hasFailed)
	h.isStale = false
	return h.isSyncing
}

var reasonMoved = api.CloseReason{
	Code:    api.CloseRestart,
	Message: "the session is reloading because its owner has connected",
}
