package runapi

import (
	"context"
	"errors"
	"sync"

	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/web/backend"
)

// loadError is the error for a session that cannot be loaded.
type loadError struct{ error }

func (e loadError) Unwrap() error { return e.error }

// withSession calls do with call.Session, if call.Key is one of its keys. If the session is unloaded in the
// meantime, withSession reloads it and retries.
func (a *API) withSession(ctx context.Context, call backend.Call, do func(*session.Session) error) error {
	for {
		err := a.trySession(ctx, call, do)
		if !errors.Is(err, api.ErrUnloaded) || ctx.Err() != nil {
			return err
		}
	}
}

// trySession is one attempt of [API.withSession]. It returns a [loadError] if the session cannot be loaded.
func (a *API) trySession(ctx context.Context, call backend.Call, do func(*session.Session) error) error {
	sess, err := a.hub.Session(ctx, call.Owner, call.Session.ID)
	if err != nil {
		return loadError{err}
	}
	if _, err := sess.Authorize(call.Key); err != nil {
		return err
	}

	// A session that a class presents must hide its answers for as long as do runs.
	if call.IsPresented {
		a.presentations.add(sess, 1)
		defer a.presentations.add(sess, -1)
	}
	return do(sess)
}

// inSessionJob returns the result of do, which it runs as a job within [API.withSession].
func inSessionJob[T any](
	ctx context.Context, a *API, call backend.Call, do func(*session.Job, *session.Session) (T, error),
) (result T, err error) {
	err = a.withSession(ctx, call, func(sess *session.Session) (err error) {
		result, err = inJob(ctx, a, call.Owner, func(job *session.Job) (T, error) { return do(job, sess) })
		return err
	})
	return result, err
}

// presentations marks a session as presented while any call in progress says so. If each call set the mark
// to its own value, a delayed call from before the presentation could reveal the answers to a later one.
type presentations struct {
	mu    sync.Mutex
	calls map[*session.Session]int
}

// add changes the number of calls in progress for which sess is presented.
func (p *presentations) add(sess *session.Session, delta int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.calls == nil {
		p.calls = map[*session.Session]int{}
	}
	p.calls[sess] += delta
	sess.SetPresented(p.calls[sess] > 0)
	if p.calls[sess] == 0 {
		delete(p.calls, sess)
	}
}
