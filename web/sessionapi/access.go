package sessionapi

import (
	"context"
	"hash/maphash"
	"log/slog"
	"strings"

	"github.com/elastic/go-freelru"
	"golang.org/x/sync/singleflight"

	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/metrics"
	"raftplay/server/storage"
	"raftplay/web/auth"
	"raftplay/web/backend"
	"raftplay/web/guard"
)

// grant describes a client's permission to use a session.
type grant struct {
	call     backend.Call
	valid    context.Context // canceled, with the error to report, when the client loses access
	lockedBy *class.Class    // class whose lock applies to the session, or nil
}

// authorize returns the access that key gives the owner of ctx to sess. It returns an error if key is
// invalid or the session's class does not admit the client.
func (a *API) authorize(ctx context.Context, sess access.Session, key string) (grant, error) {
	permission, err := sess.Authorize(key)
	if err != nil {
		return grant{}, err
	}

	call := backend.Call{
		Owner:       guard.Owner(ctx),
		Session:     sess,
		Key:         key,
		IsPresented: a.Classes.IsPresented(sess.ViewKey),
	}
	g := grant{call: call, valid: context.Background()}
	if sess.Class == "" {
		return g, nil
	}

	// The class decides who is charged for the session, and can revoke the access later by canceling g.valid.
	mayAct := permission == api.MayAct
	err = a.Classes.WithClass(guard.IPOwner(ctx), sess.Class, func(c *class.Class) (err error) {
		if sess.IsRestricted() {
			g.lockedBy = c
		}
		g.call.Owner, g.valid, err = c.SessionAccess(sess, call.Owner, auth.MemberKey(ctx), mayAct)
		return err
	})

	// A session outlives a class that was deleted or is corrupted.
	if code := api.CodeOf(err); code == api.NotFound || code == api.Internal {
		return g, nil
	}
	return g, err
}

// lockReason returns why the students of c cannot make changes, or "" if they can. c may be nil.
func lockReason(c *class.Class) string {
	if c == nil {
		return ""
	}
	if err := c.RequireUnlocked(); err != nil {
		return err.Error()
	}
	return ""
}

// maxCachedSessions limits a sessionCache to a few megabytes.
const maxCachedSessions = 16 << 10

// sessionCache caches the keys and classes of stored sessions, which never change. It can hold a session that
// has expired or that another replica has deleted, in which case the backend reports that it is missing.
type sessionCache struct {
	store   storage.Store
	log     *slog.Logger
	metrics metrics.Recorder
	reads   singleflight.Group // merges the reads of a class that connects to one session
	byID    *freelru.SyncedLRU[string, access.Session]
}

func newSessionCache(o Options) *sessionCache {
	seed := maphash.MakeSeed()
	hash := func(id string) uint32 { return uint32(maphash.String(seed, id)) }
	byID, _ := freelru.NewSynced[string, access.Session](maxCachedSessions, hash) // The size is valid.
	return &sessionCache{store: o.Store, log: o.Log, metrics: o.Metrics, byID: byID}
}

// get returns the session with the given ID, or an error of [access.Read].
func (c *sessionCache) get(id string) (access.Session, error) {
	if sess, isCached := c.byID.Get(id); isCached {
		return sess, nil
	}

	// Concurrent calls for one session share a single read.
	result, err, _ := c.reads.Do(id, func() (any, error) {
		sess, err := access.Read(c.store, strings.Clone(id)) // The cache must not retain the request's URL.
		switch {
		case err == nil:
			c.byID.Add(sess.ID, sess)
		case api.CodeOf(err) == api.Internal:
			const loggedIDLength = 6
			c.log.Error("session is corrupted", "session", id[:min(loggedIDLength, len(id))])
			c.metrics.Add(metrics.Corrupted, 1)
		}
		return sess, err
	})
	return result.(access.Session), err
}

// forget removes a session that may have been deleted.
func (c *sessionCache) forget(id string) { c.byID.Remove(id) }
